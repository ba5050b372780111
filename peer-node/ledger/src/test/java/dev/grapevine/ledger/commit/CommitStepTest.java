package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitStepTest {
    @Test
    void namesTheStepTheThreadAndItsInnermostMethod() {
        assertThat(CommitStep.SYNCING.describe(Thread.currentThread()))
                .isEqualTo("syncing the WAL to the disk ("
                        + Thread.currentThread().getName() + " is runnable in CommitStep.describe)");
    }
}
