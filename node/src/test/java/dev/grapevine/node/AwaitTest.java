package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** {@link Await} is the check that every kind of call succeeds again after the faults. */
class AwaitTest {
    @Test
    void aCallThatRecoversPasses() {
        AtomicInteger attempts = new AtomicInteger();

        int result = Await.result("the call", () -> {
            if (attempts.incrementAndGet() < 2) {
                throw new IOException("not yet");
            }
            return attempts.get();
        });

        assertThat(result).isEqualTo(2);
    }

    @Test
    void aCallThatKeepsFailingFailsTheTestWithItsLastError() {
        assertThatThrownBy(() -> Await.result("the call", Duration.ofMillis(1), () -> {
                    throw new IOException("wedged");
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("the call has not succeeded", "wedged");
    }
}
