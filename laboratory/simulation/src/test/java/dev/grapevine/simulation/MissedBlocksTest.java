package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.simulation.scenario.Fault.Direction;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain Fabric peer is given the blocks that it has missed before it asks for them. */
class MissedBlocksTest {
    private static final int PLAIN = 7;

    /** It asks for nothing, as a Go peer between two of its rounds. */
    private static final class AsksForNothing implements SimulatedPeer.Surroundings {
        @Override
        public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
            ((MemoryTransport) usual.member().transport()).misbehave(frame -> asks(frame) ? List.of() : List.of(frame));
            return usual;
        }

        private static boolean asks(ByteString frame) {
            try {
                return switch (Frame.parse(frame).type()) {
                    case HELLO, STATE_REQUEST -> true;
                    default -> false;
                };
            } catch (MalformedMessageException e) {
                return false;
            }
        }

        @Override
        public Ledger ledger(Ledger usual) {
            return usual;
        }
    }

    private static Scenario mixed(long seed) {
        Scenario scenario = Scenario.running(
                seed,
                PLAIN + 1,
                settings -> Scenario.pushingToAll(settings)
                        .with(
                                ExtensionKeys.EXTENSIONS,
                                !settings.get(MembershipKeys.ENDPOINT)
                                        .equals(SimulatedAddresses.settings(Scenario.ORG1, PLAIN)
                                                .get(MembershipKeys.ENDPOINT))));
        SimulatedPeer plain = scenario.peer(PLAIN);
        plain.crash();
        plain.standOn(new AsksForNothing());
        plain.start();
        scenario.settles();
        return scenario;
    }

    private static long sent(Scenario scenario) {
        return scenario.peers().stream()
                .mapToLong(peer -> peer.meters().count("gossip_missed_blocks_sent"))
                .sum();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aBlockThatWasLostIsThereWithinThreeSeconds(long seed) {
        Scenario scenario = mixed(seed);
        scenario.order(12, Duration.ofMillis(500));
        scenario.within(Duration.ofSeconds(1), "everybody level", scenario.network()::allHaveEverything);
        assertThat(sent(scenario)).isZero();

        Runnable heal = scenario.network().separate(List.of(scenario.peer(PLAIN)), Direction.IN);
        scenario.order(1, Duration.ofMillis(300));
        heal.run();
        scenario.order(1);

        scenario.within(Duration.ofSeconds(3), "everybody level", scenario.network()::allHaveEverything);
        assertThat(sent(scenario)).isEqualTo(1);
    }
}
