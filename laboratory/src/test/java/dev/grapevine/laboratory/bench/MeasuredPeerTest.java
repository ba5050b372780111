package dev.grapevine.laboratory.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class MeasuredPeerTest {
    @Test
    void aWakeUpThatAnEarlierCallHasLeftShortensNoPause() {
        MeasuredPeer.pause(0);
        LockSupport.unpark(Thread.currentThread());
        long begun = System.nanoTime();

        MeasuredPeer.pause(2);

        assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(50_000_000);
    }
}
