package dev.grapevine.state.deliver;

import static dev.grapevine.proto.metrics.BlockMetrics.DELIVER_CLIENT_BLOCKS_RECEIVED;
import static dev.grapevine.proto.metrics.BlockMetrics.DELIVER_CLIENT_CONNECTED;
import static dev.grapevine.proto.metrics.BlockMetrics.DELIVER_CLIENT_FAILURES;
import static dev.grapevine.proto.metrics.BlockMetrics.DELIVER_CLIENT_ORDERERS_AHEAD;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;

/** A deliver client's numbers. Fabric's client has none; the names follow its style. */
final class DeliverMetrics {
    private final ChannelId channel;
    private final Meters meters;
    private final Meters.Counter blocks;
    private final Meters.Gauge connected;
    private final Meters.Gauge behind;

    DeliverMetrics(ChannelId channel, Meters meters) {
        this.channel = channel;
        this.meters = meters;
        this.blocks = DELIVER_CLIENT_BLOCKS_RECEIVED.in(meters, channel.name());
        this.connected = DELIVER_CLIENT_CONNECTED.in(meters, channel.name());
        this.behind = DELIVER_CLIENT_ORDERERS_AHEAD.in(meters, channel.name());
    }

    void passed() {
        blocks.increment();
    }

    void streaming(boolean now) {
        connected.set(now ? 1 : 0);
    }

    /** So many blocks are known to exist that the stream has not brought. */
    void behind(long blocks) {
        behind.set((double) blocks);
    }

    void failed(String reason) {
        DELIVER_CLIENT_FAILURES.in(meters, channel.name(), reason).increment();
    }
}
