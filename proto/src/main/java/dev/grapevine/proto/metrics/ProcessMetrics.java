package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;

/** The metrics of the process as a whole: its version, log, certificates and JVM. */
public final class ProcessMetrics {
    static final MetricSection SECTION = new MetricSection("Process and JVM");

    public static final Metric<Gauge> FABRIC_VERSION = SECTION.gauge("fabric_version")
            .labels("version")
            .alsoInFabric()
            .describedAs("The version of Fabric whose behaviour this peer follows. The value is always 1.");

    public static final Metric<Counter> LOGGING_ENTRIES_CHECKED = SECTION.counter("logging.entries_checked")
            .labels("level")
            .alsoInFabric()
            .describedAs("Log entries that were checked against the level of their logger. Only levels that some"
                    + " logger has enabled count.");

    public static final Metric<Counter> LOGGING_ENTRIES_WRITTEN = SECTION.counter("logging.entries_written")
            .labels("level")
            .alsoInFabric()
            .describedAs("Log entries that were written, or queued for writing.");

    public static final Metric<Counter> LOGGING_ENTRIES_DROPPED = SECTION.counter("logging.entries_dropped")
            .describedAs("Log entries that were dropped, because the reader of the log was too slow.");

    public static final Metric<Counter> NODE_BROKEN_INVARIANTS = SECTION.counter("node.broken_invariants")
            .describedAs("Internal errors caught on the event loop. Each is logged.");

    public static final Metric<Gauge> NODE_FINDING = SECTION.gauge("node.finding")
            .labels("finding", "severity", "channel")
            .describedAs(
                    "1 while the node has this [finding](findings.md), and 0 afterwards. The channel is empty for the whole node.");

    public static final Metric<Gauge> NODE_READY = SECTION.gauge("node.ready")
            .describedAs(
                    "1 while no finding makes the node [unready](../operate/probes.md#readiness), else 0. It is also 0 once the event loop has been stuck for 3 s.");

    public static final Metric<Gauge> CERTIFICATE_EXPIRATION_TIMESTAMP_SECONDS = SECTION.gauge(
                    "certificate.expiration_timestamp_seconds")
            .labels("certificate")
            .describedAs("Expiry of a certificate of this node, in Unix time. The label is `enrollment`,"
                    + " `server-tls`, `operations-tls` or, for a separate client certificate, `client-tls`.");

    public static final Metric<Gauge> MEMORY_BUDGET_USED_BYTES = SECTION.gauge("memory.budget_used_bytes")
            .labels("area")
            .describedAs("Bytes that count against the [parent budget](memory.md#the-memory-budget). The area is `heap`"
                    + " or `direct`. The `memory` metrics cover the whole process, and are updated every 5 s.");

    public static final Metric<Gauge> MEMORY_BUDGET_LIMIT_BYTES = SECTION.gauge("memory.budget_limit_bytes")
            .labels("area")
            .describedAs("Limit of the parent budget, including the reserve for commits.");

    public static final Metric<Gauge> MEMORY_ACCOUNT_USED_BYTES = SECTION.gauge("memory.account_used_bytes")
            .labels("account")
            .describedAs("Bytes that are charged to an account of the memory budget.");

    public static final Metric<Gauge> MEMORY_ACCOUNT_LIMIT_BYTES = SECTION.gauge("memory.account_limit_bytes")
            .labels("account")
            .describedAs("Limit of an account of the memory budget.");

    public static final Metric<Counter> MEMORY_ACCOUNT_REFUSALS = SECTION.counter("memory.account_refusals")
            .labels("account")
            .describedAs("Times that work was refused, delayed or evicted because an account or the parent budget was"
                    + " full. Evictions are normal for `caches`, `cached_blocks` and `signature_tables`.");

    public static final Metric<Gauge> THREAD_POOL_QUEUE_LENGTH = SECTION.gauge("thread_pool.queue_length")
            .labels("pool")
            .describedAs("Tasks that wait for a thread, in all pools of the process with this thread name. It is"
                    + " updated every 5 s.");

    public static final Metric<Counter> THREAD_POOL_REJECTIONS = SECTION.counter("thread_pool.rejections")
            .labels("pool")
            .describedAs("Tasks that were rejected because a pool's queue was full. Only `ledger-reader` and"
                    + " `grapevine-token` reject tasks; the callers of the other pools have their own limits.");

    public static final Metric<Gauge> JVM_MEMORY_USED_BYTES =
            SECTION.gauge("jvm.memory_used_bytes").labels("area").describedAs("Memory in use, by area.");

    public static final Metric<Gauge> JVM_MEMORY_MAX_BYTES = SECTION.gauge("jvm.memory_max_bytes")
            .labels("area")
            .describedAs("Maximum memory by area; -1 if unlimited.");

    public static final Metric<Gauge> JVM_BUFFER_POOL_USED_BYTES =
            SECTION.gauge("jvm.buffer_pool_used_bytes").labels("pool").describedAs("Off-heap buffer memory, by pool.");

    public static final Metric<Gauge> JVM_THREADS_CURRENT =
            SECTION.gauge("jvm.threads_current").describedAs("Live threads.");

    public static final Metric<Gauge> JVM_GC_COLLECTIONS =
            SECTION.gauge("jvm.gc_collections").labels("gc").describedAs("Garbage collections so far, by collector.");

    public static final Metric<Gauge> JVM_GC_SECONDS = SECTION.gauge("jvm.gc_seconds")
            .labels("gc")
            .describedAs("Seconds spent in garbage collection, by collector.");

    public static final Metric<Counter> PROCESS_CPU_SECONDS_TOTAL = SECTION.counter("process.cpu_seconds_total")
            .alsoInFabric()
            .describedAs("CPU time of this process in seconds.");

    public static final Metric<Gauge> PROCESS_RESIDENT_MEMORY_BYTES = SECTION.gauge("process.resident_memory_bytes")
            .alsoInFabric()
            .describedAs("Resident memory of this process in bytes. Only Linux reports it.");

    public static final Metric<Gauge> PROCESS_VIRTUAL_MEMORY_BYTES = SECTION.gauge("process.virtual_memory_bytes")
            .alsoInFabric()
            .describedAs("Virtual memory of this process in bytes. Only Linux reports it.");

    public static final Metric<Gauge> PROCESS_VIRTUAL_MEMORY_MAX_BYTES = SECTION.gauge(
                    "process.virtual_memory_max_bytes")
            .alsoInFabric()
            .describedAs("Limit of virtual memory in bytes. Only Linux reports it.");

    public static final Metric<Gauge> PROCESS_OPEN_FDS =
            SECTION.gauge("process.open_fds").alsoInFabric().describedAs("Open file descriptors.");

    public static final Metric<Gauge> PROCESS_MAX_FDS =
            SECTION.gauge("process.max_fds").alsoInFabric().describedAs("Limit of open file descriptors.");

    public static final Metric<Gauge> PROCESS_START_TIME_SECONDS = SECTION.gauge("process.start_time_seconds")
            .alsoInFabric()
            .describedAs("Start of this process in Unix time.");

    private ProcessMetrics() {}
}
