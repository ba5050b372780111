package dev.grapevine.interop.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Submits one transaction after the other, in a thread of its own, and repeats one that was refused for now, as an application does. */
public final class Submissions implements AutoCloseable {
    /** The codes of errors that another attempt may get over. */
    private static final Set<String> PASSING =
            Set.of("UNAVAILABLE", "ABORTED", "DEADLINE_EXCEEDED", "FAILED_PRECONDITION");

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(200);

    private final AtomicBoolean wanted = new AtomicBoolean(true);
    private final AtomicInteger committed = new AtomicInteger();
    private final List<String> refusals = new ArrayList<>();
    private final CompletableFuture<Duration> slowest;

    private Submissions(Application application, String chaincode) {
        slowest = CompletableFuture.supplyAsync(
                () -> run(application, chaincode), task -> new Thread(task, "submissions").start());
    }

    /** Starts them: the transaction number {@code n} sets the key {@code key-n}. */
    public static Submissions start(Application application, String chaincode) {
        return new Submissions(application, chaincode);
    }

    private Duration run(Application application, String chaincode) {
        long slowest = 0;
        while (wanted.get()) {
            long begun = System.nanoTime();
            String number = Integer.toString(committed.get());
            while (!submit(application, chaincode, number)) {
                LockSupport.parkNanos(BETWEEN_ATTEMPTS.toNanos());
            }
            committed.incrementAndGet();
            slowest = Math.max(slowest, System.nanoTime() - begun);
        }
        return Duration.ofNanos(slowest);
    }

    private boolean submit(Application application, String chaincode, String number) {
        try {
            application.submit(chaincode, "put", "key-" + number, number);
            return true;
        } catch (Refusal refused) {
            if (!PASSING.contains(refused.code()) || !wanted.get()) {
                throw refused;
            }
            refusals.add(refused.getMessage());
            return false;
        }
    }

    /** Transactions that are committed as valid. */
    public int committed() {
        if (slowest.isCompletedExceptionally()) {
            slowest.join();
        }
        return committed.get();
    }

    /** Ends them; how long the slowest took with all its attempts. */
    public Duration stop() {
        wanted.set(false);
        return slowest.join();
    }

    /** The submissions that were repeated, after {@link #stop}. */
    public List<String> refusals() {
        return refusals;
    }

    @Override
    public void close() {
        wanted.set(false);
    }
}
