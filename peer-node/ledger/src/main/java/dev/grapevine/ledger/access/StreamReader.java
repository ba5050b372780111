package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.StoredBlock;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.state.Height;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One subscriber's way through a chain. A demand or a new block wakes the reader, which then runs on the executor, on one thread at a time,
 * until it has to wait again. Each element is a task of its own, so that other users of the executor get their turns. The reader holds the elements of one block.
 */
final class StreamReader<T> implements Flow.Subscription {
    private static final Logger log = LoggerFactory.getLogger(StreamReader.class);

    private final LedgerStream<T> stream;
    private final RocksLedger ledger;
    private final Flow.Subscriber<? super T> subscriber;
    private final BlockReader blocks;
    private final Executor executor;
    private final Runnable unsubscribe;

    /** The first wake-up is left to {@link #start}, so that a commit cannot run a reader that is still being built. */
    private final AtomicInteger wakeUps = new AtomicInteger(1);

    private final AtomicLong demand = new AtomicLong();
    private volatile boolean wrongDemand;
    private volatile boolean ended;

    // Only the running thread touches these.
    private final Queue<T> elements = new ArrayDeque<>();
    private boolean begun;
    private boolean isShutDown;
    private Height next;

    StreamReader(LedgerStream<T> stream, Flow.Subscriber<? super T> subscriber) {
        this.stream = stream;
        this.ledger = stream.ledger();
        this.subscriber = Objects.requireNonNull(subscriber);
        this.next = stream.from();
        this.blocks = ledger.blocks().streamReader(BlockMemory.CLIENT);
        this.executor = stream.delivery().guard(stream.executor(), this::endWithoutExecutor);
        this.unsubscribe = ledger.onChange(this::wake);
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            wrongDemand = true;
        } else {
            demand.updateAndGet(wanted -> wanted + count < 0 ? Long.MAX_VALUE : wanted + count);
        }
        wake();
    }

    @Override
    public void cancel() {
        ended = true;
        unsubscribe.run();
        blocks.close();
    }

    private void wake() {
        if (!ended && wakeUps.getAndIncrement() == 0) {
            start();
        }
    }

    void start() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException e) {
            log.warn("Closing a ledger stream, because its executor rejects tasks");
            cancel();
        }
    }

    /** Takes the place of a task that the executor will never run, so that the subscriber still learns of the end. */
    private void endWithoutExecutor() {
        isShutDown = true;
        run();
    }

    private void run() {
        int seen = wakeUps.get();
        boolean hasMore = false;
        try {
            hasMore = advance();
        } catch (Throwable e) {
            log.error("Closing a ledger stream, because its subscriber threw an exception", e);
            fail(e);
        }
        if (!ended && (hasMore || wakeUps.addAndGet(-seen) > 0)) {
            start();
        }
    }

    /** Reads at most one block and delivers at most one element. Returns false if the reader has to wait. */
    private boolean advance() {
        if (!begun) {
            begun = true;
            subscriber.onSubscribe(this);
        }
        if (wrongDemand) {
            fail(new IllegalArgumentException("a subscriber must ask for at least one element"));
        }
        if (isShutDown && !ledger.isClosed()) {
            fail(new RejectedExecutionException("the stream's executor is shut down"));
        }
        if (!ended && !isShutDown && demand.get() > 0 && (!elements.isEmpty() || readNext())) {
            T element = elements.poll();
            if (element != null) {
                demand.decrementAndGet();
                subscriber.onNext(element);
            }
            return true;
        }
        if (!ended && ledger.isClosed()) {
            cancel();
            subscriber.onComplete();
        }
        return false;
    }

    private void fail(Throwable why) {
        if (!ended) {
            cancel();
            try {
                subscriber.onError(why);
            } catch (Throwable e) {
                log.error("A ledger stream's subscriber threw an exception in onError", e);
            }
        }
    }

    /** Takes the elements of the next block, if there are any; false if there is no such block yet. */
    private boolean readNext() {
        long number = next.block();
        try {
            if (!ledger.serves(number) || number >= ledger.height()) {
                return false;
            }
            ByteString stored = blocks.blockOrRefuse(number).orElseThrow();
            elements.addAll(stream.content().of(StoredBlock.parse(stored), (int) next.transaction()));
            next = Height.ofBlock(number + 1);
            return true;
        } catch (BlockPendingException pending) {
            pending.whenOver(this::wake);
            return false;
        } catch (MemoryShortException e) {
            LargeArrays.retryLater(this::wake);
            return false;
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            if (!ledger.isClosed()) {
                fail(e);
            }
            return false;
        }
    }
}
