package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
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
}
