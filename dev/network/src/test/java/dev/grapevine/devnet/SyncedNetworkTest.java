package dev.grapevine.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys and the saved states of a network survive a power cut, as the ledgers do that depend on them. */
@Tag("system")
@Tag("full")
class SyncedNetworkTest {
    @TempDir
    Path root;

    @Test
    void whatANetworkHasReportedIsOnTheDisk() throws Exception {
        try (DevNetwork network = DevNetwork.builder().directory(root).start()) {
            assertThat(Syncs.unsynced(root.resolve("organizations"), ".*")).isEmpty();
            assertThat(Syncs.unsynced(root, ".*\\.env|\\.gitignore")).isEmpty();

            Path data = root.resolve("grapevine-data");
            NamedStates states = network.namedStates();
            assertThat(Syncs.during(data, () -> states.save("first"))).contains("", "saved");
            assertThat(Syncs.unsynced(data.resolve("saved"), ".*")).isEmpty();

            List<String> restoring = Syncs.during(data, () -> states.restore("first"));
            assertThat(restoring).contains("");
            assertThat(restoring.subList(0, restoring.indexOf("")))
                    .anyMatch(name -> name.matches("scratch/.*/CURRENT"));

            assertThat(Syncs.during(data, () -> states.delete("first"))).contains("saved");
        }
    }
}
