package dev.grapevine.ledger.pvtstore;

import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Pool;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The slow work on a channel's private data, on a thread of its own: scans for missing sets, and erasures. */
final class PrivateUpkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateUpkeep.class);
    private static final Duration PERIOD = Duration.ofHours(1);
    /** An old copy of purged data often has to wait only until other channels are open or have caught up. */
    private static final Backoff RETRY = Backoff.doubling(Duration.ofSeconds(1), PERIOD);

    private static final Duration LOOK = Duration.ofSeconds(1);

    /** Steps of a scan after which the listeners hear of its findings. */
    private static final int STEPS = 1000;

    private final PrivateTables tables;
    private final MissingScan scan;
    private final Erasure erasure;
    private final ThreadPoolExecutor thread;
    private final Scheduler clock;
    private final CopyProof proof;
    final ChannelErasure purges;
    private final Scheduler.Timer timer;
    private final Scheduler.Timer lossTimer;
    private final AtomicBoolean scanQueued = new AtomicBoolean();
    private volatile boolean closed;
    private int retries;
    private boolean isWatching;

    PrivateUpkeep(
            PrivateTables tables, MissingScan scan, Supplier<CurrentState> state, Scheduler clock, CopyProof proof) {
        this.proof = proof;
        this.tables = tables;
        this.scan = scan;
        this.erasure = new Erasure(tables);
        this.thread = Pool.LEDGER_UPKEEP.ofChannel(tables.channel.name());
        this.clock = clock;
        this.purges = new ChannelErasure(tables, erasure, thread);
        Runnable unused = tables.listen(new PrivateDataListener() {
            @Override
            public void listChanged() {
                scanSoon();
            }
        });
        this.timer = clock.every(PERIOD, this::round);
        this.lossTimer = clock.every(RefusedReads.SEARCH_PERIOD, () -> {
            if (tables.state.hasAnyMetadata() && thread.getQueue().isEmpty()) {
                execute(() -> tables.refusedReads.searchOutlivedKeys(state.get()));
            }
        });
        round();
    }

    private void round() {
        execute(this::erase);
        scanSoon();
    }

    private void erase() {
        purges.run(OldCopies.Order.SCHEDULED);
        if (purges.remaining().awaitsLedger()) {
            watchLedger();
            return;
        }
        retries = purges.awaitsCopy() ? retries + 1 : 0;
        Duration pause = RETRY.after(retries);
        if (retries > 0 && pause.compareTo(PERIOD) < 0) {
            later(pause, this::erase);
        }
    }

    /** Reads may fail until the private data of an old copy is imported, so that must follow as soon as the ledger has caught up. */
    private void watchLedger() {
        if (!isWatching) {
            isWatching = true;
            later(LOOK, () -> {
                isWatching = false;
                if (proof.doubt().isPresent()) {
                    watchLedger();
                } else {
                    erase();
                }
            });
        }
    }

    private void later(Duration pause, Runnable task) {
        clock.execute(() -> clock.schedule(pause, () -> execute(task)));
    }

    private void scanSoon() {
        if (!scanQueued.getAndSet(true)) {
            execute(this::scan);
        }
    }

    /** The listeners include this class, so a scan that has done anything queues its own continuation. */
    private void scan() {
        scanQueued.set(false);
        tables.deferred.finish();
        int steps = 0;
        while (steps < STEPS && !closed && scan.step()) {
            steps++;
        }
        if (steps > 0) {
            tables.tell(PrivateDataListener::listChanged);
        }
    }

    private void execute(Runnable task) {
        try {
            thread.execute(() -> attempt(task));
        } catch (RejectedExecutionException stopping) {
            LOG.debug("Private data maintenance resumes at the next start: channel={}", tables.channel);
        }
    }

    private void attempt(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.warn("Private data maintenance failed; retrying within an hour: channel={}", tables.channel, e);
            }
        }
    }

    /** Waits until nothing is left to do. */
    void await() {
        do {
            CompletableFuture.runAsync(() -> {}, thread).join();
        } while (!thread.getQueue().isEmpty() || scanQueued.get());
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            timer.cancel();
            lossTimer.cancel();
            erasure.cancel();
            thread.getQueue().clear();
            thread.execute(erasure::close);
            thread.shutdown();
        }
    }
}
