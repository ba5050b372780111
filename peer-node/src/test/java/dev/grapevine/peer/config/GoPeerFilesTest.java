package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DockerKeys;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.Settings;
import dev.grapevine.state.deliver.AddressOverride;
import dev.grapevine.state.deliver.DeliverConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unusual files with which a Go peer starts. A semicolon in a file stands for a line break. */
class GoPeerFilesTest {
    private static final Map<String, String> REQUIRED = Map.of(
            "CORE_PEER_ADDRESS", "peer0:7051", "CORE_PEER_LOCALMSPID", "Org1MSP", "CORE_PEER_MSPCONFIGPATH", ".");

    @TempDir
    private Path folder;

    private GoPeerSettings read(String yaml) throws Exception {
        return GoPeerSettings.read(Files.writeString(folder.resolve("core.yaml"), yaml.replace(';', '\n')), REQUIRED);
    }

    private static ByteString ca() {
        return CertificateAuthority.root(
                        "a", "ca.a", SubjectTemplate.defaults(), Validity.startingNow(Instant.now()), new Random(1))
                .own()
                .pem();
    }

    /** Returns the configuration of a file that has no faults, and a warning for each given key. */
    private PeerConfiguration accepted(String yaml, String... warned) throws Exception {
        GoPeerSettings goPeer = read(yaml);
        PeerConfiguration configuration = goPeer.configuration();
        assertThat(goPeer.settings().faults()).isEmpty();
        assertThat(goPeer.settings().warnings())
                .map(warning -> warning.substring(0, warning.indexOf(' ')))
                .containsExactlyInAnyOrder(warned);
        return configuration;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        peer: {id: lost, id: kept}          | kept
        peer: {id: lost};peer: {}           | peer
        peer: {id: lost, id: }              | peer
        peer: {id: lost, ID: kept}          | kept
        peer: {ID: kept, id: lost}          | kept
        Peer: {};peer: {id: lost}           | peer
        peer: {id: lost};peer.id: kept      | kept
        peer.id: kept;peer: {id: lost}      | kept
        peer: {id: kept};---;peer: {id: lost} | kept
        """)
    void takesTheValueThatFabricTakesAndWarnsOfTheOther(String yaml, String id) throws Exception {
        assertThat(accepted(yaml, "peer.id").node().id()).isEqualTo(id);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "peer: {id: kept, id: kept, ID: kept}",
                "peer: {id: kept};---;",
                "peer: {id: kept, address: 'a:1', address: 'b:1'}",
                "peer: {id: kept, <<: {id: merged}}",
                "peer: {id: kept};chaincode.externalBuilders: {name: a, path: /a}",
                "peer:\t# a comment; id:\t'kept'\t# another;   \t;\t# a third",
                "peer: {id: kept, deliveryclient: {addressOverrides: [~]}}"
            })
    void acceptsWithoutAWarningIfNoValueIsLost(String yaml) throws Exception {
        assertThat(accepted(yaml).node().id()).isEqualTo("kept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        peer: {tls: {clientAuthRequired: true}, tls: {}}                      | peer.tls.clientAuthRequired
        peer: {fileSystemPath: /a, fileSystemPath: /b}                        | peer.fileSystemPath
        peer: {};---;operations: {tls: {enabled: true}}                       | operations.tls.enabled
        peer: {handlers: {authFilters: [{name: TimeWindowCheck}]}, Handlers: } | peer.handlers.authFilters
        peer.handlers.authFilters: [{name: TimeWindowCheck, name: DefaultAuth}] | peer.handlers.authFilters.name
        peer: {tls: {<<: {clientAuthRequired: true}}, tls: {}}                | peer.tls.clientAuthRequired
        peer: {tls: {<<: {clientAuthRequired: true}}, TLS: {}}                | peer.tls.clientAuthRequired
        peer: {<<: [{tls: {clientAuthRequired: true}, tls: {}}]}              | peer.tls.clientAuthRequired
        x: &a {clientAuthRequired: true, clientAuthRequired: };peer.tls: *a   | peer.tls.clientAuthRequired
        """)
    void refusesAFileThatLosesAProtection(String yaml, String key) throws Exception {
        assertThat(read(yaml).settings().faults()).singleElement().asString().startsWith(key + " has the value");
    }

    /** A forgotten dash makes one entry of two. */
    @Test
    void warnsOfAValueThatAnEntryOfAListLoses() throws Exception {
        accepted("chaincode.externalBuilders: [{name: a, path: /a, path: /b}]", "chaincode.externalBuilders.path");
    }

    @Test
    void warnsOfTwoOverridesOfOneAddress() throws Exception {
        Files.write(folder.resolve("ca.pem"), ca().toByteArray());

        accepted(
                "peer.deliveryclient.addressOverrides: [{from: 'a:1', to: 'b:1', caCertsFile: ca.pem},"
                        + " {from: 'a:1', to: 'c:1', caCertsFile: ca.pem}]",
                "peer.deliveryclient.addressOverrides");
    }

    @Test
    void letsARepeatedKeyReplaceTheDefaultOfAProtection() throws Exception {
        String yaml = "peer: {fileSystemPath: /var/hyperledger/production, fileSystemPath: /b}";

        assertThat(accepted(yaml, "peer.fileSystemPath").node().fileSystemPath())
                .hasFileName("b");
    }

