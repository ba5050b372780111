package dev.grapevine.ledger.access;

import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.RetryLaterException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A read of one moment of the ledger that may take long or wait for private data. It runs in short turns on a shared pool, and stops once its
 * future is done, as after a timeout or a cancellation.
 */
public final class MomentTask<T> {
    private static final Duration TURN = Duration.ofMillis(10);

    /** The work, which is called again for every turn. */
    interface Work<T> {
        /** Returns null if the time is up first. */
        @Nullable
        T resume(LedgerMoment moment, BooleanSupplier timeIsUp);

        /** The memory that the work holds between turns. */
        default long heldBytes() {
            return 0;
        }

        /** Releases what the work holds between turns. */
        default void close() {
            // Most work holds nothing.
        }
    }

    private final Supplier<LedgerMoment> moments;
    private final Executor readers;
    private final Work<T> work;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private final PageAccount account = new PageAccount();
    private @Nullable LedgerMoment moment;

    private MomentTask(Supplier<LedgerMoment> moments, Executor readers, Work<T> work) {
        this.moments = moments;
        this.readers = readers;
        this.work = work;
    }

    static <T> CompletableFuture<T> start(Supplier<LedgerMoment> moments, Executor readers, Work<T> work) {
        MomentTask<T> task = new MomentTask<>(moments, readers, work);
        task.schedule();
        return task.result;
    }

    /** Runs a short read, which is repeated from its start whenever it has had to wait for memory. */
    public static <T> CompletableFuture<T> read(
            Supplier<LedgerMoment> moments, Executor readers, Function<LedgerMoment, T> read) {
        return start(moments, readers, (moment, timeIsUp) -> read.apply(moment));
    }

    private void schedule() {
        try {
            readers.execute(this::turn);
        } catch (RejectedExecutionException stopping) {
            fail(stopping);
        }
    }

    private void turn() {
        if (result.isDone()) {
            release();
            return;
        }
        long end = System.nanoTime() + TURN.toNanos();
        try {
            LedgerMoment open = moment == null ? moments.get() : moment;
            moment = open;
            Optional<T> answer = open.turns()
                    .run(
                            result::isDone,
                            () -> Optional.ofNullable(work.resume(open, () -> System.nanoTime() - end > 0)));
            if (answer.isEmpty()) {
                resumeAfter(CompletableFuture.completedFuture(true));
            } else {
                release();
                result.complete(answer.get());
            }
        } catch (RetryLaterException e) {
            resumeAfter(e.ready());
        } catch (EndorsementException e) {
            fail(new ReadRefusedException(e.text()));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void resumeAfter(CompletableFuture<?> ready) {
        try {
            account.hold(work.heldBytes());
            CompletableFuture<?> unused = ready.whenComplete((done, failure) -> schedule());
        } catch (ReadRefusedException tooMuch) {
            fail(tooMuch);
        }
    }

    private void fail(RuntimeException failure) {
        release();
        result.completeExceptionally(failure);
    }

    private void release() {
        work.close();
        account.close();
        if (moment != null) {
            moment.close();
            moment = null;
        }
    }
}
