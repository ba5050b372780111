package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.owlike.genson.Genson;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hyperledger's samples as they are, chaincode and application, on Fabric's orderers and two nodes of ours. */
@FabricScenario
class SamplesTest {
    private static final String EITHER = "--policy=OR('Org1MSP.peer','Org2MSP.peer')";

    @AutoClose
    private static SamplesNetwork lab;

    private static int nextPort = 17300;

    @AutoClose
    private ShimProcesses shims;

    /** Whether the stream to the chaincode has TLS. The shim for Node.js demands the peer's certificate; the shim for Java does not. */
    private boolean secured;

    @BeforeAll
    static void start() throws IOException {
        assumeTrue(ShimProcesses.samples().isPresent(), ShimProcesses.MISSING);
        lab = new SamplesNetwork();
        lab.start("goleveldb");
    }

    /** Gives each organisation a process of its own, since some contracts ask for the organisation of their peer. */
    private void deploy(String name, String folder, String... options) throws IOException {
        shims = new ShimProcesses(lab.network);
        Path genson = ShimProcesses.source(Genson.class);
        List<Path> classes = folder.endsWith("-java")
                ? List.of(
                        lab.compile(
                                folder,
                                ShimProcesses.classPath(
                                        Stream.concat(ShimProcesses.javaShim().stream(), Stream.of(genson))
                                                .toList())),
                        genson)
                : List.of();
        for (GrapevineNode node : lab.nodes) {
            int port = nextPort++;
            Path tls = node.organisation().peer("peer0").resolve("tls");
            String roots = tls.resolve("ca.crt").toString();
            String certificate = tls.resolve("server.crt").toString();
            String key = tls.resolve("server.key").toString();
            List<String> arguments = new ArrayList<>(List.of("-n", name, "--address=127.0.0.1:" + port));
            arguments.addAll(List.of(options));
            Map<String, String> variables = new HashMap<>(
                    Map.of("CORE_PEER_LOCALMSPID", node.organisation().mspId().name()));
            String[] ofNode = {};
            if (secured) {
                arguments.addAll(List.of(
                        "--chaincode-ca=" + roots,
                        "--chaincode-client-cert=" + certificate,
                        "--chaincode-client-key=" + key));
                variables.putAll(Map.of(
                        "CORE_PEER_TLS_ENABLED",
                        "true",
                        "CORE_PEER_TLS_ROOTCERT_FILE",
                        roots,
                        "CORE_TLS_CLIENT_CERT_FILE",
                        certificate,
                        "CORE_TLS_CLIENT_CERT_PATH",
                        inBase64(certificate),
                        "CORE_TLS_CLIENT_KEY_FILE",
                        key,
                        "CORE_TLS_CLIENT_KEY_PATH",
                        inBase64(key)));
                ofNode = new String[] {
                    "--chaincode-tls-cert-file=" + certificate,
                    "--chaincode-tls-key-file=" + key,
                    "--chaincode-tls-client-cacert-file=" + roots
                };
            }
            String id = ShimProcesses.packageId(
                    lab.network.chaincodeCommand(node, "deploy", SamplesNetwork.CHANNEL, arguments));
            if (classes.isEmpty()) {
                shims.node(lab.sample(folder), port, id, variables, ofNode);
            } else {
                shims.java(classes, port, id, variables);
            }
            lab.settle();
        }
        lab.settle(name);
    }

    /** The Java shim wants its certificate and key a second time, in base64. */
    private static String inBase64(String file) throws IOException {
        return Files.write(Path.of(file + ".base64"), Base64.getEncoder().encode(Files.readAllBytes(Path.of(file))))
                .toString();
    }

    private static String application(String folder, Map<String, String> variables, String... arguments)
            throws IOException {
        if (folder.endsWith("-java")) {
            String classPath = lab.compile(folder, ChildJvm.classPath()) + File.pathSeparator + ChildJvm.classPath();
            return lab.run(folder, variables, ChildJvm.java(), "-XX:TieredStopAtLevel=1", "-cp", classPath, "App");
        }
        String main = folder.endsWith("-javascript") ? "src/app.js" : "dist/app.js";
        return lab.run(
                folder,
                variables,
                Stream.concat(Stream.of("node", main), Stream.of(arguments)).toArray(String[]::new));
    }

