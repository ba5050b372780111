package dev.grapevine.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedBytesTest {
    private final SharedBytes shared = new SharedBytes(() -> 1000);

    @Test
    void leavesRoomForTheNextOne() {
        assertThat(shared.limit(0)).isEqualTo(500);

        shared.take(500);

        assertThat(shared.limit(500)).isEqualTo(500);
        assertThat(shared.limit(0)).isEqualTo(250);
    }

    @Test
    void givesTheSameToAllThatTakeWhatTheyMay() {
        long[] held = new long[9];
        for (int round = 0; round < 200; round++) {
            int queue = round % held.length;
            shared.release(held[queue]);
            held[queue] = shared.limit(0);
            shared.take(held[queue]);
        }

        assertThat(held).containsOnly(100);
    }

    @Test
    void givesNothingWhileMoreIsTakenThanThereIs() {
        shared.take(1200);

        assertThat(shared.limit(0)).isZero();
        assertThat(shared.limit(1200)).isEqualTo(500);
    }
}
