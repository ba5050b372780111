package dev.grapevine.laboratory.bench.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DelaysTest {
    @Test
    void percentilesAreNearestRanksOfAnUnsortedSample() {
        Delays delays = new Delays(LongStream.rangeClosed(1, 200).map(millis -> (201 - millis) * 1_000_000));

        assertThat(delays.percentileMillis(50)).isEqualTo(100);
        assertThat(delays.percentileMillis(99)).isEqualTo(198);
        assertThat(delays.longestMillis()).isEqualTo(200);
    }

    @Test
    void theHighPercentileOfASmallSampleIsItsLongestDuration() {
        Delays delays = new Delays(LongStream.of(9_000_000, 500_000, 2_000_000));

        assertThat(delays.percentileMillis(50)).isEqualTo(2);
        assertThat(delays.percentileMillis(99)).isEqualTo(9);
    }
}
