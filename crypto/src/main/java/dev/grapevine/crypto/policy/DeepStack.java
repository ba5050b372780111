package dev.grapevine.crypto.policy;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Runs what recurses as deep as a message is nested. Policies are the only messages that can be nested at will, and Go reads ten
 * thousand levels, which a thread's usual stack does not hold.
 */
public final class DeepStack {
    /** Messages of fewer bytes cannot be nested deeply enough to matter. */
    private static final int SHALLOW_BYTES = 2_000;

    private static final long BYTES = 64L << 20;

    private DeepStack() {}

    /**
     * Runs the work, on a thread of its own if need be, and waits for it.
     *
     * @param size of the message that the work is about
     */
    public static <T> T call(int size, Supplier<T> work) {
        return size < SHALLOW_BYTES ? work.get() : call(work);
    }

    static <T> T call(Supplier<T> work) {
        FutureTask<T> task = new FutureTask<>(work::get);
        new Thread(null, task, "deep-stack", BYTES).start();
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a message was read", e);
        }
    }
}
