package dev.grapevine.ledger.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.ParentBudget;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ReadMemoryTest {
    private static final long MIB = 1L << 20;

    private final ParentBudget budget = new ParentBudget(128 * MIB);
    private final ReadMemory memory = new ReadMemory(budget.quota(Account.VALUE_READS));

    @Test
    void aReadWaitsForOtherReadsAndIsRefusedOnlyWhenNoneIsLeft() {
        budget.quota(Account.CHAINCODE).open().add(38 * MIB);
        ReadMemory.Grant running = memory.request(8 * MIB);
        ReadMemory.Grant tooLarge = memory.request(11 * MIB);
        ReadMemory.Grant small = memory.request(MIB);
        assertThat(running.ready).isCompletedWithValue(true);
        assertThat(tooLarge.ready).isNotDone();
        assertThat(small.ready).isNotDone();

        memory.release(running);

        assertThat(tooLarge.ready).isCompletedWithValue(false);
        assertThat(small.ready).isCompletedWithValue(true);
        assertThat(budget.quota(Account.VALUE_READS).used()).isEqualTo(MIB);
    }

    @Test
    void aTurnFailsWhileOtherCallsFillTheParentBudget() {
        ReadTurns turns = new ReadTurns();
        Supplier<Boolean> read = () -> {
            turns.admit(1 << 20);
            return true;
        };
        try (Charge others = Account.CHAINCODE.quota().open()) {
            others.add(ParentBudget.ofProcess().heap());

            assertThatThrownBy(() -> turns.run(() -> false, read)).hasMessageContaining("memory quota for clients");
        }
        assertThat(turns.run(() -> false, read)).isTrue();
    }
}
