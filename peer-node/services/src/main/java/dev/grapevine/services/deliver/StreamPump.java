package dev.grapevine.services.deliver;

import com.google.protobuf.MessageLite;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.chain.MemoryShortException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one stream of blocks or events. Whatever may let the stream continue wakes the pump, which then runs its steps on
 * one thread at a time, until the stream has to wait or its turn is over.
 */
public final class StreamPump<R extends MessageLite> {
    private static final Logger LOG = LoggerFactory.getLogger(StreamPump.class);
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A stream that is further behind is a replay. One commit can add several blocks. */
    private static final int LIVE_BLOCKS = 16;

    /** The stream itself. Only the pump calls these methods. */
    public interface Source {
        /** Handles at most one block, and returns whether the next step may follow without a wake-up. */
        boolean step();

        /** Returns how many committed blocks the stream has yet to read; empty while it has no authorised request. */
        OptionalLong backlog();

        /** Ends the stream after a step has failed. */
        void fail(RuntimeException failure);
    }

    private final ServerCallStreamObserver<R> client;
    private final Source source;
    private final Executor pool;
    private final StreamTurns turns;
    private final Reservation memory = Reservation.OF_CALL.get();
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final AtomicBoolean isRetrying = new AtomicBoolean();
    private volatile Executor lane;

    /** Whether the current step will be repeated. It then keeps its memory, or its place in the queue for memory. */
    private boolean isDeferred;

    /** Creates the pump of the current call. */
    public StreamPump(ServerCallStreamObserver<R> client, Source source, Executor pool) {
        this.client = client;
        this.source = source;
        this.pool = pool;
        this.turns = StreamTurns.on(pool);
        this.lane = pool;
    }

    /** Has the stream take a step soon. Any thread may call this. */
    public void wake() {
        if (wakeUps.getAndIncrement() == 0) {
            schedule();
        }
    }

    /** Returns whether a step should read the next block. Otherwise the pump is woken again. */
    public boolean maySend() {
        isDeferred = memory.isWaiting();
        return !isDeferred && client.isReady();
    }

    /** Sends a response if there is memory for it. Otherwise the pump is woken to build it again. */
    public boolean trySend(R response) {
        isDeferred = !memory.tryReserve(response.getSerializedSize(), this::wake);
        if (!isDeferred) {
            client.onNext(response);
        }
        return !isDeferred;
    }

    private void schedule() {
        try {
            lane.execute(this::takeTurn);
        } catch (RejectedExecutionException e) {
            LOG.debug("Closing a stream, because the server is stopping");
        }
    }

    private void takeTurn() {
        int seen = wakeUps.get();
        long begun = System.nanoTime();
        Executor current = lane;
        boolean hasMore = true;
        while (staysIn(current) && hasMore && System.nanoTime() - begun < TURN_NANOS) {
            hasMore = step();
        }
        if (hasMore || wakeUps.addAndGet(-seen) > 0) {
            schedule();
        }
    }

    /** Chooses the lane. A request is checked like any other call, so that unauthorised clients cannot delay the listeners. */
    private boolean staysIn(Executor current) {
        OptionalLong backlog = source.backlog();
        if (backlog.isEmpty()) {
            lane = pool;
        } else {
            lane = backlog.getAsLong() > LIVE_BLOCKS ? turns.replays() : turns.live();
        }
        return lane.equals(current);
    }

    private boolean step() {
        isDeferred = false;
        try {
            return source.step();
        } catch (MemoryShortException e) {
            isDeferred = true;
            retryLater();
        } catch (BlockPendingException pending) {
            isDeferred = true;
            pending.whenOver(this::wake);
        } catch (RuntimeException e) {
            source.fail(e);
        } catch (Error e) {
            // No further step will run, so the client would wait for ever.
            source.fail(new IllegalStateException(e));
            throw e;
        } finally {
            if (!isDeferred) {
                memory.releaseUnused();
            }
        }
        return false;
    }

    private void retryLater() {
        if (!isRetrying.getAndSet(true)) {
            LargeArrays.retryLater(() -> {
                isRetrying.set(false);
                wake();
            });
        }
    }
}
