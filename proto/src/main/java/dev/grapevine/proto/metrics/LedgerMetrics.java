package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;
import dev.grapevine.proto.Meters.Histogram;
import java.util.List;

/** The metrics of validation, storage, rich queries and the agreement with other peers. */
public final class LedgerMetrics {
    static final MetricSection SECTION = new MetricSection("Ledger");

    private static final List<Double> COMMIT_BUCKETS = List.of(.005, .01, .015, .05, .1, 1.0, 10.0);

    public static final Metric<Gauge> LEDGER_BLOCKCHAIN_HEIGHT = SECTION.gauge("ledger.blockchain_height")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Number of blocks durably stored.");

    public static final Metric<Counter> LEDGER_TRANSACTION_COUNT = SECTION.counter("ledger.transaction_count")
            .labels("channel", "transaction_type", "chaincode", "validation_code")
            .alsoInFabric()
            .describedAs("Transactions that were validated, by validation code. The label `chaincode` is"
                    + " `NAME:VERSION`. As in Fabric, it and the type are `unknown` for a transaction that fails"
                    + " before the MVCC check.");

    public static final Metric<Gauge> LEDGER_VALIDATED_HEIGHT = SECTION.gauge("ledger.validated_height")
            .labels("channel")
            .describedAs("Number of blocks whose transactions have been validated. It lags behind the height only"
                    + " during a migration, rebuild or takeover; clients wait for the later blocks meanwhile.");

    public static final Metric<Gauge> LEDGER_VALIDATION_STOPPED = SECTION.gauge("ledger.validation_stopped")
            .labels("channel")
            .describedAs("1 if this peer has [stopped validating the"
                    + " channel](compatibility.md#channels-that-are-not-validated), else 0.");

    public static final Metric<Gauge> LEDGER_CONDITION = SECTION.gauge("ledger.condition")
            .labels("channel", "condition")
            .describedAs("1 while a [condition](conditions.md#conditions) holds in the channel, and 0 afterwards."
                    + " A condition that has never held has no series.");

    public static final Metric<Gauge> LEDGER_DAMAGED = SECTION.gauge("ledger.damaged")
            .labels("channel")
            .describedAs(
                    "1 if [damage was found](../operate/ledger-care.md#finding-damage) in the channel's ledger and is not"
                            + " repaired, else 0.");

    public static final Metric<Gauge> LEDGER_VERIFIED_TIMESTAMP_SECONDS = SECTION.gauge(
                    "ledger.verified_timestamp_seconds")
            .labels("channel")
            .describedAs("Unix time at which the ledger was last checked for damage.");

    public static final Metric<Gauge> LEDGER_BACKUP_DUE_TIMESTAMP_SECONDS = SECTION.gauge(
                    "ledger.backup_due_timestamp_seconds")
            .describedAs(
                    "Unix time at which the next scheduled backup is due. It stays in the past while backups fail.");

    public static final Metric<Histogram> LEDGER_BLOCK_PROCESSING_TIME = SECTION.histogram(
                    "ledger.block_processing_time")
            .labels("channel")
            .buckets(COMMIT_BUCKETS)
            .alsoInFabric()
            .describedAs("Seconds to validate a block against the state. This includes any wait for its signature"
                    + " checks.");

    public static final Metric<Histogram> LEDGER_STATEDB_COMMIT_TIME = SECTION.histogram("ledger.statedb_commit_time")
            .labels("channel")
            .buckets(COMMIT_BUCKETS)
            .alsoInFabric()
            .describedAs("Seconds to write a block with its state updates, without the sync. One batch holds the"
                    + " block, its state updates and its private data.");

    public static final Metric<Histogram> LEDGER_BLOCKSTORAGE_COMMIT_TIME = SECTION.histogram(
                    "ledger.blockstorage_commit_time")
            .labels("channel")
            .buckets(COMMIT_BUCKETS)
            .alsoInFabric()
            .describedAs("Seconds to write a block and sync it. Blocks that share a sync each count its whole time.");

    public static final Metric<Histogram> LEDGER_BLOCKSTORAGE_AND_PVTDATA_COMMIT_TIME = SECTION.histogram(
                    "ledger.blockstorage_and_pvtdata_commit_time")
            .labels("channel")
            .buckets(COMMIT_BUCKETS)
            .alsoInFabric()
            .describedAs("Seconds to write a block with its private data and sync it. It equals"
                    + " `ledger_blockstorage_commit_time`, because one batch holds both.");

    public static final Metric<Counter> LEDGER_WAL_SYNCS = SECTION.counter("ledger.wal_syncs")
            .labels("channel")
            .describedAs("Syncs of the write-ahead log; each may cover several blocks.");

    public static final Metric<Counter> LEDGER_VERDICT_DIFFERENCES = SECTION.counter("ledger.verdict_differences")
            .labels("channel")
            .describedAs("Blocks whose sender had other validation codes or another commit hash. [With"
                    + " CouchDB](queries.md#commit-hashes), sometimes only the codes count. Either peer may"
                    + " be wrong, and the log names the first such block.");

    public static final Metric<Counter> LEDGER_PEER_VERDICT_DIFFERENCES = SECTION.counter(
                    "ledger.peer_verdict_differences")
            .labels("channel", "peer")
            .describedAs(
                    "[Comparisons](../operate/monitoring.md#agreement-with-other-peers) after which this other peer had other"
                            + " validation results.");

    public static final Metric<Gauge> LEDGER_AGREED_HEIGHT = SECTION.gauge("ledger.agreed_height")
            .labels("channel", "organisation")
            .describedAs("Height at which a peer of the organisation last had the same validation results. The"
                    + " commit hashes or the codes were equal. It is 0 if no peer has agreed, or if one of the"
                    + " organisation's peers differs.");

    public static final Metric<Gauge> LEDGER_ORGANISATION_DIFFERS = SECTION.gauge("ledger.organisation_differs")
            .labels("channel", "organisation")
            .describedAs("1 while a peer of the organisation has other validation results, else 0.");

    public static final Metric<Gauge> LEDGER_FORKED = SECTION.gauge("ledger.forked")
            .labels("channel")
            .describedAs(
                    "1 while this peer [has forked](../operate/monitoring.md#agreement-with-other-peers), else 0.");

    public static final Metric<Counter> LEDGER_QUERIES = SECTION.counter("ledger.queries")
            .labels("channel", "chaincode", "access")
            .describedAs(
                    "[Rich queries](../develop/rich-queries.md) that were run. The label `access` is `index`, `key_range`,"
                            + " `full_scan` (no index fits), `sorted_scan` (the index is being built) or `none` (the"
                            + " selector contradicts itself).");

    public static final Metric<Counter> LEDGER_QUERY_DOCUMENTS_READ = SECTION.counter("ledger.query_documents_read")
            .labels("channel", "chaincode", "access")
            .describedAs("Documents that rich queries have tested against their selectors.");

    public static final Metric<Gauge> LEDGER_INDEXES_BUILDING =
            SECTION.gauge("ledger.indexes_building").labels("channel").describedAs("Indexes that are being built.");

    public static final Metric<Counter> LEDGER_APPENDED_BYTES =
            SECTION.counter("ledger.appended_bytes").labels("channel").describedAs("Bytes of blocks written.");

    public static final Metric<Counter> LEDGER_ARCHIVE_FAILURES = SECTION.counter("ledger.archive_failures")
            .labels("channel")
            .describedAs(
                    "Reads, checks and prunings that failed because of the [archive](../operate/pruning.md#the-archive).");

    private LedgerMetrics() {}
}
