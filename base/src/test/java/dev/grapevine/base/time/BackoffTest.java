package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    private final Backoff backoff = Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5));

    @Test
    void theWaitGrowsUpToItsLimitAndNeverOverflows() {
        assertThat(Stream.of(0, 1, 2, 3, 4, 64, Integer.MAX_VALUE)
                        .map(backoff::after)
                        .map(Duration::toSeconds))
                .containsExactly(0L, 1L, 2L, 4L, 5L, 5L, 5L);
    }

    @Test
    void jitterShortensTheWaitByAtMostItsFraction() {
        SplittableRandom random = new SplittableRandom(1);
        LongSummaryStatistics millis = LongStream.generate(
                        () -> backoff.withJitter(0.25).after(3, random).toMillis())
                .limit(1000)
                .summaryStatistics();
        assertThat(millis.getMin()).isBetween(3000L, 3050L);
        assertThat(millis.getMax()).isBetween(3950L, 4000L);
    }

    @Test
    void aJitterThatCouldMakeAWaitNegativeIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> backoff.withJitter(1.5));
    }
}
