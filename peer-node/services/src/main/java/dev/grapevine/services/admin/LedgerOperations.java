package dev.grapevine.services.admin;

import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the long operations that administrators start on a peer's ledgers, one at a time, and streams their progress and result to the caller.
 * An operation is cancelled at its next progress report when the caller disconnects or the peer stops.
 */
public final class LedgerOperations implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LedgerOperations.class);
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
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
         * @throws IllegalStateException if the operation is impossible at present
         */
        OperationReport run(LedgerOperation wanted, Progress progress) throws IOException;
    }

    /** @param control gives each operation a thread that may wait */
    public LedgerOperations(Work work, Executor control) {
        this.work = work;
        this.control = control;
    }

    /** Starts the operation of an administrator who has been admitted. */
    void run(LedgerOperation wanted, StreamObserver<OperationReport> client) {
        if (stopping) {
            client.onError(Status.UNAVAILABLE.withDescription(STOPPING).asRuntimeException());
        } else if (turn.tryAcquire()) {
            running = wanted.getKindCase().name().toLowerCase(Locale.ROOT);
            Call call = new Call(running, client);
            control.execute(() -> call.run(wanted));
        } else {
            client.onError(Status.FAILED_PRECONDITION
                    .withDescription("another operation is running on this peer: " + running + "; try again later")
                    .asRuntimeException());
        }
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
        private final String name;
        private final StreamObserver<OperationReport> client;
        private long nextReport = System.nanoTime();
        private volatile boolean cancelled;

        Call(String name, StreamObserver<OperationReport> client) {
            this.name = name;
            this.client = client;
            if (client instanceof ServerCallStreamObserver<?> stream) {
                stream.setOnCancelHandler(() -> cancelled = true);
            }
        }

        void run(LedgerOperation wanted) {
            log.info("Operation started: operation={}", name);
            try {
                OperationReport result = inTurn(wanted);
                log.info("Operation completed: operation={}", name);
                client.onNext(result);
                client.onCompleted();
            } catch (CancellationException e) {
                fail(Status.UNAVAILABLE, e);
            } catch (IllegalArgumentException e) {
                fail(Status.INVALID_ARGUMENT, e);
            } catch (IOException | UncheckedIOException | IllegalStateException | LedgerException e) {
                fail(Status.FAILED_PRECONDITION, e);
            } catch (RuntimeException e) {
                log.error("Internal error in an operation; please report this bug: operation={}", name, e);
                fail(Status.INTERNAL, e);
            }
        }

        /** The turn ends before the caller gets the outcome, so that the caller can start the next operation at once. */
        private OperationReport inTurn(LedgerOperation wanted) throws IOException {
            try {
                return work.run(wanted, this);
            } finally {
                turn.release();
            }
        }

        private void fail(Status status, Exception cause) {
            String reason = Printable.reason(cause);
            log.warn("Operation failed: operation={} reason={}", name, Printable.of(reason));
            client.onError(status.withDescription(reason).asRuntimeException());
        }

        @Override
        public void announce(String text) {
            log.info("{}", Printable.of(text));
            client.onNext(OperationReport.newBuilder().setAnnouncement(text).build());
        }

        /** A caller that does not read misses reports, so that they never pile up in memory. */
        @Override
        public void report(String status) {
            if (stopping || cancelled) {
                throw new CancellationException(stopping ? STOPPING : "the caller has disconnected");
            }
            boolean ready = !(client instanceof ServerCallStreamObserver<?> stream) || stream.isReady();
            if (ready && System.nanoTime() - nextReport >= 0) {
                nextReport = System.nanoTime() + REPORT_INTERVAL_NANOS;
                client.onNext(OperationReport.newBuilder().setProgress(status).build());
            }
        }
    }
}
