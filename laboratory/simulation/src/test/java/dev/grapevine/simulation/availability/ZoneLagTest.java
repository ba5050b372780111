package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.simulation.NetworkObserver;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedOrdering;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import dev.grapevine.simulation.scenario.Behaviour;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each of two zones has a static leader and a follower. The far leader pulls from an orderer that has a line of its own. */
class ZoneLagTest {
    private static final int BLOCK_BYTES = 100_000;
    private static final Duration BETWEEN_BLOCKS = Duration.ofSeconds(2);

    private final Scenario scenario = Scenario.starting(1, 0, ORG1);
    private final SimulatedNetwork network = scenario.network();
    private final Sites.Line ofOrderer = new Sites.Line(Duration.ofMillis(20), 1e9);
    private final List<Duration> orderedAt = new ArrayList<>();
    private Duration longestDelay = Duration.ZERO;

    @BeforeEach
    void start() {
        Sites.Line far = new Sites.Line(Duration.ofMillis(100), 1.5e6);
        List<OrdererEndpoint> orderers = SimulatedOrdering.nodes().endpoints();
        for (int number = 0; number < 4; number++) {
            boolean leads = number % 2 == 0;
            SimulatedPeer peer = network.addPeer(
                    ORG1,
                    number,
                    settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                            .with(ElectionKeys.ORG_LEADER, leads));
            Scenario.label(peer, number < 2 ? "home" : "far");
            network.ordering().cutRoutes(peer.address(), orderers.subList(0, 1));
            if (number >= 2) {
                network.sites().place(peer, far);
            }
        }
        network.sites().place(orderers.get(0), ofOrderer);
        network.ordering().cutRoutes(scenario.peer(2).address(), orderers.subList(1, orderers.size()));
        network.peers().forEach(SimulatedPeer::start);
        network.run(Duration.ofSeconds(10));
        // The follower stands in for as long as its leader reaches only one orderer.
        network.ordering().cutRoutes(scenario.peer(2).address(), List.of());
        network.run(Duration.ofSeconds(30));
        network.watch(new NetworkObserver() {
            @Override
            public void committed(SimulatedPeer peer, VerifiedBlock block) {
                if (peer.equals(scenario.peer(3))) {
                    Duration delay = network.now().minus(orderedAt.get((int) block.number() - 1));
                    longestDelay = Comparators.max(longestDelay, delay);
                }
            }
        });
    }

    /** Orders blocks, and returns the longest time that the far follower has taken for one. */
    private Duration delayOf(int blocks) {
        longestDelay = Duration.ZERO;
        for (int block = 0; block < blocks; block++) {
            orderedAt.add(network.now());
            scenario.orderOfSize(1, BLOCK_BYTES);
            network.run(BETWEEN_BLOCKS);
        }
        scenario.allBlocksArriveWithin(Duration.ofMinutes(1));
        return longestDelay;
    }

    /** A block takes half a second on the far line, and the stream just wins the first race. */
    @Test
    void aLineWithRoomDoesNotCountAsFull() {
        delayOf(2);

        ofOrderer.setRate(8.0 * BLOCK_BYTES / 2.3);

        assertThat(delayOf(25)).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(5));
    }

    @Test
    void aFalseHeightIsForgottenWithThePeerThatAnnouncedIt() {
        SimulatedPeer liar = scenario.peer(1);
        liar.crash();
        liar.misbehave(Behaviour.LIE);
        liar.start();
        delayOf(5);
        liar.crash();
        network.run(Duration.ofMinutes(1));

        network.breakLink(scenario.peer(2), scenario.peer(3));

        assertThat(delayOf(10)).isLessThan(Duration.ofSeconds(5));
    }
}
