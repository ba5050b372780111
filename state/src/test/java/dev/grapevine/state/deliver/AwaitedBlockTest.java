package dev.grapevine.state.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AwaitedBlockTest {
    private static final Duration BATCH_TIMEOUT = Duration.ofSeconds(2);

    /** The last row is an orderer that has paused, and not a distance. */
    @ParameterizedTest
    @CsvSource({"0, 5000", "1, 5020", "250, 10000", "9000, 15000"})
    void aBlockGetsMoreTimeOnALongerLine(long roundTripMillis, long dueMillis) {
        VirtualTime time = new VirtualTime(1);
        AwaitedBlock block = new AwaitedBlock(time.newNode());
        block.accepted(7, BATCH_TIMEOUT, Duration.ofMillis(roundTripMillis));

        time.runFor(Duration.ofMillis(dueMillis - 1));
        assertThat(block.isLate()).isFalse();
        time.runFor(Duration.ofMillis(1));
        assertThat(block.isLate()).isTrue();
    }
}
