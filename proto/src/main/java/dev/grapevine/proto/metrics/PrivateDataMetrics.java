package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;
import dev.grapevine.proto.Meters.Histogram;

/** The metrics of the dissemination and storage of private data. */
public final class PrivateDataMetrics {
    static final MetricSection SECTION = new MetricSection("Private data");

    public static final Metric<Gauge> PRIVDATA_TRANSIENT_BYTES = SECTION.gauge("privdata.transient_bytes")
            .labels("channel")
            .describedAs("Size of the transient store in bytes.");

    public static final Metric<Counter> PRIVDATA_REFUSED = SECTION.counter("privdata.refused")
            .labels("channel", "reason")
            .describedAs("Private data that was received and refused, by reason.");

    public static final Metric<Gauge> PRIVDATA_MISSING = SECTION.gauge("privdata.missing")
            .labels("channel", "chaincode", "collection")
            .describedAs(
                    "[Missing private write sets](../operate/ledger-care.md#missing-private-data) that this peer is"
                            + " eligible for, unless their loss was accepted.");

    public static final Metric<Gauge> PRIVDATA_MISSING_OLDEST_SECONDS = SECTION.gauge("privdata.missing_oldest_seconds")
            .labels("channel")
            .describedAs("Age of the oldest missing private write set in seconds. It grows in steps of a minute.");

    public static final Metric<Counter> PRIVDATA_LATE = SECTION.counter("privdata.late")
            .labels("channel")
            .describedAs("Private write sets that arrived after their block was committed.");

    public static final Metric<Counter> PRIVDATA_ERASURES = SECTION.counter("privdata.erasures")
            .labels("channel")
            .describedAs("Completed erasures of purged or expired private data from the ledger's files.");

    public static final Metric<Gauge> PRIVDATA_PURGED_HEIGHT = SECTION.gauge("privdata.purged_height")
            .labels("channel")
            .describedAs("The last block that has purged a private key, plus one; 0 if there is none.");

    public static final Metric<Gauge> PRIVDATA_ERASED_HEIGHT = SECTION.gauge("privdata.erased_height")
            .labels("channel")
            .describedAs(
                    "The height below which all purged data is erased. It equals `privdata_purged_height` once the erasure is complete.");

    public static final Metric<Counter> PRIVDATA_REQUESTS_SENT = SECTION.counter("privdata.requests_sent")
            .labels("channel")
            .describedAs("Requests for private data sent to other peers.");

    public static final Metric<Histogram> GOSSIP_PRIVDATA_COMMIT_BLOCK_DURATION = SECTION.histogram(
                    "gossip.privdata.commit_block_duration")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Seconds to check a block against the state, and to write and sync it with its private data.");

    public static final Metric<Histogram> GOSSIP_PRIVDATA_PULL_DURATION = SECTION.histogram(
                    "gossip.privdata.pull_duration")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Seconds from a private data pull request until its data was stored.");

    public static final Metric<Histogram> GOSSIP_PRIVDATA_SEND_DURATION = SECTION.histogram(
                    "gossip.privdata.send_duration")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Seconds until the receivers of a private data push had responded.");

    public static final Metric<Histogram> GOSSIP_PRIVDATA_RETRIEVE_DURATION = SECTION.histogram(
                    "gossip.privdata.retrieve_duration")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Seconds to look up private data that a peer asks for.");

    private PrivateDataMetrics() {}
}
