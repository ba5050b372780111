package dev.grapevine.simulation;

import static dev.grapevine.proto.health.Provoked.assertRaised;
import static dev.grapevine.simulation.Scenario.ORG1;
import static dev.grapevine.simulation.Scenario.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.health.HealthWatch;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.ChannelTrust;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.simulation.scenario.Behaviour;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Peers report their own health while things happen to the network. */
class HealthTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Map<SimulatedPeer, Supplier<List<ActiveCondition>>> watches = new LinkedHashMap<>();

    /** Starts a peer's watch, and returns a reader of the conditions that fail its health check. */
    static Supplier<List<ActiveCondition>> conditionsOf(SimulatedPeer peer) {
        Map<ChannelId, Conditions> channels = new TreeMap<>();
        HealthWatch watch = new HealthWatch(
                peer.loop(), peer.node(), channel -> Optional.of(channels.computeIfAbsent(channel, Conditions::new)));
        peer.loop().execute(watch::start);
        return () -> {
            watch.report();
            return channels.values().stream()
                    .flatMap(Conditions::active)
                    .filter(active -> active.condition().rule(Operation.READY) == Rule.NO)
                    .toList();
        };
    }

    private void watch(SimulatedPeer peer) {
        watches.put(peer, conditionsOf(peer));
    }

    private List<ActiveCondition> failures(SimulatedPeer peer) {
        return watches.get(peer).get();
    }

    private List<HealthFinding> findings(SimulatedPeer peer) {
        return failures(peer).stream()
                .flatMap(active -> active.toFinding().stream())
                .toList();
    }

    private void everybodyIsWellFor(int minutes, Scenario scenario) {
        for (int second = 0; second < 60 * minutes; second += 5) {
            scenario.network().run(Duration.ofSeconds(5));
            assertThat(scenario.network().running())
                    .allSatisfy(peer -> assertThat(failures(peer))
                            .as(
                                    "%s after %s",
                                    peer.address(), scenario.network().now())
                            .isEmpty());
        }
    }

    @Test
    void aPeerThatOnlyWaitsForOthersIsWell() {
        Scenario scenario = Scenario.starting(31, 5, ORG1);
        scenario.peers().forEach(this::watch);
        everybodyIsWellFor(3, scenario);

        scenario.network().cutOffFromOrdering(scenario.peers());
        scenario.order(10);
        everybodyIsWellFor(5, scenario);

        scenario.network().cutOffFromOrdering(List.of());
        everybodyIsWellFor(3, scenario);
        assertThat(scenario.network().allHaveEverything()).isTrue();
    }

    @Test
    void aPeerThatIsCutOffOrCatchesUpIsWell() {
        Scenario scenario = Scenario.running(32, 4);
        scenario.peers().forEach(this::watch);
        SimulatedPeer late = scenario.peer(2);

        late.crash();
        scenario.order(1000);
        everybodyIsWellFor(1, scenario);
        late.start();
        watch(late);
        everybodyIsWellFor(2, scenario);

        scenario.network().partition(List.of(late));
        scenario.order(100);
        everybodyIsWellFor(3, scenario);
        scenario.network().heal();
        everybodyIsWellFor(3, scenario);
    }

    /** Reads every configuration as one in maintenance mode. */
    private record InMaintenance(ChannelTrust usual) implements ChannelTrust {
        private static ChannelSettings edit(ChannelSettings read) {
            return new ChannelSettings(
                    read.channel(),
                    read.sequence(),
                    read.block(),
                    read.organisations(),
                    read.orderers(),
                    0,
                    true,
                    List.of());
        }

        @Override
        public MessageCrypto crypto() {
            return usual.crypto();
        }

        @Override
        public Verdict<ChannelSettings> open(ChannelId channel, ByteString configBlock) {
            return usual.open(channel, configBlock).map(InMaintenance::edit);
        }

        @Override
        public Verdict<ChannelSettings> succeed(VerifiedBlock configBlock) {
            return usual.succeed(configBlock).map(InMaintenance::edit);
        }

        @Override
        public void close(ChannelId channel) {
            usual.close(channel);
        }
    }

    @Test
    void aPeerThatPassesThroughTheBlocksOfAPastMaintenanceIsWell() {
        Scenario scenario = Scenario.running(37, 1);
        SimulatedPeer lone = scenario.peer(0);
        lone.crash();
        lone.standOn(new SimulatedPeer.Surroundings() {
            @Override
            public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
                return new PeerPorts(
                        usual.member(),
                        new InMaintenance(usual.trust()),
                        usual.orderers(),
                        usual.channelTlsRoots(),
                        usual.deliverTlsHash());
            }

            @Override
            public Ledger ledger(Ledger usual) {
                return usual;
            }
        });
        lone.start();
        watch(lone);

        scenario.network().run(MINUTE);
        for (int block = 0; block < 10; block++) {
            scenario.orderConfiguration();
            scenario.network().run(Duration.ofSeconds(2));
            assertThat(failures(lone)).isEmpty();
        }

        scenario.network().run(Duration.ofSeconds(10));
        assertThat(findings(lone)).singleElement().asString().contains("is in maintenance mode");
    }

    /** The ledger of a lone peer, which finishes one commit at a time, when the test says so. */
    private static final class HeldLedger implements Ledger, SimulatedPeer.Surroundings {
        private final Queue<Runnable> appends = new ArrayDeque<>();
        private Ledger disk;

        @Override
        public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
            return usual;
        }

        @Override
        public Ledger ledger(Ledger usual) {
            disk = usual;
            return this;
        }

        @Override
        public long height() {
            return disk.height();
        }

        @Override
        public ByteString lastHash() {
            return disk.lastHash();
        }

        @Override
        public Optional<String> activity() {
            return Optional.of("syncing");
        }

        @Override
        public void append(VerifiedBlock block, Consumer<Throwable> done) {
            appends.add(() -> disk.append(block, done));
        }

        @Override
        public void read(long first, long last, long maxBytes, BiConsumer<List<ByteString>, Throwable> done) {
            disk.read(first, last, maxBytes, done);
        }
    }

    @Test
    @Provokes("not_committing")
    void aPeerThatCommitsSlowlyIsWellAndOneThatHasStoppedSaysWhatItIsDoing() {
        Scenario scenario = Scenario.running(36, 1);
        SimulatedPeer lone = scenario.peer(0);
        HeldLedger ledger = new HeldLedger();
        lone.crash();
        lone.standOn(ledger);
        lone.start();
        watch(lone);
        everybodyIsWellFor(2, scenario);

        scenario.order(5);
        for (int block = 1; block <= 4; block++) {
            scenario.network().run(Duration.ofSeconds(50));
            assertThat(failures(lone)).isEmpty();
            lone.loop().execute(ledger.appends.remove());
        }

        scenario.network().run(Duration.ofSeconds(95));
        assertThat(failures(lone))
                .singleElement()
                .satisfies(
                        failure -> assertThat(failure.reason())
                                .isEqualTo(
                                        "has stopped committing: block 5 has waited for 90 seconds, and the committing thread is syncing"));
        assertRaised("not_committing", findings(lone));

        lone.loop().execute(ledger.appends.remove());
        everybodyIsWellFor(2, scenario);
    }

    @Test
    @Provokes("falling_behind")
    void aPeerThatFallsBehindIsWellAgainOnAFasterDisk() {
        Scenario scenario = Scenario.running(37, 1);
        SimulatedPeer lone = scenario.peer(0);
        HeldLedger ledger = new HeldLedger();
        lone.crash();
        lone.standOn(ledger);
        lone.start();
        watch(lone);

        // The ledger commits one block while three are ordered.
        for (int round = 0; round < 60 && failures(lone).isEmpty(); round++) {
            scenario.order(3);
            scenario.network().run(Duration.ofSeconds(40));
            lone.loop().execute(ledger.appends.remove());
        }
        assertThat(failures(lone)).map(ActiveCondition::condition).containsExactly(Condition.FALLING_BEHIND);
        assertRaised("falling_behind", findings(lone));

        while (!ledger.appends.isEmpty()) {
            lone.loop().execute(ledger.appends.remove());
            scenario.network().run(Duration.ofMillis(100));
        }
        scenario.network().run(Duration.ofSeconds(10));
        assertThat(lone.height()).isEqualTo(scenario.network().ordered());
        assertThat(failures(lone)).isEmpty();
    }

    @Test
    void aPeerThatExaggeratesItsHeightRaisesNoAlarm() {
        Scenario scenario = Scenario.running(33, 4);
        SimulatedPeer liar = scenario.peer(3);
        liar.crash();
        liar.misbehave(Behaviour.LIE);
        liar.start();
        scenario.peers().forEach(this::watch);

        scenario.order(20, Duration.ofSeconds(1));

        everybodyIsWellFor(5, scenario);
    }

    @Test
    void aPeerThatNoOrderingNodeGivesBlocksSaysSo() {
        Scenario scenario = Scenario.running(35, 1);
        SimulatedPeer lone = scenario.peer(0);
        watch(lone);

        scenario.network().ordering().withholdAll(true);
        scenario.order(3);
        scenario.network().run(MINUTE.multipliedBy(2));

        assertThat(failures(lone))
                .singleElement()
                .satisfies(failure -> assertThat(failure.reason()).contains("at height 1 while other nodes are at 4"));
        scenario.network().ordering().mend();
        scenario.network().run(MINUTE);
        assertThat(failures(lone)).isEmpty();
    }

    @Test
    @Provokes("stalled")
    void aPeerThatGetsNoBlocksWhileAnotherHasThemSaysSo() {
        Scenario scenario = Scenario.runningTwoOrganisations(34, 1);
        SimulatedPeer miser = scenario.leader(ORG1);
        SimulatedPeer poor = scenario.leader(ORG2);
        miser.crash();
        miser.misbehave(Behaviour.WITHHOLD);
        miser.start();
        scenario.settles();
        scenario.peers().forEach(this::watch);

        scenario.network().cutOffFromOrdering(List.of(poor));
        scenario.order(3);
        scenario.network().run(MINUTE.multipliedBy(2));

        assertThat(failures(miser)).isEmpty();
        assertThat(failures(poor))
                .singleElement()
                .satisfies(
                        failure -> assertThat(failure.reason())
                                .startsWith(
                                        "is stalled: it has had no block for 2 minutes at height 1 while other nodes are at 4"));
        assertRaised("stalled", findings(poor));

        scenario.network().cutOffFromOrdering(List.of());
        scenario.network().run(MINUTE);
        assertThat(failures(poor)).isEmpty();
    }
}
