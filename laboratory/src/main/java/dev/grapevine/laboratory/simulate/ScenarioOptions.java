package dev.grapevine.laboratory.simulate;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.simulation.run.Simulation;
import dev.grapevine.simulation.scenario.Scenario;
import dev.grapevine.simulation.scenario.ScenarioException;
import dev.grapevine.simulation.scenario.Scenarios;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose and change a scenario. */
public final class ScenarioOptions {
    private static final int MOST_PEERS = 100_000;
    private static final String FABRIC = "fabric";

    @Option(
            names = "--peers",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of peers (100; at least 2).")
    private int peers;

    @Option(
            names = "--scenario",
            paramLabel = "FILE|NAME",
            defaultValue = "lan",
            completionCandidates = Names.class,
            description = "A scenario file, or one of ${COMPLETION-CANDIDATES} (${DEFAULT-VALUE}).")
    private String scenario = "";

    @Option(names = "--seed", paramLabel = "S", defaultValue = "1", description = "The random seed (1).")
    private long seed;

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            description = "How long blocks are ordered, such as 90s or 10m; by default the scenario's duration.")
    private @Nullable String duration;

    @Option(
            names = "--baseline",
            paramLabel = FABRIC,
            description = "Model every peer as a Go peer, by disabling Grapevine's extensions.")
    private @Nullable String baseline;

    private static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Scenarios.NAMES.iterator();
        }
    }

    long seed() {
        return seed;
    }

    /** The options again, but for the seed. */
    String subject() {
        return "--scenario " + scenario + " --peers " + peers + (duration == null ? "" : " --duration " + duration)
                + (baseline == null ? "" : " --baseline " + baseline);
    }

    /**
     * Reads the scenario and checks the options.
     *
     * @throws CommandFailure if the scenario is missing or malformed
     */
    Scenario scenario() {
        if (peers < 2 || peers > MOST_PEERS) {
            throw new WrongUsage("--peers is " + peers + "; it must be from 2 to " + MOST_PEERS);
        }
        if (baseline != null && !baseline.equals(FABRIC)) {
            throw new WrongUsage("--baseline is '" + baseline + "'; it must be " + FABRIC);
        }
        try {
            Scenario found = Scenarios.find(scenario);
            int organisations = found.peers().organisations();
            if (peers < organisations) {
                throw new WrongUsage("--peers is " + peers + "; the scenario has " + organisations
                        + " organisations, and each needs a peer");
            }
            return duration == null ? found : found.lasting(duration);
        } catch (ScenarioException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }

    Simulation simulation(Scenario found, long withSeed) {
        return new Simulation(found, peers, withSeed, baseline != null);
    }
}
