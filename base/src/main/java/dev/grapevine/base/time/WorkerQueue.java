package dev.grapevine.base.time;

import java.io.Serial;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * The queue of a node's workers: first come, first served, but {@link Urgent} pieces go before all else, also in their order. Bounded by those who
 * submit, as {@link Workers} says.
 */
public final class WorkerQueue extends LinkedBlockingDeque<Runnable> {
    @Serial
    private static final long serialVersionUID = 1;

    private final transient Queue<Runnable> urgent = new ConcurrentLinkedQueue<>();

    /** A task whose caller has little patience. */
    interface Urgent extends Runnable {}

    @Override
    public boolean offer(Runnable task) {
        if (!(task instanceof Urgent)) {
            return offerLast(task);
        }
        urgent.add(task);
        return offerFirst(() -> urgent.remove().run());
    }
}
