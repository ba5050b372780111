package dev.grapevine.laboratory.bench.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class AwaitTest {
    @Test
    void aWakeUpThatAnEarlierCallHasLeftShortensNoPause() {
        Await.looks(0);
        LockSupport.unpark(Thread.currentThread());
        long begun = System.nanoTime();

        Await.looks(2);

        assertThat(System.nanoTime() - begun).isGreaterThanOrEqualTo(50_000_000);
    }
}
