package dev.grapevine.services.deliver;

import com.google.common.collect.MapMaker;
import dev.grapevine.base.memory.ParentBudget;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets all streams take turns on a few threads of a pool, whose queue therefore stays short for calls. Replays have their
 * own lane, so a new block never waits behind them. This class is thread-safe.
 */
final class StreamTurns {
    /** A lane returns its thread after this time, because a pool that finishes no task counts as stuck. */
    private static final long TASK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A small heap has few service threads, and each lane gets at most a quarter of them. */
    private static final long HEAP_PER_THREAD = 128L << 20;

    private static final int MAX_THREADS = 8;

    private static final ConcurrentMap<Executor, StreamTurns> OF_POOL =
            new MapMaker().weakKeys().weakValues().makeMap();

    private final Executor pool;
    private final int width;
    private final Lane live = new Lane();
    private final Lane replays = new Lane();

    private StreamTurns(Executor pool) {
        this.pool = pool;
        int byCores = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors() / 2);
        this.width =
                (int) Math.max(1, Math.min(byCores, ParentBudget.ofProcess().heap() / HEAP_PER_THREAD));
    }

    /** Returns the turns that all services, channels and nodes on this pool share. */
    static StreamTurns on(Executor pool) {
        return OF_POOL.computeIfAbsent(pool, StreamTurns::new);
    }

    Executor live() {
        return live;
    }

    Executor replays() {
        return replays;
    }

    private final class Lane implements Executor {
        private final Queue<Runnable> turns = new ArrayDeque<>();
        private int threads;

        @Override
        public void execute(Runnable turn) {
            synchronized (this) {
                turns.add(turn);
            }
            start();
        }

        private void start() {
            synchronized (this) {
                if (turns.isEmpty() || threads == width) {
                    return;
                }
                threads++;
            }
            try {
                pool.execute(this::work);
            } catch (RejectedExecutionException stopping) {
                leave();
            }
        }

        private void work() {
            long begun = System.nanoTime();
            try {
                for (Runnable turn = next();
                        turn != null;
                        turn = System.nanoTime() - begun < TASK_NANOS ? next() : null) {
                    turn.run();
                }
            } finally {
                leave();
                start();
            }
        }

        private synchronized @Nullable Runnable next() {
            return turns.poll();
        }

        private synchronized void leave() {
            threads--;
        }
    }
}
