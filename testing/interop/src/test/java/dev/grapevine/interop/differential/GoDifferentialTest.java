package dev.grapevine.interop.differential;

import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.LoneGoPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The differential test beside a Go peer. The subject begins as a Go peer too. */
@FabricScenario
class GoDifferentialTest {
    @Test
    void everyOperationReportsWhatItLoses() throws IOException {
        Path directory = LoneGoPeer.workFolder("differential");
        try (Testbed testbed =
                new Testbed(directory, Optional.of(LoneGoPeer.programs().get(0)))) {
            Seeds.run(testbed, 5);
        }
    }
}
