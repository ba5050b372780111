package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.health.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastLookTest {
    private long now = -5;
    private final LastLook look = new LastLook(() -> now);

    @Test
    void aPassedCheckCountsUntilTheNextOneIsDue() {
        assertThat(look.hasPassed()).isFalse();

        look.saw(List.of(Problem.STARTING.of("peer", "is starting")));
        now += NodeChecks.INTERVAL.toNanos() - 1;
        assertThat(look.hasPassed()).isTrue();

        now++;
        assertThat(look.hasPassed()).isFalse();
    }

    @Test
    void aCriticalFindingEndsItAtOnce() {
        look.saw(List.of());
        look.saw(List.of(Problem.UNRESPONSIVE.of("peer", "did not respond")));

        assertThat(look.hasPassed()).isFalse();
    }
}
