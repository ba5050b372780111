package dev.grapevine.crypto.pkcs11;

import dev.grapevine.base.time.Pool;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Makes the calls to one token on threads of their own. Urgent calls have their own lane, so that gossip never waits behind endorsements.
 *
 * <p>A native call cannot be interrupted. After a timeout its thread is abandoned. If no other call has returned meanwhile, the token counts as
 * hanging until one does. Calls then fail at once, except for a trial now and then, so that abandoned threads do not pile up. Safe from any thread.
 */
final class TokenThreads implements Pool.Backlog {
    static final int URGENT_CALLS = 4;
    static final int OTHER_CALLS = 16;
    static final int MAX_WAITING = 10_000;
    /** The pause between trials grows by one timeout for so many abandoned threads. */
    private static final int ABANDONED_PER_PAUSE = 20;

    private final Executor threads = Pool.TOKEN.threadPerTask(Pool.TOKEN.threads());
    private final Lane urgentLane = new Lane();
    private final Lane otherLane = new Lane();
    private final Runnable afterTimeout;

    private int sessions = URGENT_CALLS + OTHER_CALLS;
    private int abandoned;
    private long returns;
    private boolean hanging;
    private long nextTrial;

    private record Call<T>(Supplier<T> work, Duration timeout, CompletableFuture<T> result) {}

    private static final class Lane {
        private final Queue<Call<?>> waiting = new ArrayDeque<>();
        private int running;
    }

    /** @param afterTimeout run on one of these threads after each timeout */
    TokenThreads(Runnable afterTimeout) {
        this.afterTimeout = afterTimeout;
        Pool.TOKEN.watch(this);
    }

    @Override
    public synchronized int waitingTasks() {
        return urgentLane.waiting.size() + otherLane.waiting.size();
    }

    /** @param timeout counts from the start of the work */
    synchronized <T> CompletableFuture<T> call(boolean urgent, Duration timeout, Supplier<T> work) {
        Lane lane = urgent ? urgentLane : otherLane;
        if (hanging && System.nanoTime() - nextTrial < 0) {
            return CompletableFuture.failedFuture(silence(timeout));
        }
        if (lane.waiting.size() >= MAX_WAITING) {
            Pool.TOKEN.countRejection();
            return CompletableFuture.failedFuture(
                    new RejectedExecutionException(MAX_WAITING + " signatures are waiting for the PKCS#11 token"));
        }
        postponeTrial(timeout);
        Call<T> call = new Call<>(work, timeout, new CompletableFuture<>());
        lane.waiting.add(call);
        startWaiting();
        return call.result();
    }

    private void postponeTrial(Duration timeout) {
        nextTrial = System.nanoTime() + timeout.toNanos() * (1 + abandoned / ABANDONED_PER_PAUSE);
    }

    /** Each call needs a session of its own, so no more calls may run than the token has sessions. */
    synchronized void limitTo(int allowed) {
        sessions = Math.min(allowed, URGENT_CALLS + OTHER_CALLS);
    }

    /** The lanes keep their proportion, and share the session of a token that has only one. */
    private synchronized void startWaiting() {
        int others = sessions * OTHER_CALLS / (URGENT_CALLS + OTHER_CALLS);
        startNext(urgentLane, sessions - others);
        startNext(otherLane, Math.max(1, others));
    }

    private void startNext(Lane lane, int most) {
        if (lane.running < most && urgentLane.running + otherLane.running < sessions && !lane.waiting.isEmpty()) {
            lane.running++;
            Call<?> call = lane.waiting.remove();
            long returnsBefore = returns;
            threads.execute(() -> run(lane, call, returnsBefore));
        }
    }

    private <T> void run(Lane lane, Call<T> call, long returnsBefore) {
        CompletableFuture<Boolean> returned = new CompletableFuture<>();
        CompletableFuture<?> unused = returned.completeOnTimeout(
                        false, call.timeout().toNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(inTime -> {
                    if (!inTime) {
                        // The thread of the timeout is shared by the whole JVM, so the callers' code must not run on
                        // it.
                        threads.execute(() -> giveUp(lane, call, returnsBefore));
                    }
                });
        Runnable complete;
        try {
            T value = call.work().get();
            complete = () -> call.result().complete(value);
        } catch (RuntimeException | Error e) {
            complete = () -> call.result().completeExceptionally(e);
        }
        boolean inTime = returned.complete(true);
        finish(lane, inTime);
        if (inTime) {
            complete.run();
        }
    }

    private synchronized void finish(Lane lane, boolean inTime) {
        hanging = false;
        returns++;
        if (inTime) {
            lane.running--;
            startWaiting();
        } else {
            abandoned--;
        }
    }

    private void giveUp(Lane lane, Call<?> late, long returnsBefore) {
        List<Call<?>> failed = new ArrayList<>(List.of(late));
        synchronized (this) {
            abandoned++;
            lane.running--;
            threads.execute(afterTimeout);
            if (returns == returnsBefore) {
                hanging = true;
                failed.addAll(lane.waiting);
                lane.waiting.clear();
            }
            startWaiting();
        }
        failed.forEach(call -> call.result().completeExceptionally(silence(late.timeout())));
    }

    private static TokenException silence(Duration timeout) {
        return new TokenException("the PKCS#11 token did not respond within " + timeout.toMillis() + " ms");
    }
}
