package dev.grapevine.node.config;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.discovery.DiscoveryConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
    @Test
    void neverThrowsOnAnyText() {
        forAll(inputs -> {
            String text = inputs.text();
            Settings settings = with(text);
            settings.parser().duration("key", Duration.ZERO);
            settings.parser().size("key", 1);
            settings.parser().number("key", 1, 0);
            settings.parser().flag("key", true);
            assertThat(settings.parser().list("key")).noneMatch(String::isEmpty);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a,b", "[a, b]", "[ \"a\" 'b' ]", " a ,  b ", "[a, '', b]"})
    void readsListsHoweverTheyAreWritten(String text) {
        assertThat(with(text).parser().list("key")).containsExactly("a", "b");
    }

    @Test
    void readsAYamlListAsItIs() {
        assertThat(with(List.of("a", "b c")).parser().list("key")).containsExactly("a", "b c");
    }

    @ParameterizedTest
    @CsvSource({"104857600, 104857600", "100MB, 104857600", "100m, 104857600", "1k, 1024", "1 GB, 1073741824"})
    void readsSizes(String text, int bytes) {
        assertThat(with(text).parser().size("key", 1)).isEqualTo(bytes);
    }

    @Test
    void takesZeroForTheDefaultAsFabricDoes() {
        assertThat(with(0).parser().number("key", 7, 1)).isEqualTo(7);
        assertThat(with(0).parser().number("key", 7, 0)).isZero();
        assertThat(with("0s").parser().duration("key", Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void aPathThatTheSystemCannotHaveIsAFaultLikeAnyOther() {
        Settings settings = with("no\0path");
        settings.parser().path("key");

        assertThatThrownBy(settings::requireNoFaults).hasMessageContainingAll("is not a valid path", "LC_ALL");
    }

    @Test
    void takesZeroForNoLimit() {
        assertThat(with(0).parser().limit("key", 7)).isEqualTo(Integer.MAX_VALUE);
        assertThat(with("").parser().limit("key", 7)).isEqualTo(7);
    }

    @Test
    void takesYesForTrueOnlyWhereAReleaseOfFabricDoes() {
        Settings file = with("on");
        assertThat(file.parser().flag("key", false)).isTrue();
        assertThat(file.warnings())
                .containsExactly("key is 'on' and counts as true, but Fabric v3 reads it as false. Write true");

        Settings variable = new Settings(Map.of(), Map.of("CORE_KEY", "yes"), Path.of("core.yaml"));
        assertThat(variable.parser().flag("key", false)).isFalse();
        assertThat(variable.warnings()).containsExactly("key is 'yes': it must be true or false. Using false instead");
    }

    @Test
    void saysWhatAnEmptyVariableMeansElsewhere() {
        Settings settings = new Settings(Map.of("key", "a"), Map.of("CORE_KEY", ""), Path.of("core.yaml"));

        assertThat(settings.text("key", "")).isEqualTo("a");
        assertThat(settings.warnings()).singleElement(STRING).contains("CORE_KEY is empty", "In Fabric v3");
    }

    @Test
    void namesTheKeyThatWasProbablyMeant() throws ConfigurationException {
        Settings settings = new Settings(
                Map.of("peer.gosip.bootstrap", "a:1", "surprise", 1),
                Map.of("CORE_PEER_LOCALMSPIDD", "Org1MSP"),
                Path.of("core.yaml"));

        settings.requireNoFaults();

        assertThat(settings.warnings())
                .singleElement(STRING)
                .endsWith("CORE_PEER_LOCALMSPIDD (peer.localMspId?), peer.gosip.bootstrap (peer.gossip.bootstrap?),"
                        + " surprise");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"peer.fileSytemPath", "fileSystemPath", "peer.gossip.fileSystemPath", "ledger.snapshot.rootDir"})
    void refusesASlipThatWouldHaveDataKeptElsewhere(String slip) {
        Settings settings = new Settings(Map.of(slip, "data"), Map.of(), Path.of("core.yaml"));

        assertThatThrownBy(settings::requireNoFaults).hasMessageContaining(slip + " is not a known key; ");
    }

    @ParameterizedTest
    @CsvSource({
        "peer.tls.clientAuthRequierd, true, 1",
        "CORE_PEER_TLS_CLIENT_AUTH_REQUIRED, true, 1",
        "peer.clientAuthRequired, true, 1",
        "peer.tls.clientAuthRequired.enabled, true, 1",
        "operations.tls, true, 1",
        "CORE_LEDGER_BACKUPS_ROOTDIRR, /mnt/backups, 1",
        "peer.gossip.pvtData.implicitCollectionDisseminationPolicy.requiredPeersCount, 1, 1",
        "ledger.pvtdataStore.purgedKeysAuditLogging, true, 1",
        "peer.tls.clientAuthRequierd, false, 0",
        "CORE_PEER_TLS_CLIENTROOTCAS_FILE, ca.crt, 0",
        "CORE_PEER_ENDPOINT, peer0:7051, 0",
        "metrics.prefix, peer0, 0",
        "CORE_PEER_ENDORSER_ENABLED, true, 0",
        "peer.gossip.pvtData.btlPullMargin, 10, 0",
        "peer.renewal.remember, true, 0"
    })
    void refusesASlipOnlyIfItLeavesAProtectionOff(String slip, String value, int faults) {
        Path file = Path.of("core.yaml");
        Settings settings = slip.startsWith("CORE_")
                ? new Settings(Map.of(), Map.of(slip, value), file)
                : new Settings(Map.of(slip, value), Map.of(), file);

        assertThat(settings.faults()).hasSize(faults).allMatch(fault -> fault.startsWith(slip + " is not a known key"));
    }

    @Test
    void capsNoCountOrSizeSilently() {
        Settings count = with(1_500_000_000);
        Settings most = with(Integer.MAX_VALUE);
        Settings size = with("4GB");
        Settings added = inVariable("peer.gossip.pvtData.transientstoreMaxSize", "4GB");

        assertThat(count.parser().number("key", 1, 1)).isEqualTo(most.parser().number("key", 1, 1));
        assertThat(size.parser().size("key", 1))
                .isEqualTo(added.parser().size("peer.gossip.pvtData.transientstoreMaxSize", 1));

        assertThat(count.warnings()).singleElement(STRING).endsWith("at most 1000000000. Using 1000000000 instead");
        assertThat(most.warnings()).isEmpty();
        assertThat(size.warnings()).singleElement(STRING).contains("less than 2GB");
        assertThat(added.faults()).singleElement(STRING).contains("less than 2GB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"status.example.com:8443", "https://status.example.com", "*.example.com"})
    void refusesAnAllowedHostThatNoRequestCouldHave(String host) {
        Settings settings = inVariable("operations.allowedHosts", "proxy.example.com " + host);

        assertThat(OperationsSettings.read(settings).allowedHosts()).isEmpty();
        assertThat(settings.faults()).singleElement(STRING).contains("operations.allowedHosts", host);
    }

    @Test
    void derivesWhatIsNotSetFromTheIntervalOfHeartbeats(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("core.yaml"), "peer: {gossip: {aliveTimeInterval: 2s}}");

        DiscoveryConfig discovery = NodeConfiguration.readSettings(Settings.read(file, Map.of()), "a.example:7051")
                .discovery();

        assertThat(discovery.get(MembershipKeys.ALIVE_EXPIRATION_TIMEOUT)).isEqualTo(Duration.ofSeconds(10));
        assertThat(discovery.get(MembershipKeys.RECONNECT_INTERVAL)).isEqualTo(Duration.ofSeconds(10));
    }

    private static Settings inVariable(String key, String value) {
        return new Settings(Map.of(), Map.of(YamlTree.environmentName(key), value), Path.of("core.yaml"));
    }

    @ParameterizedTest
    @CsvSource({"30, false", "5000, false", "'\"10s\"', false", "-5s, false", "1d, false", "1500000000, true"})
    void usesADurationWithoutAUnitOnlyIfItCanMeanNanoseconds(String text, boolean used) {
        Settings settings = inVariable("key", text);

        assertThat(settings.parser().duration("key", Duration.ofSeconds(3))).hasMillis(used ? 1500 : 3000);
        assertThat(settings.warnings()).hasSize(used ? 0 : 1).allMatch(warning -> warning.endsWith("Using 3s instead"));
        assertThat(settings.faults()).isEmpty();
    }

    @Test
    void readsLargeNumbersAndHelmsExponents() {
        assertThat(with("1.048576e+08").parser().size("key", 1)).isEqualTo(104_857_600);
        assertThat(with("4GB").parser().size("key", 1)).isEqualTo(Integer.MAX_VALUE);
        assertThat(with("1000000000").parser().number("key", 7, 1)).isEqualTo(1_000_000_000);
        assertThat(with("9999999999").parser().number("key", 7, 1)).isEqualTo(1_000_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"5\"", "1e+06", "many"})
    void takesAnUnreadableVariableForZeroAsFabricDoes(String text) {
        Settings settings = inVariable("key", text);

        assertThat(settings.parser().number("key", 7, 1)).isEqualTo(7);
        assertThat(settings.parser().limit("key", 7)).isEqualTo(Integer.MAX_VALUE);
        assertThat(settings.parser().size("key", 7)).isEqualTo(7);
        assertThat(settings.parser().flag("key", true)).isFalse();
        assertThat(settings.warnings()).hasSize(4);
        assertThat(settings.faults()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "peer.tls.enabled, 1",
        "peer.tls.clientAuthRequired, 1",
        "operations.tls.enabled, 1",
        "ledger.history.enableHistoryDatabase, 1",
        "peer.gossip.pvtData.reconciliationEnabled, 1",
        "peer.discovery.authCacheEnabled, 0"
    })
    void refusesAnUnreadableValueOfAProtection(String key, int faults) {
        Settings settings = inVariable(key, "\"true\"");

        assertThat(settings.parser().flag(key, true)).isFalse();
        assertThat(settings.faults()).hasSize(faults);
        assertThat(settings.warnings()).hasSize(1 - faults);
    }

    @Test
    void saysThatAnUnreadableValueLiftsALimit() {
        Settings limit = inVariable("key", "25OO");
        limit.parser().limit("key", 2500);

        assertThat(limit.warnings()).singleElement().asString().endsWith("Using no limit instead");
    }

    @ParameterizedTest
    @CsvSource({"10.000, 10", "0100, 64", "1.5, 1", "0.5, 0"})
    void warnsOfANumberThatIsSmallerThanItLooksAndNeverPrunesByIt(String text, int read) {
        Settings settings =
                new Settings(Map.of("key", text, "ledger.retention.blocks", text), Map.of(), Path.of("core.yaml"));

        assertThat(settings.parser().number("key", 7, 0)).isEqualTo(read);
        settings.parser().number("ledger.retention.blocks", 0, 0);

        assertThat(settings.warnings()).singleElement().asString().endsWith("Using " + read + " instead");
        assertThat(settings.faults()).singleElement().asString().startsWith("ledger.retention.blocks is");
    }

    @Test
    void readsASizeWithALeadingZeroAsDecimal() {
        assertThat(with("010000000").parser().size("key", 1)).isEqualTo(10_000_000);
    }

    @Test
    void takesASingleKeyIdForAListOfOne(@TempDir Path directory) throws Exception {
        String ski = "ab".repeat(32);
        Path file = Files.writeString(
                directory.resolve("core.yaml"),
                "peer: {BCCSP: {Default: PKCS11, PKCS11: {KeyIds: {SKI: " + ski + ", ID: key1}}}}");

        assertThat(((Pkcs11Settings) BccspReader.read(Settings.read(file, Map.of()))).keyIds())
                .containsEntry(ski, "key1");
    }

    @Test
    void findsAFileWithEitherExtension(@TempDir Path folder) throws Exception {
        assertThat(Settings.fileIn(folder)).hasFileName("core.yaml");
        assertThat(Files.createFile(folder.resolve("core.yml"))).isEqualTo(Settings.fileIn(folder));
        assertThat(Files.createFile(folder.resolve("core.yaml"))).isEqualTo(Settings.fileIn(folder));
    }

    private static Settings with(Object value) {
        return new Settings(Map.of("key", value), Map.of(), Path.of("core.yaml"));
    }

    @Test
    void aFolderIsNoFileOfSettings(@TempDir Path folder) {
        assertThatThrownBy(() -> Settings.read(folder, Map.of()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("it is a directory, not a file");
    }
}
