package dev.grapevine.node;

import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers one listener's events under the contract of {@link Subscription}. This class is thread-safe.
 *
 * <p>If the executor rejects a task, the events wait and the task is submitted again. Listeners that share an
 * executor take turns. Once a listener has had the thread for 10 ms, it gives the thread up after the current event.
 * A stream of {@code ChannelLedger} instead gives the thread up after each element.
 */
public final class Mailbox<T> implements Subscription {
    private static final Logger log = LoggerFactory.getLogger(Mailbox.class);
    private static final Duration RETRY = Duration.ofMillis(100);

    /** A listener returns its executor's thread after the first event that ends later than this. */
    private static final Duration TURN = Duration.ofMillis(10);

    private final Executor executor;
    private final Consumer<T> listener;
    private final ListenerBacklog<T> backlog;
    private final Scheduler loop;
    private final LongConsumer losses;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Object lock = new Object();
    private @Nullable LongConsumer lossListener;
    private volatile Consumer<T> discarded = event -> {};
    private long lost;
    private boolean running;

    /** @param losses counts lost events for the node, and must not block */
    Mailbox(Executor executor, Consumer<T> listener, ListenerBacklog<T> backlog, Scheduler loop, LongConsumer losses) {
        this.executor = executor;
        this.listener = listener;
        this.backlog = backlog;
        this.loop = loop;
        this.losses = losses;
    }

    /** Queues an event, and returns false if it is dropped. */
    public boolean offer(T event) {
        boolean isQueued;
        synchronized (lock) {
            isQueued = !closed.isDone() && backlog.add(event);
        }
        if (isQueued) {
            wake();
        } else {
            lose(1);
        }
        return isQueued;
    }

    /** Reports events that the listener will never get. */
    public void lose(long count) {
        if (count > 0 && !closed.isDone()) {
            losses.accept(count);
            synchronized (lock) {
                lost += count;
            }
            wake();
        }
    }

    @Override
    public void onLoss(LongConsumer told) {
        synchronized (lock) {
            lossListener = told;
            if (lost == 0) {
                return;
            }
        }
        wake();
    }

    /** Runs a task that does not block once this mailbox is closed. */
    public void onClose(Runnable task) {
        CompletableFuture<Void> unused = closed.thenRun(task);
    }

    /** Sets the receiver of the queued events that closing discards. It must not block. */
    void onDiscard(Consumer<T> receiver) {
        discarded = receiver;
    }

    @Override
    public void close() {
        closed.complete(null);
        synchronized (lock) {
            for (T event = backlog.poll(); event != null; event = backlog.poll()) {
                discarded.accept(event);
            }
        }
    }

    private void wake() {
        synchronized (lock) {
            if (running) {
                return;
            }
            running = true;
        }
        // The executor may block or run the task on the calling thread, which is the event loop.
        Callbacks.THREADS.execute(() -> submit(false));
    }

    private void submit(boolean isRetry) {
        try {
            executor.execute(this::drain);
        } catch (Throwable e) {
            if (executor instanceof ExecutorService service && service.isShutdown()) {
                log.warn("Removing a listener, because its executor is shut down");
                close();
            } else if (!closed.isDone()) {
                if (!isRetry) {
                    log.warn(
                            "Delaying a listener's events, because its executor rejects tasks: reason={}",
                            e.toString());
                }
                loop.schedule(RETRY, () -> Callbacks.THREADS.execute(() -> submit(true)));
            }
        }
    }

    /** Reports of losses alternate with events, so that neither can starve the other. */
    private void drain() {
        long begun = loop.nanoTime();
        do {
            T event;
            LongConsumer told;
            long count;
            synchronized (lock) {
                event = backlog.poll();
                told = lossListener;
                count = told == null ? 0 : lost;
                lost -= count;
                if (event == null && count == 0) {
                    running = false;
                    return;
                }
            }
            if (told != null && count > 0) {
                call(told::accept, count);
            }
            if (event != null && !call(listener, event)) {
                discarded.accept(event);
            }
        } while (loop.nanoTime() - begun < TURN.toNanos());
        // The executor may block while its queue is full, so its own thread must not submit the next turn.
        Callbacks.THREADS.execute(() -> submit(false));
    }

    /** Returns false if the mailbox is closed. */
    private <A> boolean call(Consumer<A> code, A argument) {
        if (closed.isDone()) {
            return false;
        }
        try {
            code.accept(argument);
        } catch (Throwable e) {
            log.error("A listener threw an exception", e);
        }
        return true;
    }
}
