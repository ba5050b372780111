package dev.grapevine.interop.differential;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The differential test beside a Grapevine peer. The full tier runs one fixed sequence, and {@code -Ddifferential.seeds} adds random ones. */
@Tag("system")
@Tag("full")
class DifferentialTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void everyOperationReportsWhatItLoses() throws IOException {
        try (Testbed testbed = new Testbed(directory, Optional.empty())) {
            try (Run run = new Run(testbed, 0, false)) {
                run.begin();
                run.step(Step.BACKUP, false);
                run.step(Step.REBUILD, false);
                run.step(Step.REBUILD_DBS, false);
                run.step(Step.RESET, false);
                run.step(Step.ROLLBACK, true);
                // A damaged table makes the repair build a new database.
                run.damageable = "history"::equals;
                run.step(Step.REPAIR, false);
                run.step(Step.ARCHIVE_LOST, false);
                run.step(Step.ARCHIVE_LEFT_OUT, false);
                run.step(Step.PRUNE, false);
                run.step(Step.RESTORE, false);
                run.step(Step.SNAPSHOT, false);
            }
            Seeds.run(testbed, 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "UNREADABLE"})
    void anUnprivilegedPeerLosesNothingToRoot(Step step) throws IOException {
        try (Testbed testbed = new Testbed(directory, Optional.empty());
                Run run = new Run(testbed, 0, false)) {
            assumeTrue(testbed.serviceUser.isPresent(), "only root can act as another user");
            run.begin();
            run.lockable = path -> path.endsWith(run.channel.id.name());
            run.step(step, false, true);
        }
    }
}
