package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.simulation.scenario.Fault;
import dev.grapevine.state.Lag;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Peers that have missed many blocks. */
@Tag("full")
class FarBehindTest {
    private static final Duration BETWEEN_BLOCKS = Duration.ofMillis(2);
    private static final int PEERS = 5;
    private static final int FIRST = 30;

    /** The peer has missed more blocks than it may be behind to keep what is pushed, while more come at 500 a second. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void itIsLevelSoonIsNotPushedToInVainAndThenIsPushedToAgain(long seed) {
        Scenario scenario = Scenario.running(seed, PEERS);
        SimulatedPeer leader = scenario.leader(ORG1);
        SimulatedPeer late = scenario.peers().stream()
                .filter(peer -> peer != leader)
                .findFirst()
                .orElseThrow();
        Runnable heal = scenario.network().separate(List.of(late), Fault.Direction.BOTH);
        scenario.order(700, BETWEEN_BLOCKS);
        heal.run();

        scenario.order(300, BETWEEN_BLOCKS);

        assertThat(lag(scenario, late)).as("blocks behind").isLessThan(50);
        assertThat(late.meters().count("gossip_state_blocks_refused", "too_far_ahead"))
                .as("verified in vain")
                .isZero();
        assertThat(late.meters().count("gossip_dropped", "block-too-far-ahead"))
                .as("sent in vain")
                .isLessThan(2 * PEERS);

        long pushed = pushed(late);
        scenario.order(200, BETWEEN_BLOCKS);

        assertThat(pushed(late) - pushed).as("pushed of 200").isBetween(190L, 210L);
        assertThat(scenario.peers())
                .allSatisfy(peer ->
                        assertThat(lag(scenario, peer)).as("blocks behind").isLessThan(20));
    }

    @Test
    void anOrganisationWithoutALeaderGetsItsBlocksOnceOneIsConfigured() {
        Scenario scenario = Scenario.running(3, 1);
        SimulatedPeer peer = scenario.peer(0);
        restart(peer, settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false));
        scenario.order(3);
        scenario.network().run(Duration.ofMinutes(1));
        assertThat(lag(scenario, peer)).isEqualTo(3);

        restart(
                peer,
                settings ->
                        settings.with(ElectionKeys.USE_LEADER_ELECTION, false).with(ElectionKeys.ORG_LEADER, true));

        scenario.allBlocksArriveWithin(Duration.ofSeconds(10));
    }

    private static void restart(SimulatedPeer peer, UnaryOperator<SettingValues> change) {
        peer.crash();
        peer.reconfigure(change);
        peer.start();
    }

    private static long lag(Scenario scenario, SimulatedPeer peer) {
        return scenario.network().ordered() - peer.height();
    }

    private static long pushed(SimulatedPeer peer) {
        return peer.meters().count("gossip_blocks_received", "push");
    }

    private record Pruned(Ledger whole) implements Ledger {
        @Override
        public long height() {
            return whole.height();
        }

        @Override
        public long first() {
            return FIRST;
        }

        @Override
        public ByteString lastHash() {
            return whole.lastHash();
        }

        @Override
        public void append(VerifiedBlock block, Consumer<Throwable> done) {
            whole.append(block, done);
        }

        @Override
        public void read(long first, long last, long maxBytes, BiConsumer<List<ByteString>, Throwable> done) {
            whole.read(first < FIRST ? height() : first, last, maxBytes, done);
        }
    }

    private static final class Pruning implements SimulatedPeer.Surroundings {
        @Override
        public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
            return usual;
        }

        @Override
        public Ledger ledger(Ledger usual) {
            return new Pruned(usual);
        }
    }

    /** The followers have missed 40 blocks, of which their static leader has pruned 30. Without the extensions, it is like a Go peer. */
    private static Scenario pruned(int followers, boolean leaderHasExtensions) {
        AtomicInteger added = new AtomicInteger();
        Scenario scenario = Scenario.running(
                7,
                1 + followers,
                settings -> added.getAndIncrement() == 0
                        ? settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                                .with(ElectionKeys.ORG_LEADER, true)
                                .with(ExtensionKeys.EXTENSIONS, leaderHasExtensions)
                        : settings.with(ElectionKeys.USE_LEADER_ELECTION, false));
        scenario.peers().stream().skip(1).forEach(SimulatedPeer::crash);
        scenario.order(40);
        scenario.allBlocksArriveWithin(Duration.ofSeconds(10));
        SimulatedPeer leader = scenario.leader(ORG1);
        leader.crash();
        leader.standOn(new Pruning());
        scenario.peers().forEach(SimulatedPeer::start);
        return scenario;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followersOfAPrunedLeaderPullFromTheOrderingServiceUntilTheyAreServed(boolean leaderHasExtensions) {
        Scenario scenario = pruned(3, leaderHasExtensions);

        scenario.allBlocksArriveWithin(Duration.ofSeconds(60));
        scenario.order(5, Duration.ofSeconds(1));

        scenario.allBlocksArriveWithin(Duration.ofSeconds(10));
        assertThat(scenario.peers())
                .filteredOn(
                        peer -> peer.channel().orElseThrow().supply().orderer().isPresent())
                .contains(scenario.leader(ORG1))
                .as("a leader that announces no role has one stand-in")
                .hasSize(leaderHasExtensions ? 1 : 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFollowerOfAPrunedLeaderThatCannotReachTheOrderingServiceIsNotReadyAndSaysWhy(boolean leaderHasExtensions) {
        Scenario scenario = pruned(1, leaderHasExtensions);
        SimulatedPeer follower = scenario.peer(1);
        Supplier<List<ActiveCondition>> failures = HealthTest.conditionsOf(follower);

        scenario.network().cutOffFromOrdering(List.of(follower));
        scenario.network().run(Duration.ofSeconds(90));

        assertThat(follower.channel().orElseThrow().state().lag()).isEqualTo(Lag.UNSERVED);
        assertThat(failures.get())
                .map(ActiveCondition::reason)
                .singleElement()
                .asString()
                .startsWith("needs blocks that no peer serves: it is at height 1");

        scenario.network().cutOffFromOrdering(List.of());
        scenario.allBlocksArriveWithin(Duration.ofMinutes(2));
        scenario.network().run(Duration.ofSeconds(10));
        assertThat(failures.get()).isEmpty();
    }
}
