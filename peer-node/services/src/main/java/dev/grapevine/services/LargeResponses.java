package dev.grapevine.services;

import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.proto.memory.Quota;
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

    private static final LargeResponses OF_PROCESS =
            new LargeResponses(Account.LARGE_RESPONSES.quota(), System::nanoTime);

    private final Quota quota;
    private final LongSupplier clock;
    private final List<Turn> turns = new ArrayList<>();

    /** Creates a budget with a clock in nanoseconds. */
    public LargeResponses(Quota quota, LongSupplier clock) {
        this.quota = quota;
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
        return quota.limit();
    }

    /**
     * Charges a response before it is sent; empty if the budget has no room now.
     *
     * @param longest after this time the charge ends by itself, so that a client that does not read stalls nobody. The server's limit for unread
     *     responses then ends that client's call
     */
    public synchronized Optional<Turn> begin(long bytes, Duration longest) {
        long now = clock.getAsLong();
        turns.stream().filter(turn -> now - turn.end >= 0).toList().forEach(Turn::end);
        Charge charge = quota.open();
        if (!charge.tryAdd(bytes)) {
            return Optional.empty();
        }
        Turn turn = new Turn(charge, now + longest.toNanos());
        turns.add(turn);
        return Optional.of(turn);
    }

    /** The charge of one response. */
    public final class Turn {
        private final Charge charge;
        private final long end;

        private Turn(Charge charge, long end) {
            this.charge = charge;
            this.end = end;
        }

        /** Notes that the response has been sent. */
        public void end() {
            synchronized (LargeResponses.this) {
                turns.remove(this);
                charge.close();
            }
        }
    }
}
