package dev.grapevine.interop.coexistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.interop.lab.FabricScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Runs the seeds that {@code coexistence.seeds} selects. testing/interop/README.md describes the choices and properties. */
@FabricScenario
@EnabledIfSystemProperty(named = "coexistence.seeds", matches = ".+")
class CoexistenceTest {
    @Test
    void anOrganisationIsNeverWorseOffWithAGrapevineMember() throws IOException {
        assertThat(System.getProperty("fabric.bin.newer"))
                .as("fabric.bin.newer, the directory of Fabric v3's binaries")
                .isNotBlank();
        List<Plan> plans = Plan.select(System.getProperty("coexistence.seeds"));
        Path checkout = Checkout.path(System.getProperty("coexistence.checkout", ""));

        Map<Outcome.Blame, List<Long>> seeds =
                new Sweep(Workspace.prepare(checkout)).run(plans, Integer.getInteger("coexistence.parallel", 8));

        assertThat(seeds).containsOnlyKeys(Outcome.Blame.HELD);
    }
}
