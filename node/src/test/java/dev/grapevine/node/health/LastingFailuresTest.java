package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.operations.FailedCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LastingFailuresTest {
    private static final List<FailedCheck> SILENT = List.of(new FailedCheck("server", "does not accept calls", ""));

    private final List<CompletableFuture<List<FailedCheck>>> checks = new ArrayList<>();
    private long seconds;
    private final LastingFailures probe = new LastingFailures(
            () -> {
                checks.add(new CompletableFuture<>());
                return checks.get(checks.size() - 1);
            },
            () -> TimeUnit.SECONDS.toNanos(seconds));

    /** Probes every five seconds while the check has the given result, and returns the response to a last probe. */
    private List<FailedCheck> after(int duration, List<FailedCheck> result) {
        for (int passed = 0; passed < duration; passed += 5) {
            assertThat(probe.run()).isCompleted();
            seconds += 5;
            checks.get(checks.size() - 1).complete(result);
        }
        return probe.run().join();
    }

    @Test
    void answersAtOnceWhileTheCheckIsSlowAndStartsNoSecondOne() {
        assertThat(probe.run()).isCompletedWithValue(List.of());
        assertThat(probe.run()).isCompletedWithValue(List.of());

        assertThat(checks).hasSize(1);
    }

    @Test
    void overlooksFailuresThatEndWithinAMinute() {
        assertThat(after(55, SILENT)).isEmpty();
        assertThat(after(5, List.of())).isEmpty();
        assertThat(after(55, SILENT)).isEmpty();
    }

    @Test
    void reportsAFailureThatLastsUntilItEnds() {
        assertThat(after(65, SILENT)).isEqualTo(SILENT);
        assertThat(after(5, List.of())).isEmpty();
    }

    @Test
    void takesABrokenCheckForAFailure() {
        after(60, SILENT);
        seconds += 5;
        checks.get(checks.size() - 1).completeExceptionally(new IllegalStateException("broken"));

        assertThat(probe.run().join().toString()).contains("broken");
    }
}
