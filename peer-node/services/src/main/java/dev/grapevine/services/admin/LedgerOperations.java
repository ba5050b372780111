package dev.grapevine.services.admin;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the long operations on a peer's ledgers, one at a time. An operation ends at its next progress report when its
 * future is cancelled or the peer stops.
 */
public final class LedgerOperations implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LedgerOperations.class);
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(500);
    private static final int STOP_SECONDS = 10;
    private static final String STOPPING = "the peer is stopping";

    private final Work work;
    private final Executor control;
    private final Semaphore turn = new Semaphore(1);
    private volatile String running = "";
    private volatile boolean stopping;

    /** Carries out operations. It may block, and the message of its exception goes to the administrator. */
    @FunctionalInterface
    public interface Work {
        /**
         * Runs one operation and returns its result.
         *
         * @throws IllegalArgumentException if the request is wrong
         * @throws OperationRefusedException if the operation is impossible at present
         */
        OperationReport run(LedgerOperation wanted, Progress progress) throws IOException;
    }

    /** @param control gives each operation a thread that may wait */
    public LedgerOperations(Work work, Executor control) {
        this.work = work;
        this.control = control;
    }

    /** Starts an operation without a listener for its progress. The result is empty while another one is running. */
    public Optional<CompletableFuture<OperationReport>> startIfIdle(LedgerOperation wanted) {
        return turn.availablePermits() == 0 ? Optional.empty() : Optional.of(run(wanted, Progress.NONE));
    }

    /** Starts an operation, unless another one is running. */
    CompletableFuture<OperationReport> run(LedgerOperation wanted, Progress listener) {
        if (!turn.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    stopping
                            ? new CancellationException(STOPPING)
                            : new OperationRefusedException(
                                    "another operation is running on this peer: " + running + "; try again later"));
        }
        running = wanted.getKindCase().name().toLowerCase(Locale.ROOT);
        Call call = new Call(running, listener);
        try {
            // The check follows the turn, so that close() either waits for this operation or prevents it.
            call.requireWanted();
            control.execute(() -> call.run(wanted));
        } catch (RuntimeException e) {
            call.fail(e);
        }
        return call.outcome;
    }

    /** Begins a chain of futures with a value, or with a cancellation once the peer is stopping. */
    <T> CompletableFuture<T> unlessStopping(T value) {
        return stopping
                ? CompletableFuture.failedFuture(new CancellationException(STOPPING))
                : CompletableFuture.completedFuture(value);
    }

    /** Cancels the running operation and waits for its end. */
    @Override
    public void close() {
        stopping = true;
        try {
            if (turn.tryAcquire(STOP_SECONDS, TimeUnit.SECONDS)) {
                turn.release();
            } else {
                log.warn("An operation is still running at shutdown: operation={}", running);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Call implements Progress {
        private final CompletableFuture<OperationReport> outcome = new CompletableFuture<>();
        private final String name;
        private final Progress listener;
        private final LogThrottle reports = new LogThrottle(1, REPORT_INTERVAL);

        Call(String name, Progress listener) {
            this.name = name;
            this.listener = listener;
        }

        /** The turn ends before the caller gets the outcome, so that the caller can start the next operation at once. */
        void run(LedgerOperation wanted) {
            log.info("Operation started: operation={}", name);
            OperationReport result;
            try {
                result = work.run(wanted, this);
            } catch (IOException | RuntimeException e) {
                fail(e);
                return;
            } catch (Error e) {
                fail(e);
                throw e;
            }
            turn.release();
            log.info("Operation completed: operation={}", name);
            outcome.complete(result);
        }

        void fail(Throwable cause) {
            turn.release();
            if (AdminFailures.isExpected(cause)) {
                log.warn("Operation failed: operation={} reason={}", name, Printable.of(Printable.reason(cause)));
            } else {
                log.error("Internal error in an operation; please report this bug: operation={}", name, cause);
            }
            outcome.completeExceptionally(cause);
        }

        @Override
        public void announce(String text) {
            log.info("{}", Printable.of(text));
            listener.announce(text);
        }

        void requireWanted() {
            if (stopping || outcome.isDone()) {
                throw new CancellationException(stopping ? STOPPING : "the caller has cancelled it or disconnected");
            }
        }

        @Override
        public void report(String status) {
            requireWanted();
            if (reports.admit(System.nanoTime()).isPresent()) {
                listener.report(status);
            }
        }
    }
}
