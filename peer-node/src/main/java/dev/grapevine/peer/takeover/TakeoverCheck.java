package dev.grapevine.peer.takeover;

import dev.grapevine.base.Printable;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.shadow.Adoption;
import dev.grapevine.migration.shadow.ShadowDirectory;
import dev.grapevine.migration.takeover.ChannelSurvey;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import dev.grapevine.migration.takeover.RefusalForecast;
import dev.grapevine.migration.takeover.RenewedKeys;
import dev.grapevine.migration.takeover.RenewedKeys.Renewed;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.GoPeerSettings;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.UnnamedRelease;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/**
 * Lists every obstacle to running {@code peer node start} with a Go peer's configuration and directory. No obstacle hides another, nothing is
 * written or locked, and no other peer is called, so the Go peer may be running.
 */
public final class TakeoverCheck {
    /** A smaller heap limits chaincode packages and blocks to a few megabytes. */
    private static final long SMALL_HEAP = 200L << 20;

    private final GoPeerSettings goPeer;
    private final PeerConfiguration configuration;
    private final Map<String, String> environment;
    private final Path directory;
    private final List<Finding> findings = new ArrayList<>();
    private boolean isConfigurationChecked;
    private volatile String progress = "examining the Go peer's directory";

    private interface Step {
        List<Finding> run() throws IOException;
    }

    /** @param environment the Go peer's variables */
    public TakeoverCheck(GoPeerSettings goPeer, Map<String, String> environment) {
        this.goPeer = goPeer;
        this.configuration = goPeer.configuration();
        this.environment = environment;
        this.directory = configuration.node().fileSystemPath();
    }

    /** Whether a Go peer has used the directory, and no Grapevine peer has started there. */
    public boolean isDue() {
        return Files.exists(directory.resolve("ledgersData")) && !Files.exists(directory.resolve("incarnation"));
    }

    /** Describes the current step. Safe from any thread. */
    public String progress() {
        return progress;
    }

    /** Runs the checks that read the keys, but not the data directory. A caller can give up its rights between this and {@link #run}. */
    public void checkConfiguration() {
        if (!isConfigurationChecked) {
            isConfigurationChecked = true;
            checkSettings();
            checkIdentity();
        }
    }

    /** Runs all checks, which reads every block. */
    public List<Finding> run() {
        Path snapshots =
                configuration.settings().get(LedgerKeys.SNAPSHOTS_ROOT_DIR).orElse(directory.resolve("snapshots"));
        PackageCheck packages = new PackageCheck(configuration, environment);
        checkConfiguration();
        checkProcess();
        LongAdder saved = new LongAdder();
        List<Finding> ledgers =
                examine("the ledgers", () -> checkLedgers(new GoPeerSurvey(directory, snapshots), saved));
        step("the data directory", new DirectoryCheck(directory, snapshots, saved.sum() + checkShadow())::run);
        findings.addAll(ledgers);
        step("the external builders", packages::builders);
        step("the chaincode packages", () -> packages.packages(directory));
        if (LedgerSettings.stateDatabase(configuration.settings()) == StateDatabase.COUCHDB) {
            progress = "listing the indexes in CouchDB";
            findings.addAll(new CouchDbCheck(goPeer.settings()).run(packages.indexes()));
        }
        if (findings.stream().noneMatch(Finding::isWrong)) {
            findings.add(Finding.good("Grapevine can replace the Go peer of " + directory));
        }
        return findings;
    }

    private List<Finding> checkLedgers(GoPeerSurvey peer, LongAdder saved) throws IOException {
        List<Finding> found = new ArrayList<>();
        for (ChannelSurvey survey : peer.channels(this::reportBlock, saved::add)) {
            found.addAll(new ChannelCheck(survey, directory).run(checkRefusals(survey)));
            if (LedgerSettings.stateDatabase(configuration.settings()) == StateDatabase.COUCHDB
                    && survey.failure().isEmpty()) {
                progress = "searching channel " + survey.channel() + " for renewed private keys";
                List<Renewed> keys = RenewedKeys.find(
                        peer,
                        survey.channel(),
                        survey.height(),
                        configuration.node().localMspId());
                found.addAll(new RenewedKeyCheck(survey.channel(), survey.height(), keys).run());
            }
        }
        return found;
    }

    private List<Finding> checkRefusals(ChannelSurvey survey) {
        ChannelId channel = survey.channel();
        Optional<MspId> organisation = Optional.of(configuration.node().localMspId());
        return survey.failure().isPresent()
                ? List.of()
                : examine(
                        "the missing private data of channel " + channel,
                        () -> new RefusalCheck(channel, configuration.settings())
                                .run(RefusalForecast.of(new GoPeerChains(directory), channel, organisation)));
    }

