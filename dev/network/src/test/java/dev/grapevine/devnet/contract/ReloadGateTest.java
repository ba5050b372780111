package dev.grapevine.devnet.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReloadGateTest {
    @Test
    void aReloadHoldsNewTransactionsAndLetsBegunOnesCollectTheirEndorsements() {
        ReloadGate gate = new ReloadGate();
        assertThat(gate.admit("begun")).isDone();

        Runnable release = gate.hold();
        CompletableFuture<Void> held = gate.admit("new");
        assertThat(gate.admit("begun")).isDone();
        assertThat(gate.admit("new")).isNotDone();

        release.run();
        assertThat(held).isDone();

        Runnable unused = gate.hold();
        assertThat(gate.admit("new"))
                .as("the second endorsement, during the next reload")
                .isDone();
    }
}
