package dev.grapevine.ledger.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import org.junit.jupiter.api.Test;

class ChannelLifecycleTest {
    private Phase stored = Phase.UNOPENED;
    private final ChannelLifecycle lifecycle = new ChannelLifecycle(new ChannelId("lab"), Meters.NONE, () -> stored);

    @Test
    void aChannelStaysKnownToClientsWhileItIsRepairedAndUntilItIsOpenAgain() {
        lifecycle.open(lifecycle.forOpening());

        lifecycle.enter(Phase.REPAIRING);
        assertThat(lifecycle.whyNotServed()).contains("its ledger is being repaired");
        assertThat(lifecycle.tryEnter(Phase.LEFT)).map(Rejection::reason).contains("being-repaired");
        assertThat(lifecycle.tryEnter(Phase.CREATING)).map(Rejection::reason).contains("being-repaired");

        lifecycle.end(Phase.REPAIRING);
        Conditions next = lifecycle.forOpening();
        assertThat(next.active()).isEmpty();
        assertThat(lifecycle.conditions().has(Condition.CLOSED)).isTrue();

        lifecycle.open(next);
        assertThat(lifecycle.conditions().active()).isEmpty();
    }

    @Test
    void aClosedLedgerCannotChangeTheConditionsOfTheNextOne() {
        Conditions first = lifecycle.forOpening();
        lifecycle.open(first);
        lifecycle.enter(Phase.LEFT);
        lifecycle.open(lifecycle.forOpening());

        first.raise(Condition.DAMAGED, "a late read");

        assertThat(lifecycle.conditions().active()).isEmpty();
    }

    @Test
    void aPausedChannelIsRepairedWithoutFailingAnyCheck() {
        stored = Phase.PAUSED;

        lifecycle.enter(Phase.REPAIRING);
        assertThat(lifecycle.isExpectedToServe()).isFalse();

        lifecycle.end(Phase.REPAIRING);
        assertThatThrownBy(() -> lifecycle.open(lifecycle.forOpening())).hasMessageContaining("[INACTIVE]");
    }

    @Test
    void aRefusalNamesTheConditionThatNeedsAnOperatorBeforeOneThatPasses() {
        Conditions conditions = lifecycle.conditions();
        conditions.raise(Condition.SCANNING, "it reads old blocks");
        conditions.raise(Condition.DAMAGED, "a bad page");

        assertThatThrownBy(() -> conditions.require(Operation.PRUNE))
                .hasMessage("channel lab has a damaged ledger: a bad page. It cannot be pruned. "
                        + Condition.DAMAGED.remedy());
    }
}
