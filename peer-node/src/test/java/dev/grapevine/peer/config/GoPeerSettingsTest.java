package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.state.deliver.DeliverConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The meaning of a configuration under {@code peer node start}. */
class GoPeerSettingsTest {
    private static final Path IMAGE = Path.of("../config/peer-image/core.yaml");
    private static final String LEAST = "peer: {address: 'peer0:7051', localMspId: Org1MSP, mspConfigPath: .}\n";

    @TempDir
    private Path folder;

    private Path file(String text) throws Exception {
        return Files.writeString(folder.resolve("core.yaml"), text);
    }

    @Test
    void absentKeysHaveFabricsDefaults() throws Exception {
        PeerConfiguration read = CoreYaml.readAsFabric(file(LEAST), Map.of());

        assertThat(read.node().tls()).isEmpty();
        assertThat(new DeliverConfig(read.settings()).pushesToGoPeers()).isTrue();
        assertThat(read.settings().get(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING))
                .as("the log cannot be purged")
                .isFalse();
        assertThat(read.settings().get(PrivateDataKeys.RECONCILIATION_ENABLED)).isFalse();
        assertThat(read.settings().get(ServiceKeys.DISCOVERY_ENABLED)).isFalse();
        assertThat(read.settings().get(ServiceKeys.CONCURRENCY_GATEWAY_SERVICE)).isEqualTo(Integer.MAX_VALUE);
        assertThat(read.settings().get(LedgerKeys.TOTAL_QUERY_LIMIT)).isEqualTo(10_000);
        assertThat(read.settings().get(ChaincodeKeys.STARTUP_TIMEOUT)).isEqualTo(Duration.ofSeconds(5));
        assertThat(read.settings().get(LedgerKeys.CACHE_SIZE)).isZero();
    }

    @Test
    void grapevinesOwnCommandKeepsItsDefaults() throws Exception {
        PeerConfiguration read = CoreYaml.read(file(LEAST), Map.of("CORE_PEER_TLS_ENABLED", "false"));

        assertThat(read.settings().get(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING))
                .isFalse();
        assertThat(new DeliverConfig(read.settings()).pushesToGoPeers()).isFalse();
        assertThat(read.settings().get(ServiceKeys.DISCOVERY_ENABLED)).isTrue();
    }

    @Test
    void theFileAndVariablesOverrideThoseDefaults() throws Exception {
        PeerConfiguration read = CoreYaml.readAsFabric(
                file(LEAST + "ledger: {pvtdatastore: {purgedkeyauditlogging: true}}"),
                Map.of("CORE_PEER_DISCOVERY_ENABLED", "true"));

        assertThat(read.settings().get(PrivateDataKeys.PURGED_KEY_AUDIT_LOGGING))
                .isTrue();
        assertThat(read.settings().get(ServiceKeys.DISCOVERY_ENABLED)).isTrue();
    }

    @Test
    void everyKeyWithAnotherDefaultIsMarkedAsDifferent() {
        assertThat(KeyCatalogue.KEYS)
                .filteredOn(key -> key.goPeerDefault().isPresent())
                .isNotEmpty()
                .allMatch(key -> key.treatment() == Key.Treatment.DIFFERENT);
    }

    @Test
    void onlyFabricsSpellingSelectsCouchDb() throws Exception {
        Path file = file(LEAST + "ledger: {state: {stateDatabase: CouchDB}}");
        GoPeerSettings misspelt = GoPeerSettings.read(file, Map.of("CORE_LEDGER_STATE_STATEDATABASE", "couchdb"));

        assertThat(LedgerSettings.stateDatabase(misspelt.configuration().settings()))
                .isEqualTo(StateDatabase.LEVELDB);
        assertThat(misspelt.settings().warnings()).singleElement().asString().contains("selects LevelDB");
        assertThat(LedgerSettings.stateDatabase(
                        CoreYaml.readAsFabric(file, Map.of()).settings()))
                .isEqualTo(StateDatabase.COUCHDB);
    }

