package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutsTest {
    @Test
    void anUnfinishedFutureFailsAndOthersKeepTheirResults() {
        CompletableFuture<String> early = Timeouts.limit(new CompletableFuture<>(), Duration.ofSeconds(Long.MAX_VALUE));
        CompletableFuture<String> late = Timeouts.limit(new CompletableFuture<>(), Duration.ofNanos(-1));

        assertThat(late.handle((value, failure) -> failure).join()).isInstanceOf(TimeoutException.class);
        early.complete("in time");
        assertThat(early).isCompletedWithValue("in time");
    }

    @Test
    void aCancelledTaskDoesNotRun() {
        CompletableFuture<String> first = new CompletableFuture<>();

        // The timer's only thread cannot run a task before it has cancelled it.
        Timeouts.after(Duration.ZERO, () -> {
            Timeouts.after(Duration.ZERO, () -> first.complete("cancelled")).run();
            Timeouts.after(Duration.ZERO, () -> first.complete("kept"));
        });

        assertThat(first.join()).isEqualTo("kept");
    }
}
