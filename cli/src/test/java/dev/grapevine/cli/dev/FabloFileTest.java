package dev.grapevine.cli.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ObjectArrays;
import dev.grapevine.base.Checkout;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class FabloFileTest {
    private static final String CONFIG = """
            global: {fabricVersion: 2.5.9, tls: true, peerDevMode: false}
            orgs:
              - organization: {name: Orderer, domain: root.test}
                orderers: [{groupName: group1, type: raft, instances: 3}]
              - organization: {name: Bank, mspName: bank, domain: bank.test}
                peer: {instances: 2}
                tools: {fabloRest: true, explorer: false}
              - organization: {name: Shop, domain: shop.test}
                peer: {instances: 1}
            channels:
              - {name: trade, orgs: [{name: Bank, peers: [peer0]}, {name: Shop, peers: [peer0]}]}
              - {name: own, orgs: [{name: Shop, peers: [peer0]}]}
            chaincodes:
              - name: claims
                lang: java
                channel: trade
                directory: ./contract
                endorsement: AND ('bank.member', 'ShopMSP.member')
                privateData: [{name: prices, orgNames: [Bank]}]
              - {name: ready, lang: ccaas, channel: own, image: "ready:1"}
            hooks: {postGenerate: echo}
            """;

    /** The first port of Fablo's first organisation is 7020 if the network's port is 7050. */
    private static final int BELOW_BASE = 30;

    @TempDir
    Path project;

    private final List<String> output = new CopyOnWriteArrayList<>();

    private DevNetworkBuilder read(String name, String content, String... options) throws IOException {
        Path file = Files.writeString(project.resolve(name), content);
        DevNetworkBuilder builder = DevNetwork.builder().output(output::add).directory(project.resolve("fablo-target"));
        CommandLine.populateCommand(new NetworkOptions(), ObjectArrays.concat(options, "--config=" + file))
                .applyTo(builder);
        return builder;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    `tls: true, `         | ``                    | global: tls is missing
    global:               | networkSettings:      | networkSettings is from before Fablo 1.0
    instances: 2          | instances: two        | orgs: element 2: peer: instances must be a number from 1 to 9
    instances: 2          | instances: 2, db: sql | db must be couchdb or leveldb
    orderers:             | orderer:              | orgs has no organisation with orderers
    {name: Bank, peers    | {name: Bnak, peers    | name is 'Bnak', but must be one of Bank, Shop
    name: own             | name: trade           | channels: element 2 repeats the channel trade
    channel: trade        | channel: other        | channel is 'other', but must be one of trade, own
    directory: ./contract | dir: ./contract       | chaincodes: element 1 has no directory
    orgNames: [Bank]      | orgNames: []          | orgNames is missing or empty
    channel: trade        | channel: own          | is 'Bank', but must be one of Shop
    name: ready           | name: claims          | lang differs from that of claims in another channel
    """)
    void aMistakeIsNamedWithItsPlaceAndNothingIsWritten(String right, String wrong, String error) {
        assertThatThrownBy(() -> read("fablo-config.yaml", CONFIG.replace(right, wrong)))
                .hasMessageStartingWith(project.resolve("fablo-config.yaml") + ": ")
                .hasMessageContaining(error);
        assertThat(project.resolve("fablo-target")).doesNotExist();
    }

    @Test
    @Tag("system")
    void fablosOwnKeysStay() throws IOException {
        Path key = project.resolve("fablo-target/fabric-config/crypto-config/peerOrganizations/shop.test/key");
        Files.createDirectories(key.getParent());
        Files.writeString(key, "secret");
        DevNetworkBuilder builder = read("fablo-config.yaml", CONFIG.replaceAll("(?s)chaincodes:.*", ""));

        assertThatThrownBy(builder.port(Ports.freeRun(42) + BELOW_BASE)::start)
                .hasMessageStartingWith(key.getParent() + " holds the keys of another network");
        assertThat(key).hasContent("secret");
    }

    @ParameterizedTest
    @CsvSource({"true, s", "false, ''"})
    @Tag("system")
    @Tag("full")
    void anApplicationFindsTheNetworkThroughFablosFiles(boolean tls, String secure) throws IOException {
        copyExample();
        Path generated = project.resolve("fablo-target/fabric-config");
        Path own = Files.createDirectories(generated.resolve("connection-profiles"))
                .resolve("connection-profile-bank.json");
        Files.writeString(own, "mine");
        String json = new ObjectMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(YamlText.parse(CONFIG.replace("tls: true", "tls: " + tls)))
                .replace("/", "\\/")
                .replace("  ", "\t");
        int first = Ports.freeRun(42);

        try (DevNetwork network = read("fablo-config.json", json, "--side-effects")
                .port(first + BELOW_BASE)
                .start()) {
            JsonNode profile = new ObjectMapper()
                    .readTree(own.resolveSibling("connection-profile-shop.json").toFile());
            assertThat(profile.findValuesAsText("url"))
                    .containsExactlyInAnyOrder(
                            "grpc" + secure + "://localhost:" + (first + 10),
                            "grpc" + secure + "://localhost:" + (first + 21),
                            "grpc" + secure + "://localhost:" + (first + 22),
                            "grpc" + secure + "://localhost:" + (first + 41),
                            "http" + secure + "://localhost:" + (first + 40));
            assertThat(profile.findValuesAsText("caName")).containsExactly("ca.shop.test");
            Path keys = generated.resolve("crypto-config/peerOrganizations");
            Path msp = keys.resolve("shop.test/users/User1@shop.test/msp");
            assertThat(msp.resolve("keystore/priv-key.pem")).isNotEmptyFile();
            assertThat(keys.resolve("root.test/peers/orderer0.group1.root.test/tls/ca.crt"))
                    .isNotEmptyFile();

            assertThat(msp.resolve("config.yaml"))
                    .as("the NodeOUs, which Fablo does not have")
                    .doesNotExist();
            JsonNode peer = profile.at("/peers/peer0.shop.test");
            CommandRun claim = CommandRun.of(
                    "chaincode",
                    "invoke",
                    "--channel=trade",
                    "--chaincode=claims",
                    "--peer=" + URI.create(peer.get("url").asText()).getAuthority(),
                    "--tls-ca=" + (tls ? peer.at("/tlsCACerts/path").asText() : ""),
                    "--msp-id=" + profile.at("/organizations/Shop/mspid").asText(),
                    "--msp-dir=" + msp,
                    "claim",
                    "moon",
                    "alice");
            assertThat(claim.exitCode()).as(claim.err()).isZero();
            assertThat(network.contracts().get(0).spec().sideEffects()).isTrue();
            assertDefinition(network.contracts().get(0).definition().approval());
        }
        assertThat(own).hasContent("mine");
        assertThat(output).anyMatch(line -> line.startsWith("warning: the chaincode ready does not run"));
        assertThat(output).anyMatch(line -> line.startsWith("warning: " + own));
        assertThat(output)
                .filteredOn(line -> line.contains("ignores"))
                .singleElement()
                .asString()
                .contains("hooks.postGenerate", "orgs.tools.fabloRest", "peers for trade")
                .doesNotContain("explorer", "peerDevMode", "peers for own");
    }

    @Test
    @Tag("system")
    @Tag("full")
    void aMountedServiceOnFabric3NeedsEveryOrganisationByDefault() throws IOException {
        copyExample();
        String config = CONFIG.replace("2.5.9", "3.1.0")
                .replace("directory: ./contract", "chaincodeMountPath: " + project.resolve("contract"))
                .replaceAll("endorsement: .*", "initRequired: true");

        try (DevNetwork network = read("fablo-config.yaml", config)
                .port(Ports.freeRun(42) + BELOW_BASE)
                .start()) {
            ApproveChaincodeDefinitionForMyOrgArgs definition =
                    network.contracts().get(0).definition().approval();
            assertDefinition(definition);
            assertThat(definition.getInitRequired()).isFalse();
        }
    }

    @Test
    void aNetworkFileWithFablosWordForContractsIsNotTakenForFablos() {
        assertThatThrownBy(() -> read("network.yaml", "chaincodes: {}")).hasMessageContaining("chaincodes");
    }

    private static void assertDefinition(ApproveChaincodeDefinitionForMyOrgArgs definition) {
        assertThat(definition.getValidationParameter())
                .isEqualTo(PolicyText.endorsement("AND('bank.member','ShopMSP.member')")
                        .toByteString());
        assertThat(definition.getCollections().getConfigCount()).isOne();
        StaticCollectionConfig prices = definition.getCollections().getConfig(0).getStaticCollectionConfig();
        assertThat(prices.getMemberOrgsPolicy().getSignaturePolicy())
                .isEqualTo(PolicyText.endorsement("OR('bank.member')").getSignaturePolicy());
        assertThat(List.of(prices.getRequiredPeerCount(), prices.getMaximumPeerCount()))
                .containsExactly(1, 3);
    }

    /** Fablo does not read the contract's own file of collections. */
    private void copyExample() throws IOException {
        Path example = Checkout.path("examples/claims-contract/target").toAbsolutePath();
        assumeTrue(Files.exists(example.resolve("claims-contract.jar")), "the example contract has not been packaged");
        Path target = Files.createDirectories(project.resolve("contract/target"));
        Files.createFile(target.resolveSibling("pom.xml"));
        Files.writeString(target.resolveSibling("collections_config.json"), "not read");
        Files.copy(example.resolve("claims-contract.jar"), target.resolve("claims-contract.jar"));
        Files.createSymbolicLink(target.resolve("lib"), example.resolve("lib"));
    }
}
