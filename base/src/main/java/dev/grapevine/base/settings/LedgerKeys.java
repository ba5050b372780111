package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Declares the keys of the ledger. */
public final class LedgerKeys {
    public static final Section SECTION = new Section("Ledger");

    public static final Key<Integer> TOTAL_QUERY_LIMIT = SECTION.count("ledger.state.totalQueryLimit", 100_000)
            .goPeerDefault("10000")
            .different("Most results of one chaincode query. Fabric's default is 10000.");

    public static final Key<Integer> MAX_RW_SET_SIZE = SECTION.size("ledger.state.maxRWSetSize", 0)
            .atLeast(0)
            .different("Largest [read-write set](limits.md#chaincode-limits) of a proposal, in bytes. With 0, only "
                    + "the account `chaincode` limits it. Fabric's default is 104857600.");

    public static final Key<String> STATE_DATABASE = SECTION.text("ledger.state.stateDatabase", "goleveldb")
            .trait(Key.Trait.PROTECTION)
            .different("Set it as on the channel's Go peers, because validation and reads depend on it. `CouchDB` "
                    + "enables rich queries. State is always stored in RocksDB.");

    public static final Key<List<String>> FABRIC_RELEASE = SECTION.list("ledger.fabricRelease")
            .trait(Key.Trait.PROTECTION)
            .added(
                    "The [release of Fabric](../operate/fabric-releases.md) that the Go peers run, such as `3.1.6`. Further entries such as"
                            + " `trade=2.5.17` are for single channels. Without it, a channel stops before a transaction on which releases disagree.");

    public static final Key<Integer> CACHE_MEBIBYTES = SECTION.count("ledger.cacheMebibytes", 0)
            .atLeast(0)
            .added(
                    "Size of [RocksDB's cache](memory.md#rocksdbs-cache), at least 32. 0 derives it from the machine's memory. The "
                            + "first peer of a process sets it.");

    public static final Key<Boolean> ENABLE_HISTORY_DATABASE = SECTION.flag(
                    "ledger.history.enableHistoryDatabase", true)
            .trait(Key.Trait.PROTECTION)
            .different(
                    "Whether the peer [stores and serves key history](../operate/pruning.md#disabling-the-key-history). A Go peer "
                            + "without this key stores none.");

    public static final Key<Boolean> DELETE_DISABLED_HISTORY = SECTION.flag("ledger.history.deleteIfDisabled", false)
            .added("Whether the peer deletes the stored key history if the history is disabled.");

    public static final Key<List<String>> ACCEPT_INCOMPLETE_HISTORY = SECTION.list("ledger.history.acceptIncomplete")
            .added(
                    "Chaincodes whose [key history may begin at the snapshot](../operate/snapshots.md#key-history) from which the peer"
                            + " has joined, as on a Go peer. `*` stands for all.");

    public static final Key<List<String>> ACCEPT_FORK = SECTION.list("ledger.acceptFork")
            .added(
                    "Channels that the peer serves even if [it has forked](../operate/ledger-care.md#validation-results-differ).");

    public static final Key<Optional<Path>> SNAPSHOTS_ROOT_DIR = SECTION.path("ledger.snapshots.rootDir")
            .defaultNote("fileSystemPath/snapshots")
            .trait(Key.Trait.PROTECTION)
            .different("Snapshot directory. [A mistake stops the peer](#keys-that-protect-or-keep-data).");

    public static final Key<Optional<Path>> BACKUPS_ROOT_DIR = SECTION.path("ledger.backups.rootDir")
            .defaultNote("fileSystemPath/backups")
            .trait(Key.Trait.PROTECTION)
            .added("The only directory to which the peer writes backups. Put it on another disk.");

    public static final Key<Integer> BACKUPS_KEEP = SECTION.limit("ledger.backups.keep", 3)
            .trait(Key.Trait.PROTECTION)
            .added("Number of backups to keep. Backups of all channels and those of each single channel are counted "
                    + "separately. 0 keeps every backup.");

    public static final Key<Duration> BACKUPS_INTERVAL = SECTION.duration("ledger.backups.interval", "0s")
            .trait(Key.Trait.PROTECTION)
            .added("Age of the newest backup at which the peer makes another by itself. With 0 it makes none.");

    public static final Key<Boolean> VERIFICATION_ENABLED = SECTION.flag("ledger.verification.enabled", true)
            .added("Whether the peer [checks its ledgers for damage](../operate/ledger-care.md#finding-damage) in the "
                    + "background.");

    public static final Key<Duration> VERIFICATION_INTERVAL =
            SECTION.duration("ledger.verification.interval", "168h").added("Time between two such checks of a ledger.");

    public static final Key<Integer> VERIFICATION_MEBIBYTES_PER_SECOND = SECTION.count(
                    "ledger.verification.mebibytesPerSecond", 16)
            .atLeast(0)
            .added("Rate at which such a check reads. 0 means no limit.");

    public static final Key<Integer> RETENTION_BLOCKS = SECTION.count("ledger.retention.blocks", 0)
            .atLeast(0)
            .added("Number of newest blocks that each channel keeps at least. The peer [prunes](../operate/pruning.md) "
                    + "older blocks. 0 keeps all blocks.");

    public static final Key<Optional<Path>> RETENTION_ARCHIVE_DIR = SECTION.path("ledger.retention.archiveDir")
            .trait(Key.Trait.PROTECTION)
            .added(
                    "Directory of the [archive](../operate/pruning.md#the-archive), which takes the pruned blocks and serves them.");

    public static final Key<Boolean> TRUST_VALIDATION_CODES = SECTION.flag(
                    "ledger.takeover.trustValidationCodes", false)
            .added("Uses a replaced Go peer's validation codes for all of its blocks, which [shortens the "
                    + "takeover](takeover.md#validation-codes-taken-on-trust).");

    public static final Key<Optional<Path>> SHADOW_DIR = SECTION.path("ledger.takeover.shadowDir")
            .added(
                    "Directory of a shadow, whose ledgers the first start [adopts](../operate/shadow.md#switching-in-seconds) instead of "
                            + "validating the Go peer's chains again.");

    public static final Key<Integer> INTERNAL_QUERY_LIMIT = SECTION.count(
                    "ledger.state.couchDBConfig.internalQueryLimit", 1000)
            .same("Batch size of a rich query. It shows in bookmarks and with `skip`, so set it as on the Go "
                    + "peers.");

    public static final Key<Integer> CACHE_SIZE = SECTION.count("ledger.state.couchDBConfig.cacheSize", 64)
            .atLeast(0)
            .goPeerDefault("0")
            .different("Megabytes of a Go peer's state cache, which decides the form in which `GetState` returns "
                    + "JSON. No values are cached. Fabric's default is 0.");

    static {
        SECTION.ignored("peer.validatorPoolSize", "Validation uses one thread per core.");
        SECTION.ignored(
                "ledger.state.couchDBConfig.*", "No CouchDB is needed: state and indexes are stored in RocksDB.");
        SECTION.ignored("ledger.blockchain.*", "Blocks are stored in RocksDB.");
    }

    private LedgerKeys() {}
}
