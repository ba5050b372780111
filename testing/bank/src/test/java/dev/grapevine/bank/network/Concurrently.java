package dev.grapevine.bank.network;

import com.google.common.base.Throwables;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Runs blocking tasks side by side, each on a thread of its own. */
public final class Concurrently {
    private Concurrently() {}

    /** Returns when all tasks have ended. The first failure interrupts the other tasks and is rethrown. */
    public static <T> void forEach(List<T> items, Consumer<T> task) {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            CompletionService<T> ended = new ExecutorCompletionService<>(threads);
            List<Future<T>> tasks = items.stream()
                    .map(item -> ended.submit(() -> task.accept(item), item))
                    .toList();
            for (int count = 0; count < tasks.size(); count++) {
                T unused = ended.take().get();
            }
        } catch (ExecutionException e) {
            Throwables.throwIfUnchecked(e.getCause());
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("the run has ended");
        } finally {
            threads.shutdownNow();
        }
    }
}
