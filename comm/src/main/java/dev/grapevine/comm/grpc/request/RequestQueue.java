package dev.grapevine.comm.grpc.request;

import dev.grapevine.proto.memory.Quota;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Lets large requests wait at their clients, by HTTP/2's flow control, until the heap has room for them. The queue only delays: it refuses
 * nothing, and the limits on the bytes that do arrive still apply. This class is thread-safe.
 */
public final class RequestQueue {
    /** A client may send so many bytes of a call without a turn. With less, a call that began with HTTP/2's default window could stall. */
    public static final int FIRST_WINDOW = 32 << 10;

    /** A turn lapses after so many checks without a byte, and a request that has waited for as many may pass the others. */
    static final int STALLED_CHECKS = 8;

    /** After so many checks, a request passes even without room. That is less than its client's time for sending it. */
    static final int WAITING_CHECKS = 80;

    private static final long CHECK_MILLIS = 250;
    private static final int SMALL = 1 << 20;

    /** These calls wait for other peers. If they could fill the account, two busy gateways would wait for each other. */
    private static final Set<String> FORWARDING = Set.of("/gateway.Gateway/Endorse", "/gateway.Gateway/Evaluate");

    private final long limit;
    private final Quota served;
    private final Executor timer;
    private final Set<Turn> waiting = new LinkedHashSet<>();
    private final Set<Turn> arriving = new LinkedHashSet<>();
    private long arrivingBytes;

    /** The same with a cap for each request, so that one long upload does not delay the small ones. */
    private long cappedBytes;

    private boolean isCheckScheduled;

    /**
     * @param limit the bytes of all incomplete requests
     * @param served the account that a request moves to when it is complete
     */
    public RequestQueue(long limit, Quota served) {
        this(limit, served, CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
    }

    RequestQueue(long limit, Quota served, Executor timer) {
        this.limit = limit;
        this.served = served;
        this.timer = timer;
    }

    /** One request, from its first bytes until it is served. */
    final class Turn {
        private final String host;
        private final long size;
        private final long servedLimit;
        private final Runnable begin;
        private volatile long received;
        private long receivedAtCheck;
        private int idleChecks;
        private boolean hasPassed;

        private Turn(String host, String path, long size, Runnable begin) {
            this.host = host;
            this.size = size;
            this.servedLimit = FORWARDING.contains(path) ? served.limit() / 2 : served.limit() / 8 * 7;
            this.begin = begin;
        }

        /** Notes how many bytes have arrived in all. */
        void received(long bytes) {
            received = bytes;
        }

        /** Call this when the request is served, and again when its call has ended, which frees the other account. */
        void end() {
            update(() -> remove(this));
        }
    }

    /** @param begin runs once, when the request may be sent. It must not block */
    Turn enter(String host, String path, long size, Runnable begin) {
        Turn turn = new Turn(host, path, size, begin);
        update(() -> waiting.add(turn));
        return turn;
    }

    private void remove(Turn turn) {
        waiting.remove(turn);
        if (arriving.remove(turn)) {
            arrivingBytes -= turn.size;
            cappedBytes -= Math.min(turn.size, limit / 4);
        }
    }

    private void update(Runnable change) {
        List<Runnable> admitted = new ArrayList<>();
        synchronized (this) {
            change.run();
            for (var turns = waiting.iterator(); turns.hasNext(); ) {
                Turn turn = turns.next();
                if (turn.hasPassed || fits(turn, turn.servedLimit)) {
                    turns.remove();
                    arriving.add(turn);
                    arrivingBytes += turn.size;
                    cappedBytes += Math.min(turn.size, limit / 4);
                    turn.idleChecks = 0;
                    admitted.add(turn.begin);
                }
            }
            if (!isCheckScheduled && !waiting.isEmpty()) {
                isCheckScheduled = true;
                timer.execute(this::check);
            }
        }
        admitted.forEach(Runnable::run);
    }

    private boolean canBeServed(Turn turn, long servedLimit) {
        long used = served.used();
        return used == 0 || (used + turn.size <= servedLimit && served.fitsParent(turn.size));
    }

    private boolean fits(Turn turn, long servedLimit) {
        // The rest of a burst may be about to begin, so most of the limit is kept for its first windows until the next
        // check.
        long firstWindows = (long) waiting.size() * (FIRST_WINDOW + ArrivingCall.COST);
        long room = Math.max(limit / 3, turn.idleChecks == 0 ? 0 : limit / 4 * 3 - firstWindows);
        long before = turn.size <= SMALL ? cappedBytes : arrivingBytes;
        return canBeServed(turn, servedLimit)
                && (arriving.isEmpty() || before + turn.size <= Math.min(room, servedLimit - served.used()));
    }

    /** One request in each check may exceed the rules, so that neither smaller requests nor other hosts can starve it. */
    private boolean mayPass(Turn turn) {
        if (turn.idleChecks < STALLED_CHECKS) {
            return false;
        }
        long servedLimit = Math.max(turn.servedLimit, served.limit() / 4 * 3);
        return turn.idleChecks >= WAITING_CHECKS
                || fits(turn, servedLimit)
                || (canBeServed(turn, servedLimit)
                        && arriving.stream().noneMatch(other -> other.hasPassed || other.host.equals(turn.host)));
    }

    private void check() {
        update(() -> {
            isCheckScheduled = false;
            waiting.forEach(turn -> turn.idleChecks++);
            for (Turn turn : List.copyOf(arriving)) {
                long received = turn.received;
                turn.idleChecks = received > turn.receivedAtCheck ? 0 : turn.idleChecks + 1;
                turn.receivedAtCheck = received;
                if (turn.idleChecks >= STALLED_CHECKS && received < turn.size) {
                    remove(turn);
                }
            }
            waiting.stream().filter(this::mayPass).findFirst().ifPresent(turn -> turn.hasPassed = true);
        });
    }
}
