package dev.grapevine.comm;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_DROPPED;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_MESSAGES_RECEIVED;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_MESSAGES_SENT;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_OVERFLOW_COUNT;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_SAVED_BYTES;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_COMM_STREAMS;

import dev.grapevine.proto.Meters;

/** The counters of this module, under Fabric's names; {@code gossip_comm_dropped}, {@code gossip_comm_saved_bytes} and {@code gossip_comm_streams} are ours. */
final class CommCounters {
    private final Meters meters;
    private final Meters.Counter sent;
    private final Meters.Counter saved;
    private final Meters.Counter received;
    private final Meters.Counter overflow;
    private final Meters.Gauge streams;
    private int open;

    CommCounters(Meters meters) {
        this.meters = meters;
        this.sent = GOSSIP_COMM_MESSAGES_SENT.in(meters);
        this.saved = GOSSIP_COMM_SAVED_BYTES.in(meters);
        this.received = GOSSIP_COMM_MESSAGES_RECEIVED.in(meters);
        this.overflow = GOSSIP_COMM_OVERFLOW_COUNT.in(meters);
        this.streams = GOSSIP_COMM_STREAMS.in(meters);
    }

    void opened() {
        streams.set(++open);
    }

    void closed() {
        streams.set(--open);
    }

    /** Counts a message, which compression has made {@code savedBytes} smaller. */
    void sent(int savedBytes) {
        sent.increment();
        if (savedBytes > 0) {
            saved.add(savedBytes);
        }
    }

    void received() {
        received.increment();
    }

    void overflow(Outgoing outgoing, String reason) {
        overflow.increment();
        dropped(outgoing, reason);
    }

    /** Counts a message that is never sent, and tells its sender if the sender waits for the outcome. */
    void dropped(Outgoing outgoing, String reason) {
        GOSSIP_COMM_DROPPED.in(meters, reason).increment();
        outgoing.dropped().accept(reason);
    }
}
