package dev.grapevine.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerificationsTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node node = time.newNode();
    private final List<String> dropped = new ArrayList<>();

    @Test
    void refusesAVerificationBeyondItsBytesUntilAnotherIsDone() {
        node.setWorkDuration(Duration.ofSeconds(1));
        Verifications verifications = new Verifications(node, 100_000, dropped::add);
        List<Boolean> done = new ArrayList<>();

        assertThat(verifications.submit(90_000, () -> true, done::add)).isTrue();
        assertThat(verifications.submit(20_000, () -> true, done::add)).isFalse();
        time.runFor(Duration.ofSeconds(2));

        assertThat(done).containsExactly(true);
        assertThat(dropped).containsExactly("verification-backlog");
        assertThat(verifications.submit(20_000, () -> true, done::add)).isTrue();
    }

    @Test
    void oneVerificationAloneMayExceedTheBytes() {
        Verifications verifications = new Verifications(node, 100, dropped::add);

        assertThat(verifications.submit(1_000_000, () -> true, found -> {})).isTrue();
    }

    @Test
    void aVerificationThatFailsOfItselfCountsAsRefused() {
        Verifications verifications = new Verifications(node, 100, dropped::add);
        List<Boolean> done = new ArrayList<>();

        verifications.submit(
                1,
                () -> {
                    throw new IllegalStateException("on purpose");
                },
                done::add);
        time.runFor(Duration.ofSeconds(1));

        assertThat(done).containsExactly(false);
    }
}
