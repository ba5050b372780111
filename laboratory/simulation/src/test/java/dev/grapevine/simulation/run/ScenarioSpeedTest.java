package dev.grapevine.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.simulation.scenario.Scenario;
import dev.grapevine.simulation.scenario.ScenarioException;
import dev.grapevine.simulation.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Bounds the virtual time until the last peer has a block, in each shipped scenario. */
@Tag("full")
class ScenarioSpeedTest {
    static final List<String> NAMES = Scenarios.NAMES;

    private static final int PEERS = 30;
    private static final long SEED = 20261121;

    /** The 99th percentile is about the slowest block, which any change of the timing draws anew. It therefore has more room than the median. */
    private record Millis(double median, double p99) {}

    private static final Map<String, Millis> BOUNDS = Map.of(
            "lan", new Millis(15, 20),
            "wan-loss", new Millis(195, 600),
            "crash-third", new Millis(180, 500),
            "partition-heal", new Millis(180, 700),
            "byzantine-tenth", new Millis(350, 600),
            "slow-fifth", new Millis(130, 200),
            "mixed-fabric", new Millis(240, 600),
            "mixed-faults", new Millis(300, 23_000),
            "many-organisations", new Millis(115, 200),
            "vanishing-leader", new Millis(10, 1_700));

    @ParameterizedTest
    @FieldSource("NAMES")
    void theLastPeerHasEachBlockInTime(String name) throws IOException, ScenarioException {
        Outcome outcome = new Simulation(withFewOrganisations(name), PEERS, SEED, false).run();

        assertThat(outcome.violations()).isEmpty();
        assertThat(outcome.lastPeer().p50())
                .as("the median")
                .isBetween(1.0, BOUNDS.get(name).median());
        assertThat(outcome.lastPeer().p99())
                .as("the 99th percentile")
                .isLessThanOrEqualTo(BOUNDS.get(name).p99());
    }

    /** Each organisation needs several of the peers, or it would have no tree. */
    private static Scenario withFewOrganisations(String name) throws IOException, ScenarioException {
        String yaml = Files.readString(Checkout.path(
                "laboratory/simulation/src/main/resources/dev/grapevine/simulation/scenario/" + name + ".yaml"));
        return Scenarios.parse(name, yaml.replace("organisations: 100", "organisations: 6"));
    }
}
