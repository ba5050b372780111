package dev.grapevine.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeResponsesTest {
    private static final Duration TURN = Duration.ofSeconds(10);

    private long now;
    private final LargeResponses budget = new LargeResponses(Quota.separate(Account.LARGE_RESPONSES, 100), () -> now);

    @Test
    void clientsTakeTurns() {
        LargeResponses.Turn first = budget.begin(60, TURN).orElseThrow();
        assertThat(budget.begin(60, TURN)).isEmpty();
        assertThat(budget.begin(40, TURN)).isPresent();

        first.end();
        assertThat(budget.begin(60, TURN)).isPresent();
    }

    @Test
    void aClientThatDoesNotReadLosesItsTurn() {
        assertThat(budget.begin(150, TURN)).isPresent();
        assertThat(budget.begin(1, TURN)).isEmpty();

        now += TURN.toNanos();
        assertThat(budget.begin(100, TURN)).isPresent();
    }
}
