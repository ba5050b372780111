package dev.grapevine.simulation.availability;

import static dev.grapevine.proto.health.Provoked.assertRaised;
import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import dev.grapevine.simulation.availability.SitesNetwork.Supply;
import dev.grapevine.simulation.scenario.Behaviour;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer has a finding while it is ten seconds behind another one, and only then. */
class TrailingPeersTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static List<HealthFinding> lagOf(SimulatedPeer peer) {
        return ReplicationFindings.of(peer.channel().orElseThrow()).stream()
                .filter(finding -> finding.name().endsWith("er_behind"))
                .toList();
    }

    /** Starts a static leader and two followers that never pull. The last peer is behind the line. */
    private static Scenario leaderAndFollowers(Sites.Line line) {
        Scenario scenario = Scenario.starting(1, 0, ORG1);
        scenario.network()
                .addPeer(
                        ORG1,
                        0,
                        settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                                .with(ElectionKeys.ORG_LEADER, true));
        for (int number = 1; number < 3; number++) {
            scenario.network()
                    .addPeer(
                            ORG1,
                            number,
                            settings -> ModelledGoPeer.withoutFallback(
                                    settings.with(ElectionKeys.USE_LEADER_ELECTION, false)));
        }
        scenario.network().sites().place(scenario.peer(2), line);
        scenario.peers().forEach(SimulatedPeer::start);
        scenario.network().run(Duration.ofSeconds(30));
        return scenario;
    }

    @Test
    @Provokes("follower_behind")
    void aFollowerOnAThinLineNamesItsLeaderAndStaysReady() {
        Sites.Line line = new Sites.Line(Duration.ofMillis(20), 200_000);
        Scenario scenario = leaderAndFollowers(line);
        SimulatedPeer follower = scenario.peer(2);

        for (int second = 0; second < 60; second++) {
            scenario.orderOfSize(1, 100_000);
            scenario.network().run(SECOND);
            assertThat(second >= 10 || lagOf(follower).isEmpty())
                    .as("too early")
                    .isTrue();
        }

        assertRaised("follower_behind", lagOf(follower), "gets its blocks late");
        assertThat(lagOf(follower)).singleElement().satisfies(finding -> {
            assertThat(finding.reason())
                    .endsWith("its source is the peer " + scenario.peer(0).address());
            assertThat(finding.unready()).isFalse();
        });
        assertThat(scenario.peers().subList(0, 2))
                .flatMap(TrailingPeersTest::lagOf)
                .isEmpty();
        line.setRate(1e9);
        scenario.allBlocksArriveWithin(Duration.ofMinutes(5));
        scenario.network().run(SECOND);
        assertThat(lagOf(follower)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Supply.class)
    void everyPeerOfASiteOnAThinLineNamesASource(Supply supply) {
        SitesNetwork sites = new SitesNetwork(1, supply, true);
        sites.troubled().line().setRate(2.0 * sites.blockBytes);

        sites.order(40);

        for (SimulatedPeer peer : sites.scenario.peers()) {
            assertThat(lagOf(peer))
                    .hasSize(sites.troubled().peers().contains(peer) ? 1 : 0)
                    .allMatch(finding -> finding.reason().contains("its source is the "));
        }
    }

    @Test
    void aPeerWithASlowDiskBlamesItsCommits() {
        Scenario scenario = Scenario.running(1, 3);
        SimulatedPeer slow = scenario.peer(2);
        slow.crash();
        slow.loseDisk();
        slow.syncIn(Duration.ofSeconds(40));
        slow.start();
        scenario.settles();

        scenario.order(30, SECOND);

        assertThat(lagOf(slow))
                .singleElement()
                .matches(finding -> finding.reason().startsWith("commits its blocks late"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5})
    void aPeerThatLiesAboutItsHeightRaisesNoFinding(int blocksASecond) {
        Scenario scenario = Scenario.running(33, 4);
        SimulatedPeer liar = scenario.peer(3);
        liar.crash();
        liar.misbehave(Behaviour.LIE);
        liar.start();

        for (int second = 0; second < 60; second++) {
            scenario.order(blocksASecond);
            scenario.network().run(SECOND);
            assertThat(scenario.peers().subList(0, 3))
                    .flatMap(TrailingPeersTest::lagOf)
                    .as("second %d", second)
                    .isEmpty();
        }
    }

    @Test
    void aBusyPeerThatIsAlwaysAFewBlocksBehindHasNoFinding() {
        Scenario scenario = leaderAndFollowers(new Sites.Line(Duration.ofMillis(400), 1e9));

        for (int tenth = 0; tenth < 300; tenth++) {
            scenario.order(1);
            scenario.network().run(Duration.ofMillis(100));
            assertThat(scenario.peers()).flatMap(TrailingPeersTest::lagOf).isEmpty();
        }
    }

    @Test
    void aLongCatchUpHasOnlyItsOwnFinding() {
        Scenario scenario = leaderAndFollowers(new Sites.Line(Duration.ofMillis(20), 2e6));
        SimulatedPeer late = scenario.peer(2);
        late.crash();
        scenario.orderOfSize(400, 20_000);
        scenario.network().run(Duration.ofSeconds(10));
        late.start();

        int seconds = 0;
        for (; !late.hasEverything() && seconds < 120; seconds++) {
            scenario.network().run(SECOND);
            assertThat(lagOf(late)).isEmpty();
        }
        assertThat(seconds).isBetween(20, 119);
    }
}
