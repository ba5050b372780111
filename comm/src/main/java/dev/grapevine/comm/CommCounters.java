package dev.grapevine.comm;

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
        this.sent = meters.counter("gossip_comm_messages_sent");
        this.saved = meters.counter("gossip_comm_saved_bytes");
        this.received = meters.counter("gossip_comm_messages_received");
        this.overflow = meters.counter("gossip_comm_overflow_count");
        this.streams = meters.gauge("gossip_comm_streams");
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
        meters.counter("gossip_comm_dropped", "reason", reason).increment();
        outgoing.dropped().accept(reason);
    }
}
