package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.TlsConfiguration;
import dev.grapevine.state.deliver.AddressOverride;
import dev.grapevine.state.deliver.DeliverConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoreYamlTest {
    private static final String SMALLEST = """
        peer:
          address: peer0.harbour.example:7051
          localMspId: HarbourMSP
          tls:
            enabled: false
        """;

    @TempDir
    Path folder;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void makeFiles() throws Exception {
        Files.createDirectories(folder.resolve("msp"));
        Files.createDirectories(folder.resolve("tls"));
        for (String name : List.of("server.crt", "server.key", "ca.crt", "client.crt", "client.key")) {
            Files.writeString(folder.resolve("tls").resolve(name), "PEM of " + name);
        }
    }

    @Test
    void standsOnFabricsDefaultsWhereTheFileSaysNothing() throws Exception {
        PeerConfiguration configuration = read(SMALLEST);

        assertThat(configuration.node().listenAddress()).isEqualTo("0.0.0.0:7051");
        assertThat(configuration.node().settings().discovery().get(MembershipKeys.ENDPOINT))
                .isEqualTo("peer0.harbour.example:7051");
        assertThat(configuration.node().settings().discovery().get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT))
                .isEqualTo(Duration.ofSeconds(25));
        assertThat(configuration.settings().get(ElectionKeys.USE_LEADER_ELECTION))
                .isFalse();
        assertThat(configuration.settings().get(GossipKeys.PROPAGATE_PEER_NUM)).isEqualTo(3);
        assertThat(configuration.settings().get(DeliveryKeys.BLOCK_GOSSIP_ENABLED))
                .isTrue();
        assertThat(configuration.node().mspConfigPath()).isEqualTo(folder.resolve("msp"));
        assertThat(configuration.node().operations().listenAddress()).isEmpty();
        assertThat(configuration.settings().get(ServiceKeys.AUTHENTICATION_TIMEWINDOW))
                .isEqualTo(Duration.ofMinutes(15));
    }

    @Test
    void knowsTheLimitsOfFabric316() throws Exception {
        PeerConfiguration configuration = read(SMALLEST + """
              maxConcurrentStreams: 2500
              gossip: {maxRecvBytesInFlight: 262144000, maxRecvBytesTotal: 1048576000}
            ledger:
              state: {maxRWSetSize: 104857600}
            """);

        assertThat(configuration.settings().get(ConnectionKeys.MAX_CONCURRENT_STREAMS))
                .isEqualTo(2500);
        assertThat(configuration.settings().get(LedgerKeys.MAX_RW_SET_SIZE)).isEqualTo(104_857_600);
        assertThat(configuration.unknownKeys()).isEmpty();
    }

    @Test
    void acceptsTheKeepaliveThatFabricOperatorSets() throws Exception {
        environment.put("CORE_PEER_KEEPALIVE_CLIENT_INTERVAL", "30s");
        environment.put("CORE_PEER_KEEPALIVE_MININTERVAL", "25s");

        assertThat(read(SMALLEST).settings().get(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL))
                .isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void readsTheKeysOfAnHsmFromTheFileAndFromVariables() throws Exception {
        String ski = "ab".repeat(32);
        String yaml = SMALLEST
                + "  BCCSP: {Default: PKCS11, PKCS11: {Library: /lib/hsm.so, Label: ForFabric, Pin: 0123, AltID: spare, KeyIds: [{SKI: "
                + ski + ", ID: peer0}]}}";
        assertThat(read(yaml).node().keys())
                .isEqualTo(new Pkcs11Settings(
                        "/lib/hsm.so", "ForFabric", "0123", Map.of(ski, "peer0"), Optional.of("spare")));

        environment.put("CORE_PEER_BCCSP_PKCS11_KEYIDS", ski + " one, " + "CD".repeat(32) + " two");
        assertThat(((Pkcs11Settings) read(yaml).node().keys()).keyIds())
                .isEqualTo(Map.of(ski, "one", "cd".repeat(32), "two"));

        assertThatThrownBy(() -> read(SMALLEST + "  BCCSP: {Default: PKCS11}"))
                .hasMessageContainingAll("PKCS11.Library is ''", "PKCS11.Label is ''", "PKCS11.Pin is ''");
    }

    @Test
    void neverShowsThePin() throws Exception {
        String yaml = SMALLEST
                + "  BCCSP:\n    Default: PKCS11\n    PKCS11:\n      Library: a\n      Label: b\n      Pin: secret\n";
        assertThat(read(yaml).toString()).contains("PKCS#11 token b").doesNotContain("secret");
        assertThatThrownBy(() -> read(yaml.replace("Pin: secret", "Pin: 'secret")))
                .hasMessageContaining("is not YAML near line")
                .hasMessageNotContaining("secret");

        for (String variable : List.of("secret", "")) {
            Settings settings = new Settings(
                    Map.of("peer.BCCSP.PKCS11.Pin", "secret"),
                    Map.of("CORE_PEER_BCCSP_PKCS11_PIN", variable),
                    Path.of("core.yaml"));
            BccspReader.read(settings);
            assertThat(settings.fromEnvironment() + " " + settings.warnings())
                    .contains("PKCS11_PIN")
                    .doesNotContain("secret");
        }
    }

    @Test
    void pullsNoPrivateDataWhereReconciliationIsOffAndNoThresholdIsGiven() throws Exception {
        environment.put("CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED", "false");

        assertThat(read(SMALLEST).settings().get(PrivateDataKeys.PULL_RETRY_THRESHOLD))
                .isZero();
    }

    @Test
    void readsWhatTheFileSaysWhateverTheCaseOfItsKeys() throws Exception {
        PeerConfiguration configuration = read("""
            PEER:
              Address: a.example:7051
              LOCALMSPID: HarbourMSP
              fileSystemPath: data
              tls: {enabled: false}
              gossip:
                bootstrap: b.example:7051 c.example:7051
                useleaderelection: true
                pullInterval: 1m30s
                propagatePeerNum: 5
                election: {leaderAliveThreshold: 500ms}
                state: {enabled: true, batchSize: 50}
            """);

        assertThat(configuration.node().address()).isEqualTo("a.example:7051");
        assertThat(configuration.node().fileSystemPath()).isEqualTo(folder.resolve("data"));
        assertThat(configuration.node().settings().discovery().get(MembershipKeys.BOOTSTRAP))
                .containsExactly("b.example:7051", "c.example:7051");
        assertThat(configuration.settings().get(ElectionKeys.USE_LEADER_ELECTION))
                .isTrue();
        assertThat(configuration.settings().get(ElectionKeys.LEADER_ALIVE_THRESHOLD))
                .isEqualTo(Duration.ofMillis(500));
        assertThat(configuration.settings().get(GossipKeys.PULL_INTERVAL)).isEqualTo(Duration.ofSeconds(90));
        assertThat(configuration.node().settings().discovery().get(GossipKeys.PULL_INTERVAL))
                .isEqualTo(Duration.ofSeconds(90));
        assertThat(configuration.settings().get(GossipKeys.PROPAGATE_PEER_NUM)).isEqualTo(5);
        assertThat(configuration
                        .settings()
                        .with(StateTransferKeys.ENABLED, false)
                        .get(StateTransferKeys.BATCH_SIZE))
                .isEqualTo(50);
        assertThat(configuration.settings().get(StateTransferKeys.ENABLED)).isTrue();
    }

    @Test
    void letsTheEnvironmentOverrideTheFileUnlessItIsEmpty() throws Exception {
        environment.put("CORE_PEER_ADDRESS", "other.example:7051");
        environment.put("CORE_PEER_GOSSIP_BOOTSTRAP", "[b.example:7051, c.example:7051]");
        environment.put("CORE_PEER_GOSSIP_USELEADERELECTION", "true");
        environment.put("CORE_PEER_LOCALMSPID", "");

        PeerConfiguration configuration = read(SMALLEST);

        assertThat(configuration.node().address()).isEqualTo("other.example:7051");
        assertThat(configuration.node().settings().discovery().get(MembershipKeys.BOOTSTRAP))
                .containsExactly("b.example:7051", "c.example:7051");
        assertThat(configuration.settings().get(ElectionKeys.USE_LEADER_ELECTION))
                .isTrue();
        assertThat(configuration.node().localMspId().name()).isEqualTo("HarbourMSP");
    }

    @Test
    void findsTlsFilesRelativeToTheFileAndDialsWithTheServersCertificateUnlessToldOtherwise() throws Exception {
        environment.put("CORE_PEER_TLS_ENABLED", "true");
        environment.put("CORE_PEER_TLS_CERT_FILE", "tls/server.crt");
        environment.put("CORE_PEER_TLS_KEY_FILE", "tls/server.key");
        environment.put("CORE_PEER_TLS_CLIENTAUTHREQUIRED", "true");
        environment.put("CORE_PEER_TLS_CLIENTROOTCAS_FILES", "tls/ca.crt");

        TlsConfiguration tls = read(SMALLEST).node().tls().orElseThrow();
        assertThat(tls.certificate()).isEqualTo(folder.resolve("tls/server.crt"));
        assertThat(tls.clientCertificate()).isEqualTo(tls.certificate());
        assertThat(tls.clientRootCas()).containsExactly(folder.resolve("tls/ca.crt"));

        environment.put("CORE_PEER_TLS_CLIENTCERT_FILE", "tls/client.crt");
        environment.put("CORE_PEER_TLS_CLIENTKEY_FILE", "tls/client.key");
        assertThat(read(SMALLEST).node().tls().orElseThrow().clientKey()).isEqualTo(folder.resolve("tls/client.key"));
    }

    @Test
    void namesEveryWrongValueWithItsKeyAndWhatWouldBeRight() {
        assertThatThrownBy(() -> read("""
            peer:
              address: nowhere
              tls: {enabled: maybe}
              mspConfigPath: nobody
              gossip:
                liveness: {phiThreshold: many}
                useLeaderElection: true
                orgLeader: true
            metrics: {provider: statsd, statsd: {network: unix}}
            """))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("peer.address is 'nowhere': it must be host:port")
                .hasMessageContaining("peer.localMspId is '': it must be the MSP ID")
                .hasMessageContaining("peer.tls.enabled is 'maybe': it must be true or false")
                .hasMessageContaining("peer.mspConfigPath is '" + folder.resolve("nobody") + "'")
                .hasMessageContaining(
                        "peer.gossip.liveness.phiThreshold is 'many': it must be a whole number, such as 8")
                .hasMessageContaining("peer.gossip.useLeaderElection and peer.gossip.orgLeader are both true")
                .hasMessageContaining("metrics.statsd.network is 'unix': it must be udp or tcp");
    }

    @Test
    void startsWithTheValuesThatAGoPeerStartsWithAndWarnsOfThoseThatWereNotMeant() throws Exception {
        Path file = Files.writeString(folder.resolve("core.yaml"), SMALLEST + """
              maxRecvMsgSize: 2.097152e+08
              gossip: {bootstrap: b.example c.example:7051, externalEndpoint: public.example, pullInterval: 4}
              deliveryclient:
                policy: bft
                addressOverrides: {from: a.example:1, to: b.example:2}
            chaincode:
              externalBuilders: {name: only, path: /only}
            ledger: {state: {totalQueryLimit: 1000000000}}
            metrics: {provider: none}
            """);
        GoPeerSettings goPeer = GoPeerSettings.read(file, Map.of("CORE_PEER_ID", "\"peer0\""));
        PeerConfiguration read = goPeer.configuration();

        assertThat(goPeer.settings().faults()).isEmpty();
        assertThat(goPeer.settings().warnings())
                .map(warning -> warning.split(" ", 2)[0])
                .containsExactlyInAnyOrder(
                        "peer.id",
                        "peer.gossip.bootstrap",
                        "peer.gossip.externalEndpoint",
                        "peer.gossip.pullInterval",
                        "peer.deliveryclient.policy",
                        "metrics.provider");
        assertThat(read.settings().get(ConnectionKeys.MAX_RECV_MSG_SIZE)).isEqualTo(200 << 20);
        assertThat(read.settings().get(MembershipKeys.BOOTSTRAP)).containsExactly("c.example:7051");
        assertThat(read.settings().get(MembershipKeys.EXTERNAL_ENDPOINT)).isEqualTo("public.example:7051");
        assertThat(read.settings().get(GossipKeys.PULL_INTERVAL)).hasSeconds(4);
        assertThat(new DeliverConfig(read.settings()).comparing()).isTrue();
        assertThat(new DeliverConfig(read.settings()).addressOverrides()).hasSize(1);
        assertThat(read.launch().builders()).hasSize(1);
        assertThat(read.settings().get(LedgerKeys.TOTAL_QUERY_LIMIT)).isEqualTo(1_000_000_000);
        assertThat(read.node().operations().metrics()).isFalse();
    }

    @Test
    void skipsAnOverrideWhoseCaFileIsMissingAndTakesEmptyClientFilesForUnset() throws Exception {
        environment.put("CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES", "{from: a:1, to: b:2, caCertsFile: absent.pem}");
        environment.put("CORE_PEER_TLS_ENABLED", "true");
        environment.put("CORE_PEER_TLS_CERT_FILE", "tls/server.crt");
        environment.put("CORE_PEER_TLS_KEY_FILE", "tls/server.key");

        PeerConfiguration read = read(SMALLEST + "    clientCert: {file: ''}");

        assertThat(new DeliverConfig(read.settings()).addressOverrides()).isEmpty();
        assertThat(read.node().tls().orElseThrow().clientCertificate()).isEqualTo(folder.resolve("tls/server.crt"));
    }

    @Test
    void wantsAnAddressThatCanBeDialled() {
        assertThatThrownBy(() -> read("peer: {address: 'pe:0'}"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("peer.address is 'pe:0': it must have a port");
    }

    @Test
    void wantsTheAbsenceOfTlsToBeSaid() {
        assertThatThrownBy(() -> read(SMALLEST.replace("enabled: false", "other: 1")))
                .hasMessageContaining("peer.tls.enabled is '': it must be set");
    }

    @Test
    void needsNoAuthoritiesOfClientsBesidesThoseOfChannelsButAllFilesThatAreNamed() throws Exception {
        environment.put("CORE_PEER_TLS_ENABLED", "true");
        environment.put("CORE_PEER_TLS_CERT_FILE", "tls/server.crt");
        environment.put("CORE_PEER_TLS_KEY_FILE", "tls/server.key");
        environment.put("CORE_PEER_TLS_CLIENTAUTHREQUIRED", "true");
        assertThat(read(SMALLEST).node().tls().orElseThrow().clientRootCas()).isEmpty();

        environment.put("CORE_PEER_TLS_KEY_FILE", "tls/absent.key");
        environment.put("CORE_PEER_TLS_CLIENTROOTCAS_FILES", "tls/absent.crt");
        assertThatThrownBy(() -> read(SMALLEST))
                .hasMessageContaining("peer.tls.clientRootCAs.files is '" + folder.resolve("tls/absent.crt") + "'")
                .hasMessageContaining("peer.tls.key.file is '" + folder.resolve("tls/absent.key") + "'");
    }

    @Test
    void tellsWhatItIgnoresFromWhatNobodyKnows() throws Exception {
        environment.put("CORE_VM_DOCKER_HOSTCONFIG_PRIVILEGED", "true");
        environment.put("CORE_PEER_GOSIP_BOOTSTRAP", "slip of the pen");

        PeerConfiguration configuration = read(SMALLEST + """
              surprise: 1
            chaincode:
              keepalive: 0
              system: {cscc: enable}
            """);

        assertThat(configuration.ignoredKeys()).containsExactly("chaincode.*", "vm.*");
        assertThat(configuration.unknownKeys()).containsExactly("CORE_PEER_GOSIP_BOOTSTRAP", "peer.surprise");
    }

    @Test
    void readsOverridesOfOrdererAddressesFromTheFileAndFromTheEnvironment() throws Exception {
        Validity validity = Validity.startingNow(Instant.now());
        String root = CertificateAuthority.root("a", "ca.a", SubjectTemplate.defaults(), validity, new Random(1))
                .own()
                .pem()
                .toStringUtf8();
        Files.writeString(folder.resolve("roots.pem"), "# twice\n" + root + root);

        List<AddressOverride> fromFile = new DeliverConfig(read(SMALLEST + """
                      deliveryclient:
                        addressOverrides:
                          - {from: old.example:7050, to: new.example:7050, caCertsFile: roots.pem}
                    """).settings()).addressOverrides();
        environment.put("CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES", "[{from: a.example:1, to: b.example:2}]");

        ByteString roots = ByteString.copyFromUtf8("# twice\n" + root + root);
        assertThat(fromFile)
                .containsExactly(new AddressOverride("old.example:7050", "new.example:7050", List.of(roots)));
        assertThat(new DeliverConfig(read(SMALLEST).settings()).addressOverrides())
                .containsExactly(new AddressOverride("a.example:1", "b.example:2", List.of()));
    }

    @Test
    void saysWhereAFileIsNotYaml() {
        assertThatThrownBy(() -> read("peer: [")).hasMessageContaining("it is not YAML");
        assertThatThrownBy(() -> read("- peer")).hasMessageContaining("must be a YAML mapping");
        assertThatThrownBy(() -> read("peer: &a [*a]")).hasMessageContaining("contains itself");
        assertThatThrownBy(() -> read("peer: !!java.io.File [x]")).hasMessageContaining("it is not YAML");
    }

    private PeerConfiguration read(String yaml) throws Exception {
        return CoreYaml.read(Files.writeString(folder.resolve("core.yaml"), yaml), environment);
    }
}
