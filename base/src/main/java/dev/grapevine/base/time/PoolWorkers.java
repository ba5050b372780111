package dev.grapevine.base.time;

import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Workers that are threads of a pool, which many nodes may share.
 *
 * @param pool with a {@link WorkerQueue}, if what is urgent is to go first
 * @param loop where results return to
 */
record PoolWorkers(Executor pool, Executor loop) implements Workers {
    @Override
    public <T> void submit(boolean first, Callable<T> work, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        Call.make(
                loop,
                answer -> pool.execute(first ? (WorkerQueue.Urgent) () -> run(work, answer) : () -> run(work, answer)),
                done);
    }

    private <T> void run(Callable<T> work, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        T result;
        try {
            result = work.call();
        } catch (Throwable e) {
            loop.execute(() -> done.accept(null, e));
            if (e instanceof OutOfMemoryError noMemory) {
                throw noMemory; // not the fault of this work: whoever looks after the pool's threads must know
            }
            return;
        }
        loop.execute(() -> done.accept(result, null));
    }
}