    private static String call(int organisation, String command, String chaincode, String... words) {
        String said = lab.network.chaincodeCommand(
                lab.nodes.get(organisation - 1),
                command,
                SamplesNetwork.CHANNEL,
                Stream.concat(Stream.of("-n", chaincode), Stream.of(words)).toList());
        lab.settle();
        return said;
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "javascript", "typescript"})
    void assetTransferBasic(String language) throws IOException {
        deploy("basic-" + language, "asset-transfer-basic/chaincode-" + language);

        String said = application(
                "asset-transfer-basic/application-gateway-" + language, Map.of("CHAINCODE_NAME", "basic-" + language));

        assertThat(said)
                .contains(
                        "to transfer ownership from Tom to Saptha",
                        "Successfully caught the error",
                        "asset70 does not exist")
                .doesNotContain("FAILED");
    }

    @ParameterizedTest
    @CsvSource({"javascript, typescript", "java, java"})
    void assetTransferEvents(String chaincode, String application) throws IOException {
        deploy("events", "asset-transfer-events/chaincode-" + chaincode, EITHER, "-v", chaincode);

        String said = application("asset-transfer-events/application-gateway-" + application, Map.of());

        assertThat(said)
                .containsSubsequence(
                        "Start chaincode event replay", "CreateAsset", "UpdateAsset", "TransferAsset", "DeleteAsset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"typescript", "java"})
    void assetTransferPrivateData(String language) throws IOException {
        String folder = "asset-transfer-private-data/chaincode-" + language;
        deploy(
                "private",
                folder,
                EITHER,
                "-v",
                language,
                "--collections="
                        + lab.sample("asset-transfer-private-data/chaincode-typescript")
                                .resolve("collections_config.json"));

        String said = application("asset-transfer-private-data/application-gateway-typescript", Map.of());

        assertThat(said).contains("PurgeAsset").doesNotContain("FAILED");
    }

    @Test
    void offChainData() throws IOException {
        String folder = "off_chain_data/application-typescript";
        deploy("offchain", "asset-transfer-basic/chaincode-javascript");
        Map<String, String> variables = Map.of("CHAINCODE_NAME", "offchain");
        application(folder, variables, "transact");
        JsonNode assets = new ObjectMapper().readTree(application(folder, variables, "getAllAssets"));
        assertThat(assets).isNotEmpty();

        Path store = lab.sample(folder).resolve("store.log");
        NodeProcess listener = new NodeProcess(
                "listener",
                List.of("node", lab.sample(folder).resolve("dist/app.js").toString(), "listen"),
                Map.of(
                        "STORE_FILE",
                        store.toString(),
                        "CHECKPOINT_FILE",
                        store.resolveSibling("checkpoint.json").toString()),
                store.resolveSibling("listener.log"));
        listener.start();
        try {
            Await.until(
                    Duration.ofSeconds(90),
                    "all assets are in the store",
                    () -> store.toFile().exists()
                            && assets.findValuesAsText("ID").stream()
                                    .allMatch(Input.read(store).toStringUtf8()::contains));
        } finally {
            listener.kill();
        }
    }

    @Test
    void stateBasedEndorsement() throws IOException {
        deploy("sbe", "asset-transfer-sbe/chaincode-java");

        call(1, "invoke", "sbe", "CreateAsset", "asset1", "100", "Org1User1");
        call(1, "invoke", "sbe", "TransferAsset", "asset1", "Org2User1", "Org2MSP");
        call(1, "invoke", "sbe", "UpdateAsset", "asset1", "300");

        assertThat(call(2, "query", "sbe", "ReadAsset", "asset1")).contains("Org2User1", "300");
    }

    @ParameterizedTest
    @ValueSource(strings = {"javascript", "java"})
    void fungibleTokensOverTls(String language) throws IOException {
        String name = "erc20-" + language;
        secured = true;
        deploy(name, "token-erc-20/chaincode-" + language);

        call(1, "invoke", name, "Initialize", "grapes", "GRP", "2");
        call(1, "invoke", name, "Mint", "5000");
        call(1, "invoke", name, "Transfer", call(2, "query", name, "ClientAccountID"), "100");

        assertThat(call(1, "query", name, "ClientAccountBalance")).isEqualTo("4900");
        assertThat(call(2, "query", name, "ClientAccountBalance")).isEqualTo("100");
    }

    @Test
    void nonFungibleTokens() throws IOException {
        deploy("erc721", "token-erc-721/chaincode-javascript");
        call(1, "invoke", "erc721", "Initialize", "vines", "VIN");
        call(1, "invoke", "erc721", "MintWithTokenURI", "101", "https://example.com/101");
        String recipient = call(2, "query", "erc721", "ClientAccountID");

        call(1, "invoke", "erc721", "TransferFrom", call(1, "query", "erc721", "ClientAccountID"), recipient, "101");

        assertThat(call(2, "query", "erc721", "OwnerOf", "101")).isEqualTo(recipient);
        assertThat(call(2, "query", "erc721", "TotalSupply")).isEqualTo("1");
    }
}
