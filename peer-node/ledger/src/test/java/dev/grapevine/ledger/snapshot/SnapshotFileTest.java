package dev.grapevine.ledger.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    @Test
    void aFinishedFileIsWholeAndSynced(@TempDir Path root) throws IOException {
        try (SnapshotFile file = new SnapshotFile(root.resolve("data"))) {
            file.write(7);
            file.finish();

            assertThat(root.resolve("data")).hasBinaryContent(new byte[] {SnapshotFile.FORMAT, 7});
            assertThat(Syncs.unsynced(root, "data")).isEmpty();
        }
    }
}
