package dev.grapevine.proto.time;

import java.io.Serial;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * The queue of a node's workers: first come, first served, but {@link Urgent} pieces go before all else. Bounded by those who
 * submit, as {@link Workers} says.
 */
public final class WorkerQueue extends LinkedBlockingDeque<Runnable> {
    @Serial
    private static final long serialVersionUID = 1;

    /** A task whose caller has little patience. */
    interface Urgent extends Runnable {}

    @Override
    public boolean offer(Runnable task) {
        return task instanceof Urgent ? offerFirst(task) : offerLast(task);
    }
}
