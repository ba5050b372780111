package dev.grapevine.ledger.rocks;

import dev.grapevine.base.time.Pool;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores the private data that other peers send. Endorsers wait for their pushes, so these do not stand behind blocks: a thread of its own
 * does all durable writes that are queued and syncs the log once. It then does one of the others, of which a catch-up queues thousands.
 */
public final class PushWriter implements AutoCloseable {
    private final Supplier<Runnable> syncs;
    private final Queue<Write<?>> awaitingSync = new ConcurrentLinkedQueue<>();
    private final Queue<Write<?>> others = new ConcurrentLinkedQueue<>();
    private final ThreadPoolExecutor thread;

    private record Write<T>(Supplier<T> action, BiConsumer<@Nullable T, @Nullable Throwable> done) {

        /** Writes, and returns what reports the result once the sync has succeeded (null) or failed. */
        Consumer<@Nullable Throwable> run() {
            try {
                T result = action.get();
                return failure -> done.accept(failure == null ? result : null, failure);
            } catch (RuntimeException e) {
                return failure -> done.accept(null, e);
            }
        }
    }

    /** @param syncs asked before a group of writes for what makes that group durable */
    public PushWriter(String channel, Supplier<Runnable> syncs) {
        this.syncs = syncs;
        this.thread = Pool.LEDGER_PUSHES.ofChannel(channel);
    }

    /**
     * Queues a write.
     *
     * @param durable whether {@code done} has to wait for a sync
     * @param done told once, on the thread, with the result or the failure
     */
    public <T> void add(Supplier<T> action, boolean durable, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        Write<T> write = new Write<>(action, done);
        Queue<Write<?>> waiting = durable ? awaitingSync : others;
        waiting.add(write);
        try {
            thread.execute(this::writeWaiting);
        } catch (RejectedExecutionException closed) {
            if (waiting.remove(write)) {
                done.accept(null, closed);
            }
        }
    }

    private void writeWaiting() {
        writeDurably();
        Write<?> other = others.poll();
        if (other != null) {
            other.run().accept(null);
        }
    }

    private void writeDurably() {
        List<Write<?>> group = new ArrayList<>();
        for (Write<?> next = awaitingSync.poll(); next != null; next = awaitingSync.poll()) {
            group.add(next);
        }
        Runnable sync = syncs.get();
        List<Consumer<@Nullable Throwable>> reports =
                group.stream().map(Write::run).toList();
        Throwable failure = group.isEmpty() ? null : attempt(sync);
        reports.forEach(report -> report.accept(failure));
    }

    private static @Nullable Throwable attempt(Runnable sync) {
        try {
            sync.run();
            return null;
        } catch (RuntimeException e) {
            return e;
        }
    }

    /** Does the writes that are queued, then ends. */
    @Override
    public void close() {
        thread.shutdown();
    }
}
