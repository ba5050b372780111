package dev.grapevine.interop.coexistence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutcomeTest {
    private static final Outcome STALLED = new Outcome(Outcome.Ending.NOT_COMMITTED, "early", "behind");

    @Test
    void blamesFabricOnlyForTheSameFailureInTheSamePhase() {
        assertThat(Outcome.HELD.blame(() -> STALLED)).isEqualTo(Outcome.Blame.HELD);
        assertThat(STALLED.blame(() -> Outcome.HELD)).isEqualTo(Outcome.Blame.OURS);
        assertThat(STALLED.blame(() -> STALLED)).isEqualTo(Outcome.Blame.FABRIC_TOO);
        assertThat(STALLED.blame(() -> new Outcome(STALLED.ending(), "late", "")))
                .isEqualTo(Outcome.Blame.UNDECIDED);
        assertThat(STALLED.blame(() -> new Outcome(Outcome.Ending.LAB_FAILED, "early", "")))
                .isEqualTo(Outcome.Blame.UNDECIDED);
    }

    @Test
    void aRunWithoutAnOutcomeHasNotHeld(@TempDir Path directory) throws IOException {
        Outcome missing = Outcome.read(directory.resolve("outcome"));
        assertThat(missing.blame(() -> missing)).isEqualTo(Outcome.Blame.UNDECIDED);
    }

    @Test
    void isReadAsItWasWritten(@TempDir Path directory) throws IOException {
        for (Outcome outcome : List.of(Outcome.HELD, STALLED)) {
            outcome.write(directory.resolve("outcome"));
            assertThat(Outcome.read(directory.resolve("outcome"))).isEqualTo(outcome);
        }
    }
}