    @Test
    void showsNoDiscardedSecret() throws Exception {
        Settings settings = read("peer.BCCSP.PKCS11: {Pin: secret, Pin: other};"
                        + "ledger.state.couchDBConfig: {password: secret, password: other}")
                .settings();

        assertThat(settings.faults()).isEmpty();
        assertThat(settings.get(IdentityKeys.PIN)).isEqualTo("other");
        assertThat(settings.warnings()).singleElement().asString().doesNotContain("secret", "other");
    }

    @Test
    void usesTheNearestBoundForANumberOutsideItsRange() throws Exception {
        PeerConfiguration read = accepted(
                "peer: {maxRecvMsgSize: 50000, gossip: {state: {batchSize: 2000}}}",
                "peer.maxRecvMsgSize",
                "peer.gossip.state.batchSize");

        assertThat(read.settings().get(ConnectionKeys.MAX_RECV_MSG_SIZE)).isEqualTo(65_535);
        assertThat(read.settings().get(StateTransferKeys.BATCH_SIZE)).isEqualTo(1000);
    }

    @Test
    void shortensATimeOfGossipWhoseMultiplesWouldOverflow() throws Exception {
        PeerConfiguration read = accepted(
                "peer: {gossip: {connTimeout: 876000h}, authentication: {timewindow: 876000h}}",
                "peer.gossip.connTimeout");

        assertThat(read.settings().get(ConnectionKeys.CONN_TIMEOUT)).hasDays(365);
        assertThat(read.settings().get(ServiceKeys.AUTHENTICATION_TIMEWINDOW)).hasHours(876_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 30})
    void replacesAnExpirationThatOneHeartbeatWouldReach(int interval) throws Exception {
        PeerConfiguration read = accepted(
                "peer.gossip: {aliveExpirationTimeout: 25s, aliveTimeInterval: " + interval + "s}",
                "peer.gossip.aliveExpirationTimeout");

        assertThat(read.settings().get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT)).hasSeconds(5L * interval);
    }

    @ParameterizedTest
    @ValueSource(strings = {"':7051'", "'a:0'", "[]", "['a:1']"})
    void advertisesThePeersAddressForAnUnusableEndpoint(String endpoint) throws Exception {
        PeerConfiguration read = accepted("peer.gossip.endpoint: " + endpoint, "peer.gossip.endpoint");

        assertThat(read.settings().get(MembershipKeys.ENDPOINT)).isEqualTo("peer0:7051");
    }

    @Test
    void takesAListInPlaceOfOneValueForNoValueUnlessTheKeyProtects() throws Exception {
        PeerConfiguration read = accepted("peer.gossip.externalEndpoint: ['a:1']", "peer.gossip.externalEndpoint");
        GoPeerSettings protection = read("peer.fileSystemPath: [/data]");

        assertThat(read.settings().get(MembershipKeys.EXTERNAL_ENDPOINT)).isEmpty();
        assertThat(protection.configuration().node().fileSystemPath()).hasFileName("production");
        assertThat(protection.settings().faults()).singleElement().asString().contains("not a list");
    }

    @Test
    void refusesAListOfListenAddressesBecauseTheDefaultOpensEveryInterface() throws Exception {
        GoPeerSettings file = read("peer.listenAddress: ['127.0.0.1:7051']");
        file.settings().get(PeerKeys.LISTEN_ADDRESS);

        assertThat(file.settings().faults()).singleElement().asString().contains("peer.listenAddress", "not a list");
    }

    @Test
    void findsTheCaOfAnOverrideFromTheWorkingDirectory() throws Exception {
        Path working = Path.of("").toAbsolutePath();
        ByteString ca = ca();
        Path relative = working.relativize(Files.write(folder.resolve("ca.pem"), ca.toByteArray()));
        // At this depth, the same path leads nowhere from the directory of core.yaml.
        folder = Files.createDirectories(folder.resolve("a/".repeat(working.getNameCount() + 1)));

        PeerConfiguration read = accepted(
                "peer.deliveryclient.addressOverrides: [{from: 'a:1', to: 'b:2', caCertsFile: '" + relative + "'}]");

        assertThat(new DeliverConfig(read.settings()).addressOverrides())
                .containsExactly(new AddressOverride("a:1", "b:2", List.of(ca)));
    }

    @Test
    void skipsAKeyIdThatNoKeyCanHave() throws Exception {
        Settings settings = read("peer.BCCSP: {Default: PKCS11, PKCS11: {Library: a, Label: b, Pin: c, "
                        + "KeyIds: [{SKI: abc, ID: d}]}}")
                .settings();

        assertThat(((Pkcs11Settings) BccspReader.read(settings)).keyIds()).isEmpty();
        assertThat(settings.faults()).isEmpty();
        assertThat(settings.warnings()).singleElement().asString().contains("KeyIds");
    }

    @Test
    void passesDockersLogOptionsInLowerCase() throws Exception {
        Settings settings =
                read("vm.docker.hostConfig.LogConfig.Config: {Max-Size: 50M}").settings();

        assertThat(settings.get(DockerKeys.LOG_CONFIG_CONFIG)).isEqualTo(Map.of("max-size", "50M"));
    }

    @Test
    void noKeyThatRefusesMoreThanFabricIsMarkedAsTheSame() {
        assertThat(KeyCatalogue.KEYS)
                .filteredOn(key -> key.is(Key.Trait.PROTECTION))
                .isNotEmpty()
                .noneMatch(key -> key.treatment() == Key.Treatment.SAME);
    }
}
