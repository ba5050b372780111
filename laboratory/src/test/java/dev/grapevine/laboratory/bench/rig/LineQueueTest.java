package dev.grapevine.laboratory.bench.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LineQueueTest {
    private static final long MILLI = 1_000_000;

    /** A packet of 1,000 bytes takes a millisecond at this rate. */
    private static final double MBIT = 8;

    private static LineQueue queue(double lossPercent) {
        return new LineQueue(new Line(Duration.ofMillis(100), MBIT, lossPercent), new SplittableRandom(1));
    }

    private static ByteBuffer packet(int number) {
        return ByteBuffer.allocate(1000).putInt(0, number);
    }

    private static int arrivals(LineQueue queue, long now) {
        int count = 0;
        while (queue.poll(now) != null) {
            count++;
        }
        return count;
    }

    @Test
    void packetsArriveInOrderAfterTheirTransmissionAndHalfARoundTrip() {
        LineQueue queue = queue(0);
        queue.offer(packet(1), 0);
        queue.offer(packet(2), 0);

        assertThat(queue.poll(51 * MILLI - 1)).isNull();
        assertThat(queue.poll(51 * MILLI)).isEqualTo(packet(1));
        assertThat(queue.poll(52 * MILLI - 1)).isNull();
        assertThat(queue.poll(52 * MILLI)).isEqualTo(packet(2));
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void aBurstLosesThePacketsThatWouldWaitLongerThanARoundTrip() {
        LineQueue queue = queue(0);
        for (int number = 0; number < 500; number++) {
            queue.offer(packet(number), 0);
        }

        assertThat(arrivals(queue, 1000 * MILLI)).isEqualTo(101);
    }

    @Test
    void anIdleLineSavesNoRateForLater() {
        LineQueue queue = queue(0);
        for (int number = 0; number < 50; number++) {
            queue.offer(packet(number), 1000 * MILLI);
        }

        assertThat(arrivals(queue, 1060 * MILLI)).isEqualTo(10);
    }

    @Test
    void theGivenPercentageIsLost() {
        LineQueue queue = queue(5);
        for (int number = 0; number < 10_000; number++) {
            queue.offer(packet(number), number * MILLI);
        }

        assertThat(arrivals(queue, Long.MAX_VALUE)).isBetween(9400, 9600);
    }
}