    private void reportBlock(ChannelId channel, long block) {
        if (block % 10_000 == 0 || block == 1) {
            progress = "reading channel " + channel + " at block " + block;
        }
    }

    private void step(String subject, Step step) {
        findings.addAll(examine(subject, step));
    }

    private List<Finding> examine(String subject, Step step) {
        progress = "examining " + subject;
        try {
            return step.run();
        } catch (IOException | UncheckedIOException e) {
            return List.of(Finding.wrong(subject + " cannot be examined: " + Printable.reason(e), "", ""));
        }
    }

    /** Returns the size of the ledgers that the takeover is going to adopt. */
    private long checkShadow() {
        ShadowDirectory shadow = configuration
                .settings()
                .get(LedgerKeys.SHADOW_DIR)
                .map(ShadowDirectory::new)
                .orElse(null);
        if (shadow == null) {
            return 0;
        }
        try {
            Adoption adoption = new Adoption(
                    shadow,
                    directory,
                    LedgerSettings.stateDatabase(configuration.settings()),
                    configuration.node().localMspId());
            if (!adoption.isDue()) {
                return 0;
            }
            adoption.checkSettings();
            findings.add(Finding.good("the shadow in " + shadow.path()
                    + " has this peer's settings, and its report says whether it can be adopted"));
            return shadow.ledgerBytes();
        } catch (IOException e) {
            findings.add(Finding.wrong(
                    "the shadow's ledgers cannot be adopted: " + Printable.reason(e),
                    LedgerKeys.SHADOW_DIR.name(),
                    "The peer refuses to start until this is corrected."));
            return 0;
        }
    }

    private void checkSettings() {
        Settings settings = goPeer.settings();
        for (String fault : settings.faults()) {
            findings.add(Finding.wrong(fault, keyOf(fault), "The peer refuses to start until this is corrected."));
        }
        for (String plugin : goPeer.plugins()) {
            findings.add(Finding.wrong(
                    plugin + ", and Grapevine loads no plugins",
                    keyOf(plugin),
                    "Grapevine would run without this handler. Keep the Go peer, or remove the entry if you do not"
                            + " need it."));
        }
        settings.warnings().forEach(warning -> findings.add(Finding.note(warning, keyOf(warning), "")));
        UnnamedRelease.in(configuration.settings()).ifPresent(findings::add);
        if (!configuration.settings().get(ElectionKeys.ORG_LEADER)
                && !configuration.settings().get(DeliveryKeys.BLOCK_GOSSIP_ENABLED)) {
            findings.add(Finding.note(
                    "this peer is no static leader, and leaders with its configuration push no blocks to other peers",
                    "peer.deliveryclient.blockGossipEnabled",
                    "Set peer.deliveryclient.blockGossipEnabled to true, as it is in the image of Fabric v2.5."));
        }
        String format = environment.getOrDefault("FABRIC_LOGGING_FORMAT", "");
        if (!format.isEmpty() && !format.equals("json")) {
            findings.add(Finding.note(
                    "FABRIC_LOGGING_FORMAT is ignored unless it is json", "", "Adapt the tools that parse the log."));
        }
    }

    /** A message about a key begins with that key. */
    private static String keyOf(String message) {
        String word = message.split(" ", 2)[0];
        return word.matches("\\w+(\\.\\w+)+") ? word : "";
    }

    private void checkIdentity() {
        try {
            NodeOptions.of(configuration.node()).certificates().stream()
                    .filter(certificate -> certificate.hasExpired(Instant.now()))
                    .forEach(certificate -> findings.add(Finding.wrong(
                            "the " + certificate.use() + " certificate expired at " + certificate.notAfter(),
                            "",
                            "Renew it.")));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            findings.add(Finding.wrong(
                    "the peer's identity or TLS files cannot be used: " + Printable.reason(e),
                    "peer.mspConfigPath",
                    "The peer refuses to start until this is corrected."));
        }
    }

    private void checkProcess() {
        try {
            RocksLibrary.load();
        } catch (RuntimeException | LinkageError e) {
            findings.add(Finding.wrong(Printable.reason(e), "", "The peer refuses to start until this is corrected."));
        }
        long heap = ParentBudget.ofProcess().heap();
        if (heap < SMALL_HEAP) {
            findings.add(Finding.note(
                    "the heap is limited to " + (heap >> 20) + " MiB, which is enough only for a light load",
                    "",
                    "Give the peer at least 1 GiB of memory."));
        }
    }
}
