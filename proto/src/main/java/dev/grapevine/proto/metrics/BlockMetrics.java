package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;
import dev.grapevine.proto.Meters.Histogram;

/** The metrics of the path of blocks from orderers and other peers to the ledger. */
public final class BlockMetrics {
    static final MetricSection SECTION = new MetricSection("Block dissemination");

    public static final Metric<Gauge> GOSSIP_STATE_HEIGHT = SECTION.gauge("gossip.state.height")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Ledger height of the channel after the last commit.");

    public static final Metric<Histogram> GOSSIP_STATE_COMMIT_DURATION = SECTION.histogram(
                    "gossip.state.commit_duration")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Seconds from handing a block to the ledger until it was durable.");

    public static final Metric<Gauge> GOSSIP_PAYLOAD_BUFFER_SIZE = SECTION.gauge("gossip.payload_buffer.size")
            .labels("channel")
            .alsoInFabric()
            .describedAs("Blocks waiting for a predecessor or for the ledger.");

    public static final Metric<Counter> GOSSIP_BLOCKS_RECEIVED = SECTION.counter("gossip.blocks_received")
            .labels("way")
            .describedAs("New verified blocks, received by `push` or `pull`.");

    public static final Metric<Counter> GOSSIP_MISSED_BLOCKS_SENT = SECTION.counter("gossip.missed_blocks_sent")
            .describedAs("Blocks sent to a Go peer of this organisation that had missed them.");

    public static final Metric<Counter> GOSSIP_STATE_REQUESTS_SENT =
            SECTION.counter("gossip.state.requests_sent").labels("channel").describedAs("Requests for missing blocks.");

    public static final Metric<Gauge> GOSSIP_STATE_CATCH_UP_BLOCKS_LEFT = SECTION.gauge(
                    "gossip.state.catch_up_blocks_left")
            .labels("channel")
            .describedAs("Remaining blocks while this peer is over 100 behind, otherwise 0.");

    public static final Metric<Gauge> GOSSIP_STATE_CATCH_UP_BYTES_PER_SECOND = SECTION.gauge(
                    "gossip.state.catch_up_bytes_per_second")
            .labels("channel")
            .describedAs("Block bytes committed in the last second of catching up.");

    public static final Metric<Gauge> GOSSIP_STATE_CATCH_UP_SECONDS_LEFT = SECTION.gauge(
                    "gossip.state.catch_up_seconds_left")
            .labels("channel")
            .describedAs("Estimated time to catch up, or 0 if unknown.");

    public static final Metric<Counter> GOSSIP_STATE_BLOCKS_REFUSED = SECTION.counter("gossip.state.blocks_refused")
            .labels("channel", "reason")
            .describedAs("Verified blocks that the buffer refused, for a reason such as `old` or `too_far_ahead`."
                    + " Unverified blocks count in `gossip_dropped` as `block-too-far-ahead`.");

    public static final Metric<Counter> DELIVER_CLIENT_BLOCKS_RECEIVED = SECTION.counter(
                    "deliver.client_blocks_received")
            .labels("channel")
            .describedAs("Verified blocks from the ordering service.");

    public static final Metric<Gauge> DELIVER_CLIENT_CONNECTED = SECTION.gauge("deliver.client_connected")
            .labels("channel")
            .describedAs("1 while a Deliver stream to an orderer is open or opening.");

    public static final Metric<Gauge> DELIVER_CLIENT_ORDERERS_AHEAD = SECTION.gauge("deliver.client_orderers_ahead")
            .labels("channel")
            .describedAs("Blocks that provably exist but that the current orderer has not delivered.");

    public static final Metric<Counter> DELIVER_CLIENT_FAILURES = SECTION.counter("deliver.client_failures")
            .labels("channel", "reason")
            .describedAs("Deliver streams that ended.");

    private BlockMetrics() {}
}
