package dev.grapevine.laboratory.bench.rig;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The packets that travel along one direction of a line. Times are in nanoseconds and never decrease. It is not thread-safe. */
final class LineQueue {
    /** A router's queue holds one round trip of packets, and on a short line this much. */
    private static final Duration SHORTEST_QUEUE = Duration.ofMillis(20);

    private record Packet(ByteBuffer bytes, long arrival) {}

    private final Line line;
    private final RandomGenerator random;
    private final Queue<Packet> packets = new ArrayDeque<>();

    /** The time at which the line will have sent all packets that it has accepted. */
    private long idleAt = Long.MIN_VALUE;

    LineQueue(Line line, RandomGenerator random) {
        this.line = line;
        this.random = random;
    }

    /** Sends a packet, unless it is lost or the queue is full. */
    void offer(ByteBuffer packet, long now) {
        long roundTrip = line.roundTrip().toNanos();
        long start = Math.max(now, idleAt);
        if (start - now > Math.max(roundTrip, SHORTEST_QUEUE.toNanos())
                || random.nextDouble(100) < line.lossPercent()) {
            return;
        }
        idleAt = start + Math.round(packet.remaining() * 8e3 / line.mbitPerSecond());
        packets.add(new Packet(packet, idleAt + roundTrip / 2));
    }

    /** Removes the next packet if it has reached the other end. */
    @Nullable
    ByteBuffer poll(long now) {
        Packet first = packets.peek();
        return first == null || first.arrival > now ? null : packets.remove().bytes;
    }

    boolean isEmpty() {
        return packets.isEmpty();
    }
}
