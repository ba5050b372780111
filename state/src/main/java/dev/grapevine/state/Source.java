package dev.grapevine.state;

import dev.grapevine.base.time.DelayEstimate;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A peer that blocks are fetched from, with its open requests, its score and its speed. */
final class Source {
    /** A request is for about what the source brings in this time, so that no range is stuck with it for long. */
    private static final double SLICE_NANOS = Duration.ofMillis(125).toNanos();

    /** Which part of the longest range is asked of a source that has brought nothing yet. */
    private static final int FIRST_PART = 4;

    private static final int MAX_CAUTION = 4;
    private static final long CROWDED_MEMORY = Duration.ofSeconds(20).toNanos();

    private final PkiId peer;
    private final PeerScore score = new PeerScore();
    private final ThroughputEstimate throughput = new ThroughputEstimate();
    private final DelayEstimate responseTime = new DelayEstimate();
    private int requests;
    private int overdue;
    private long bytesAsked;
    private int caution;
    private double provenBytesPerNano;
    private @Nullable Long crowdedAt;

    Source(PkiId peer) {
        this.peer = peer;
    }

    PkiId peer() {
        return peer;
    }

    PeerScore score() {
        return score;
    }

    /** Nanoseconds within which an answer of this size should come, after all it owes; {@code otherwise} if not known. */
    long expectedTime(long bytes, long otherwise, long now) {
        if (!responseTime.isKnown() || !throughput.isKnown(now)) {
            return otherwise;
        }
        return Math.max(responseTime.late().toNanos(), 2 * (long) completion(bytes, throughput.bytesPerNano()));
    }

    /** Requests it has yet to answer. */
    int requests() {
        return requests;
    }

    /** The number of open requests that are overdue. */
    int overdue() {
        return overdue;
    }

    /** A request for about {@code bytes} is on its way. */
    void asked(long bytes) {
        requests++;
        bytesAsked += bytes;
    }

    /** The answer to a fetch of this source has come. */
    void answered(Fetch fetch, int blocks, long bytes, long now) {
        close(fetch);
        responseTime.observe(now - fetch.sentAt());
        if (blocks > 0) {
            throughput.answered(bytes, fetch.sentAt(), now);
            provenBytesPerNano = bytes / (double) Math.max(1, now - fetch.sentAt());
            caution = 0;
        }
    }

    /** An answer has not come when it should have. */
    void late(Fetch fetch, long now) {
        overdue++;
        throughput.overdue(fetch.bytes(), fetch.sentAt(), now);
    }

    /** An answer is given up. It may have been too large: the next ones are asked to be smaller. */
    void missed(Fetch fetch, long now) {
        close(fetch);
        score.silent(now);
        caution = Math.min(MAX_CAUTION, caution + 1);
    }

    /** A request was lost on its way: later ones were answered. */
    void lost(Fetch fetch) {
        close(fetch);
    }

    private void close(Fetch fetch) {
        requests--;
        bytesAsked -= fetch.bytes();
        if (fetch.isOverdue()) {
            overdue--;
        }
    }

    /** This source and another one are slow at the same time. */
    void crowded(long now) {
        crowdedAt = now;
    }

    /** Whether this source seems to share a bottleneck with others, which is then our own link. */
    boolean isCrowded(long now) {
        return crowdedAt != null && now - crowdedAt < CROWDED_MEMORY;
    }

    /** Whether the peer's speed is known. */
    boolean isMeasured(long now) {
        return throughput.isKnown(now);
    }

    /** Bytes in a nanosecond, or {@code otherwise} while that is not known. */
    double bytesPerNano(long now, double otherwise) {
        return throughput.isKnown(now) ? throughput.bytesPerNano() : otherwise;
    }

    /** Nanoseconds until the peer would have brought this many bytes on top of its open requests. */
    double completion(long bytes, double bytesPerNano) {
        return (bytesAsked + bytes) / bytesPerNano;
    }

    /** As {@link #completion}, at the speed of its last response from request to arrival. Responses that arrive in a burst cannot inflate that speed. */
    double provenCompletion(long bytes) {
        return completion(bytes, provenBytesPerNano);
    }

    /** The number of blocks to ask for in one request, at most {@code longest}. */
    int length(int longest, long meanBytes, long now) {
        double slice = throughput.isKnown(now)
                ? throughput.bytesPerNano() * SLICE_NANOS / meanBytes
                : (double) longest / FIRST_PART;
        return Math.max(1, (int) Math.min(longest, slice) >> caution);
    }

    /**
     * How fast a source brings blocks, from the answers seen so far. What was measured long ago is forgotten, so that a source which
     * was slow once gets another chance.
     */
    private static final class ThroughputEstimate {
        private static final long MEMORY = Duration.ofSeconds(5).toNanos();

        private double bytesPerNano;
        private long lastAnswer;
        private boolean measured;

        /**
         * An answer has come. It kept the source busy since it was asked for or, if that was later, since the answer before.
         *
         * @param sentAt when it was asked for, monotonic nanoseconds like {@code now}
         */
        void answered(long bytes, long sentAt, long now) {
            long since = measured && lastAnswer - sentAt > 0 ? lastAnswer : sentAt;
            double sample = bytes / (double) Math.max(1, now - since);
            bytesPerNano = isKnown(now) ? bytesPerNano + (sample - bytesPerNano) / 4 : sample;
            lastAnswer = now;
            measured = true;
        }

        /** An answer of about this size is overdue: the source is at most as fast as that. */
        void overdue(long bytes, long sentAt, long now) {
            double most = bytes / (double) Math.max(1, now - sentAt);
            bytesPerNano = isKnown(now) ? Math.min(bytesPerNano, most) : most;
            lastAnswer = now;
            measured = true;
        }

        /** Whether there is a measurement that still counts. */
        boolean isKnown(long now) {
            return measured && now - lastAnswer < MEMORY;
        }

        /** Bytes in a nanosecond; meaningless unless {@link #isKnown}. */
        double bytesPerNano() {
            return bytesPerNano;
        }
    }
}
