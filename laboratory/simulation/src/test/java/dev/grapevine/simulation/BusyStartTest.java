package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Peers that start together on machines so weak that what they have to check keeps them busy for many seconds. */
class BusyStartTest {
    private static final int PEERS = 20;
    private static final Duration CHECK = Duration.ofMillis(150);

    @Test
    void nobodyIsTakenForDeadBecauseChecksAreLate() {
        SimulatedNetwork network = new ModelledNetwork(91, ORG1).network();
        List<String> deaths = new ArrayList<>();
        network.watch(new NetworkObserver() {
            @Override
            public void declaredDead(SimulatedPeer by, SimulatedPeer whom) {
                deaths.add(network.now() + ": " + whom.address() + " by " + by.address());
            }
        });

        for (int number = 0; number < PEERS; number++) {
            SimulatedPeer peer = network.addPeer(ORG1, number, UnaryOperator.identity());
            peer.runOn(new Machine(Duration.ZERO, 0, Duration.ZERO, CHECK, 1));
            peer.start();
        }
        network.run(Duration.ofSeconds(60));

        assertThat(deaths).isEmpty();
        assertThat(network.isComplete()).isTrue();
    }
}
