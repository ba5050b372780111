package dev.grapevine.node;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a listener's events one after the other on the executor it came with, whatever that executor does. A listener that falls
 * behind by more than {@link #MAX_WAITING} events loses the newest, and the log says so.
 */
final class SerialExecutor implements Executor {
    /** Events that wait for a slow listener at most. */
    static final int MAX_WAITING = 10_000;

    private static final Logger log = LoggerFactory.getLogger(SerialExecutor.class);

    private final Executor executor;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private boolean running;
    private boolean closed;

    SerialExecutor(Executor executor) {
        this.executor = executor;
    }

    @Override
    public void execute(Runnable event) {
        offer(event);
    }

    /** Queues an event, and returns false if it is dropped. */
    boolean offer(Runnable event) {
        synchronized (waiting) {
            if (closed) {
                return false;
            }
            if (waiting.size() >= MAX_WAITING) {
                log.warn("Dropping an event for a slow listener: backlog={}", MAX_WAITING);
                return false;
            }
            waiting.add(event);
            if (running) {
                return true;
            }
            running = true;
        }
        // The executor may block or run the task on the calling thread, which is the event loop.
        Callbacks.THREADS.execute(this::submit);
        return true;
    }

    private void submit() {
        try {
            executor.execute(this::drain);
        } catch (RejectedExecutionException e) {
            log.warn("Dropping a listener's events, because its executor rejects tasks");
            synchronized (waiting) {
                waiting.clear();
                running = false;
            }
        }
    }

    /** Runs nothing more, except for the event that is running. */
    void close() {
        synchronized (waiting) {
            closed = true;
            waiting.clear();
        }
    }

    private void drain() {
        while (true) {
            Runnable event;
            synchronized (waiting) {
                event = waiting.poll();
                if (event == null) {
                    running = false;
                    return;
                }
            }
            try {
                event.run();
            } catch (RuntimeException e) {
                log.error("A listener threw an exception", e);
            }
        }
    }
}
