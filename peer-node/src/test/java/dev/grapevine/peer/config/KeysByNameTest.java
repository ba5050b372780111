package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.state.deliver.AddressOverride;
import dev.grapevine.state.deliver.DeliverConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application sets keys with {@link PeerOptions#with}. */
class KeysByNameTest {
    private static TestOrganisation org;
    private static Path coreYaml;
    private static PeerOptions embedded;

    @BeforeAll
    static void makeFiles(@TempDir Path directory) throws Exception {
        org = TestOrganisation.peers("Org1", 2, directory);
        embedded = PeerOptions.embedded(file(0, "msp"), org.mspId(), "peer0:7051", directory.resolve("storage"));
        coreYaml = Files.writeString(
                file(0, "core.yaml"), """
            peer:
              address: peer0:7051
              localMspId: %s
              gossip.liveness: {probeInterval: 2s, suspicionTime: 10s}
              tls: {enabled: false, clientAuthRequired: true, cert.file: tls/server.crt, key.file: tls/server.key}
            vm: {endpoint: 'unix:///absent.sock', docker.hostConfig.LogConfig.Config: {max-file: 5}}
            """.formatted(org.mspId().name()));
    }

    private static Path file(int peer, String name) {
        return org.folder(org.material().nodes().get(peer)).resolve(name);
    }

    private static DockerSettings docker(PeerOptions options) {
        return (DockerSettings) options.launch().others().get(0);
    }

    @Test
    void everyNumberFlagAndDurationHasTheEffectThatItHasInTheFile() throws Exception {
        PeerOptions loaded = PeerOptions.read(coreYaml);
        Map<String, Object> file = YamlTree.read(coreYaml).values();

        assertThat(KeyCatalogue.KEYS)
                .filteredOn(key ->
                        !List.of(OperationsKeys.SECTION, PeerKeys.SECTION).contains(key.section()))
                .filteredOn(key -> !another(loaded.get(key)).isEmpty())
                .hasSizeGreaterThan(90)
                .allSatisfy(key -> {
                    String value = another(loaded.get(key));
                    Settings reading =
                            new Settings(file, Map.of(YamlTree.environmentName(key.name()), value), coreYaml);
                    PeerConfiguration expected = CoreYaml.build(reading, List.of(), List.of());

                    PeerOptions changed = loaded.with(key.name(), value);

                    assertThat(changed.get(key))
                            .isNotEqualTo(loaded.get(key))
                            .isEqualTo(expected.settings().get(key));
                    assertThat(changed.settings())
                            .isEqualTo(PeerOptions.of(expected).settings());
                    assertThat(changed.launch()).isEqualTo(expected.launch());
                });
    }

    private static String another(Object value) {
        if (value.equals(Integer.MAX_VALUE)) {
            // That is how a limit of 0 is read.
            return "2500";
        }
        if (value instanceof Number number) {
            return Long.toString(number.longValue() + 1);
        }
        if (value instanceof Duration duration) {
            return GoDuration.text(duration.plusSeconds(1));
        }
        return value instanceof Boolean flag ? Boolean.toString(!flag) : "";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ledger.retension.blocks       | 1    | is not a known key. Did you mean ledger.retention.blocks?
        ledger_retention_blocks       | 1    | is not a known key
        chaincode.executetimout       | 1s   | Did you mean chaincode.executetimeout?
        peer.validatorPoolSize        | 1    | has no effect on this peer. Validation uses
        operations.listenAddress      | a:1  | has no effect on an embedded peer
        ledger.retention.blocks       | many | it must be a whole number
        ledger.retention.blocks       |      | is null
        peer.gossip.pullInterval      | 4    | it must be a positive duration
        peer.gossip.state.batchSize   | 1001 | it must be from 1 to 1000
        peer.maxRecvMsgSize           | 4GB  | it must be less than 2GB
        chaincode.startuptimeout      | 1s   | must be at least 5s
        peer.gossip.bootstrap         | a    | has the entry
        peer.gossip.orgLeader         | true | are both true
        peer.listenAddress            | a    | it must be host:port
        peer.tls.clientAuthRequired   | ture | it must be true or false
        peer.mspConfigPath            | none | there is no such directory
        """)
    void refusesWhatWouldHaveNoEffectOrAnotherEffect(String key, String value, String reason) {
        assertThatThrownBy(() -> embedded.with(key, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(key, reason);
    }

    @Test
    void refusesAListForASingleValue() {
        assertThatThrownBy(() -> embedded.with("peer.id", List.of("a"))).hasMessage("peer.id cannot be a list");
    }

    @Test
    void refusesAPinInAnArray() {
        assertThatThrownBy(() -> embedded.with("peer.BCCSP.PKCS11.Pin", "secret".toCharArray()))
                .hasMessage("peer.BCCSP.PKCS11.Pin cannot be an array");
    }

    @Test
    void doesNotSwitchTlsOffForAnEmptyText() {
        assertThatThrownBy(() -> embedded.withTls(file(0, "tls")).with("peer.tls.enabled", ""))
                .hasMessageContainingAll("peer.tls.enabled", "it must be set");
    }

    @Test
    void keepsTheKeyDirectoryWhenAnotherKeyOfTheProviderChanges() {
        KeySource keys = new KeySource.KeyFiles(Optional.of(file(0, "msp/keystore")));
        PeerOptions options = PeerOptions.embedded(file(0, "msp"), org.mspId(), "peer0:7051", file(0, "data"), keys);

        assertThat(options.with("peer.BCCSP.Default", "SW").get(IdentityKeys.KEY_STORE))
                .contains(file(0, "msp/keystore"));
    }

    @Test
    void returnsTheValuesThatThePeerRunsWith() {
        LaunchSettings usual = LaunchSettings.servicesOnly();
        LaunchSettings patient = new LaunchSettings(Duration.ofHours(1), usual.server(), List.of(), List.of());
        PeerOptions options = embedded.withLaunch(patient).with("peer.address", "peer1:8051");

        assertThat(List.of(
                        options.get(ElectionKeys.USE_LEADER_ELECTION),
                        options.get(MembershipKeys.ENDPOINT),
                        options.get(ChaincodeKeys.INSTALL_TIMEOUT)))
                .isEqualTo(List.of(true, "peer1:8051", Duration.ofHours(1)));
    }

    @Test
    void checksTheKeysOfAMapTogether() {
        PeerOptions leader =
                embedded.with(Map.of("peer.gossip.orgLeader", true, "PEER.gossip.useleaderelection", false));

        assertThat(leader.get(ElectionKeys.ORG_LEADER)).isTrue();
        assertThat(leader.get(ElectionKeys.USE_LEADER_ELECTION)).isFalse();
    }

    private static List<PeerOptions> inBothOrders(Map<String, ?> keys, UnaryOperator<PeerOptions> change) {
        return List.of(change.apply(embedded.with(keys)), change.apply(embedded).with(keys));
    }

    @Test
    void derivesDefaultsFromLaterChanges() {
        PeerOptions options = embedded.with("peer.gossip.bootstrap", "peer1:7051")
                .with("peer.gossip.aliveTimeInterval", Duration.ofSeconds(30));

        assertThat(options.get(MembershipKeys.BOOTSTRAP)).containsExactly("peer1:7051");
        assertThat(options.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT)).hasSeconds(150);
        assertThat(options.get(ElectionKeys.USE_LEADER_ELECTION)).isTrue();
    }

    @Test
    void changesAFileWhoseInvalidValuesWereTolerated() throws Exception {
        Map<String, String> variables = Map.of(
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                "a b:7051",
                "CORE_PEER_GOSSIP_ENDPOINT",
                ":7051",
                "CORE_PEER_GOSSIP_EXTERNALENDPOINT",
                "gate",
                "CORE_PEER_GOSSIP_ALIVEEXPIRATIONTIMEOUT",
                "1s",
                "CORE_CHAINCODE_STARTUPTIMEOUT",
                "1s",
                "CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES",
                "[{from: 'a:1', to: 'b:1', caCertsFile: tls/ca.crt}, {from: 'a:1', to: 'c:1'}, {from: a}]");
        PeerConfiguration file = CoreYaml.read(coreYaml, variables);

        PeerOptions options = PeerOptions.of(file).with("ledger.retention.blocks", 100);

        assertThat(options.get(MembershipKeys.BOOTSTRAP)).containsExactly("b:7051");
        assertThat(options.get(MembershipKeys.ENDPOINT)).isEqualTo("peer0:7051");
        assertThat(options.get(MembershipKeys.EXTERNAL_ENDPOINT)).isEqualTo("gate:7051");
        assertThat(options.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT)).hasSeconds(25);
        assertThat(options.get(ChaincodeKeys.STARTUP_TIMEOUT)).hasSeconds(5);
        assertThat(new DeliverConfig(options.settings()).addressOverrides())
                .map(AddressOverride::to)
                .containsExactly("b:1", "c:1");
    }

    @Test
    void withLaunchReplacesTheLaunchersOfAFileButNotAKeyThatIsSetByName() throws Exception {
        PeerOptions loaded = PeerOptions.read(coreYaml);
        LaunchSettings services = LaunchSettings.servicesOnly();
        LaunchSettings own = new LaunchSettings(Duration.ZERO, services.server(), List.of(), List.of(docker(loaded)));

        assertThat(loaded.withLaunch(services).launch()).isEqualTo(services);
        assertThat(inBothOrders(Map.of("chaincode.pull", true), options -> options.withLaunch(own)))
                .allSatisfy(options -> {
                    assertThat(docker(options).endpoint()).isEqualTo("unix:///absent.sock");
                    assertThat(docker(options).images().pull()).isTrue();
                });
    }

    @Test
    void composesWithTls() {
        Map<String, ?> keys = Map.of(
                "peer.tls.clientAuthRequired",
                false,
                "peer.tls.clientCert.file",
                file(1, "tls/server.crt"),
                "peer.tls.clientKey.file",
                file(1, "tls/server.key"));

        assertThat(inBothOrders(keys, options -> options.withTls(file(0, "tls"))))
                .map(options -> options.nodeOptions().tls().orElseThrow())
                .allSatisfy(tls -> {
                    assertThat(tls.clientAuthRequired()).isFalse();
                    assertThat(tls.client().hash()).isNotEqualTo(tls.server().hash());
                    assertThat(tls.roots()).hasSize(1);
                });
    }

    @Test
    void anOverrideWithoutACaTrustsTheSystemsCasWhicheverCallComesFirst() {
        Map<String, ?> keys =
                Map.of("peer.deliveryclient.addressOverrides", List.of(Map.of("from", "a:1", "to", "b:1")));

        assertThat(inBothOrders(keys, options -> options.withTls(file(0, "tls"))))
                .flatMap(options -> new DeliverConfig(options.settings()).addressOverrides())
                .hasSize(2)
                .allSatisfy(override -> assertThat(override.tlsRoots()).isNotEmpty());
    }

    /** A renewal of certificates loads the same configuration again, when the machine may have another address. */
    @Test
    void keepsTheAddressThatWasDetectedWhenTheFileWasRead() throws Exception {
        PeerConfiguration file = CoreYaml.read(coreYaml, Map.of());
        PeerConfiguration detected = new PeerConfiguration(
                file.node(),
                file.keys().with(PeerKeys.ADDRESS_AUTO_DETECT, true),
                file.settings().with(PeerKeys.ADDRESS_AUTO_DETECT, true),
                file.launch(),
                List.of(),
                List.of());

        PeerOptions options = PeerOptions.of(detected);

        assertThat(options.get(MembershipKeys.ENDPOINT)).isEqualTo(file.node().address());
        assertThat(options.launch()).isEqualTo(file.launch());
    }

    @Test
    void composesWithLaunch() {
        Map<String, ?> keys = Map.of("chaincode.installTimeout", "7s", "vm.endpoint", "unix:///absent.sock");
        LaunchSettings own = new LaunchSettings(
                Duration.ofMinutes(1),
                new ServerSettings("own", "", "", false),
                List.of(new ExternalBuilder("own", Path.of("own"), List.of())),
                List.of());

        assertThat(inBothOrders(keys, options -> options.withLaunch(own)))
                .allSatisfy(options -> assertThat(options.launch())
                        .isEqualTo(new LaunchSettings(
                                Duration.ofSeconds(7), own.server(), own.builders(), List.of(docker(options)))));
    }

    @Test
    void launchesAtThePeersHostWithKeysThatWereSetEarlier() {
        PeerOptions options = embedded.with("chaincode.pull", true)
                .with("chaincode.externalBuilders", List.of(Map.of("name", "own", "path", Path.of("own"))))
                .with("vm.endpoint", "unix:///absent.sock");
        LaunchSettings launch = options.launch();

        assertThat(docker(options).images().pull()).isTrue();
        assertThat(launch.builders()).map(ExternalBuilder::name).containsExactly("own");
        assertThat(launch.server().peerHost()).isEqualTo("peer0");
        assertThat(options.with("vm.endpoint", "").launch().others()).isEmpty();
    }

    @Test
    void keepsTheRestOfAFile() throws Exception {
        PeerOptions options = PeerOptions.read(coreYaml)
                .with("peer.tls.enabled", true)
                .with("peer.localMspId", "OtherMSP")
                .with("vm.docker.hostConfig.LogConfig.Config.max-size", "1m");

        assertThat(options.nodeOptions().tls().orElseThrow().clientAuthRequired())
                .isTrue();
        assertThat(options.nodeOptions().identity().mspId().name()).isEqualTo("OtherMSP");
        assertThat(docker(options).hostConfig())
                .containsEntry("LogConfig", Map.of("Type", "", "Config", Map.of("max-file", "5", "max-size", "1m")));
    }

    @Test
    void changesTheIdentityAddressesAndDirectory() {
        PeerOptions options = embedded.with("peer.mspConfigPath", file(1, "msp"))
                .with("peer.address", "peer1:8051")
                .with("peer.listenAddress", "0.0.0.0:8051")
                .with("peer.fileSystemPath", "data");
        NodeOptions node = options.nodeOptions();

        assertThat(node.identity().pkiId())
                .isNotEqualTo(embedded.nodeOptions().identity().pkiId());
        assertThat(node.listenAddress()).isEqualTo("0.0.0.0:8051");
        assertThat(node.storage()).isEqualTo(Path.of("data").toAbsolutePath());
        assertThat(options.get(MembershipKeys.ENDPOINT)).isEqualTo("peer1:8051");
    }

    @Test
    void neverShowsThePin() {
        assertThat(embedded.with("peer.BCCSP.PKCS11.Pin", "secret").toString())
                .contains("Pin=(hidden)")
                .doesNotContain("secret");
    }
}