    @ParameterizedTest
    @CsvSource({
        "CORE_PEER_TLS_ENABLED, yes, it must be true or false",
        "CORE_LEDGER_STATE_STATEDATABASE, CoucheDB, it must be goleveldb or CouchDB",
        "CORE_PEER_GOSSIP_PVTDATA_IMPLICITCOLLECTIONDISSEMINATIONPOLICY_REQUIREDPEERCOUNT, one, a whole number"
    })
    void refusesAnUnreadableProtectionWithWhichAGoPeerStarts(String variable, String value, String reason) {
        assertThatThrownBy(() -> CoreYaml.readAsFabric(file(LEAST), Map.of(variable, value)))
                .hasMessageContainingAll("'" + value + "'", reason);
    }

    @ParameterizedTest
    @CsvSource({
        "CORE_PEER_TLS_ENABLED, '\"false\"'",
        "CORE_LEDGER_STATE_STATEDATABASE, '\"goleveldb\"'",
        "CORE_LEDGER_STATE_STATEDATABASE, LevelDB"
    })
    void acceptsAnOddValueThatIsReadAsItWasMeant(String variable, String value) throws Exception {
        PeerConfiguration read = CoreYaml.readAsFabric(file(LEAST), Map.of(variable, value));

        assertThat(read.node().tls()).isEmpty();
        assertThat(LedgerSettings.stateDatabase(read.settings())).isEqualTo(StateDatabase.LEVELDB);
    }

    @Test
    void buildersMayListTheirVariablesUnderTheNameOfFabric20() throws Exception {
        String builders = "[{name: old, path: /opt/old, environmentWhitelist: [GOPROXY]}]";
        PeerConfiguration read =
                CoreYaml.readAsFabric(file(LEAST), Map.of("CORE_CHAINCODE_EXTERNALBUILDERS", builders));

        assertThat(read.launch().builders().get(0).propagateEnvironment()).containsExactly("GOPROXY");
    }

    @Test
    void findsEveryKindOfPlugin() throws Exception {
        Path file = file("""
            peer:
              handlers:
                authFilters: [{name: DefaultAuth}, {name: Mine}]
                decorators: [{library: /opt/decorator.so}]
                endorsers: {escc: {name: DefaultEndorsement, library: }}
                validators: {vscc: {name: DefaultValidation, library: /opt/vscc.so}}
            """);

        assertThat(GoPeerSettings.read(file, Map.of()).plugins())
                .containsExactly(
                        "peer.handlers.authFilters names Mine",
                        "peer.handlers.decorators names /opt/decorator.so",
                        "peer.handlers.validators.vscc.library names /opt/vscc.so");
    }

    @Test
    void theImagesFileNeedsOnlyVariablesAndAnMspBesideIt() throws Exception {
        Path file = Files.copy(IMAGE, folder.resolve("core.yaml"));
        Files.createDirectory(folder.resolve("msp"));
        Map<String, String> variables = Map.of("CORE_PEER_ADDRESS", "peer0:7051");

        PeerConfiguration read = CoreYaml.readAsFabric(file, variables);

        assertThat(read.unknownKeys()).isEmpty();
        assertThat(read.settings().get(ElectionKeys.ORG_LEADER)).isTrue();
        assertThat(GoPeerSettings.read(file, variables).plugins()).isEmpty();
        assertThat(Files.readAllLines(file)).as("scripts edit this line").containsOnlyOnce("  externalBuilders:");
    }

    @Test
    @EnabledIfSystemProperty(named = "fabric.sampleconfig", matches = ".*3\\.1.*")
    void theImagesFileHasTheValuesOfFabricsSample() throws Exception {
        Path sample = Path.of(System.getProperty("fabric.sampleconfig"), "core.yaml");

        Map<String, Object> expected = YamlTree.read(sample).values();
        expected.put("ledger.pvtdataStore.purgedKeyAuditLogging", "false");

        assertThat(YamlTree.read(IMAGE).values()).containsExactlyEntriesOf(expected);
    }
}
