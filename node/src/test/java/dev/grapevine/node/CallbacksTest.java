package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CallbacksTest {
    @Test
    void manyTasksMayWaitForALaterOne() {
        CompletableFuture<Boolean> last = new CompletableFuture<>();
        CompletableFuture<?>[] waiting = IntStream.range(0, 100)
                .mapToObj(any -> CompletableFuture.supplyAsync(last::join, Callbacks.THREADS))
                .toArray(CompletableFuture<?>[]::new);

        Callbacks.THREADS.execute(() -> last.complete(true));

        assertThat(CompletableFuture.allOf(waiting)).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void slowTasksShareFewThreadsWhileSomeOfThemFinish() {
        Executor callbacks = new Callbacks(Duration.ofDays(1));
        AtomicInteger running = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        Object connection = new Object();
        Runnable slow = () -> {
            peak.accumulateAndGet(running.incrementAndGet(), Math::max);
            synchronized (connection) {
                LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
            }
            running.decrementAndGet();
        };

        CompletableFuture<?>[] all = IntStream.range(0, 200)
                .mapToObj(any -> CompletableFuture.runAsync(slow, callbacks))
                .toArray(CompletableFuture<?>[]::new);

        assertThat(CompletableFuture.allOf(all)).succeedsWithin(Duration.ofMinutes(1));
        assertThat(peak).hasValueLessThanOrEqualTo(Callbacks.USUAL_THREADS);
    }
}
