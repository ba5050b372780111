package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.LoneGoPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The differential test beside a Go peer. The subject begins as a Go peer too. A fixed sequence hands back after a restore. Another locks the
 * subject out of the Go peer's transient store.
 */
@FabricScenario
class GoDifferentialTest {
    @Test
    void everyOperationReportsWhatItLoses() throws IOException {
        Path directory = LoneGoPeer.workFolder("differential");
        try (Testbed testbed =
                new Testbed(directory, Optional.of(LoneGoPeer.programs().get(0)))) {
            try (Run run = new Run(testbed, 0, false)) {
                run.begin();
                for (Step step : List.of(Step.TAKEOVER, Step.BACKUP, Step.RESTORE, Step.PRUNE, Step.HAND_BACK)) {
                    run.step(step, false);
                }
            }
            if (testbed.serviceUser.isPresent()) {
                lockOutOfTheTransientStore(testbed);
            }
            Seeds.run(testbed, 5);
        }
    }

    private static void lockOutOfTheTransientStore(Testbed testbed) throws IOException {
        try (Run run = new Run(testbed, -1, false)) {
            // The erasure after a purge would delete the Go peer's ledgers, and leave nothing to import.
            run.workload.purges = false;
            run.lockable = path -> path.endsWith("transientstore");
            run.begin();
            run.step(Step.TAKEOVER, false);
            run.step(Step.UNREADABLE, false, true);
            assertThat(run.importObstacle).contains(run.subject.data.resolve("transientstore"));
        }
    }
}
