package dev.grapevine.services;

import dev.grapevine.proto.large.HeapNeed;
import dev.grapevine.proto.large.LargeArrays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The budget for large blocks on their way to clients. gRPC copies a whole response to memory outside the heap, once for each client, so the
 * clients of a large block take turns. It is safe to use from any thread.
 */
public final class LargeResponses {
    /** The size from which a response is charged. A hundred listeners of an ordinary block of a few megabytes would exhaust a small peer. */
    public static final int CHARGED = 256 << 10;

    private static final LargeResponses OF_PROCESS = new LargeResponses(HeapNeed.largestBlock(), System::nanoTime);

    private final long limit;
    private final LongSupplier clock;
    private final List<Turn> turns = new ArrayList<>();

    /** Creates a budget of so many bytes, with a clock in nanoseconds. */
    public LargeResponses(long limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
    }

    public static LargeResponses ofProcess() {
        return OF_PROCESS;
    }

    /** How long a response of this size should stay charged. It is short for an ordinary block, which slow clients must not hold up. */
    public static Duration longestTurn(int bytes) {
        return Duration.ofSeconds(bytes < LargeArrays.LARGE ? 2 : 10);
    }

    /** The bytes of all responses together. One response may be larger if it is alone. */
    public long limit() {
        return limit;
    }

    /**
     * Charges a response before it is sent; empty if the budget has no room now.
     *
     * @param longest after this time the charge ends by itself, so that a client that does not read stalls nobody. The server's limit for unread
     *     responses then ends that client's call
     */
    public synchronized Optional<Turn> begin(long bytes, Duration longest) {
        long now = clock.getAsLong();
        turns.removeIf(turn -> now - turn.end >= 0);
        if (!turns.isEmpty() && turns.stream().mapToLong(turn -> turn.bytes).sum() + bytes > limit) {
            return Optional.empty();
        }
        Turn turn = new Turn(bytes, now + longest.toNanos());
        turns.add(turn);
        return Optional.of(turn);
    }

    /** The charge of one response. */
    public final class Turn {
        private final long bytes;
        private final long end;

        private Turn(long bytes, long end) {
            this.bytes = bytes;
            this.end = end;
        }

        /** Notes that the response has been sent. */
        public void end() {
            synchronized (LargeResponses.this) {
                turns.remove(this);
            }
        }
    }
}
