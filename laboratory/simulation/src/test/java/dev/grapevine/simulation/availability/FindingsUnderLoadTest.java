package dev.grapevine.simulation.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.gossipservice.health.CatchUpWatch;
import dev.grapevine.gossipservice.health.MemberFindings;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Findings appear in time, and only with a cause. */
@Tag("full")
class FindingsUnderLoadTest {
    private final Scenario scenario = Scenario.running(1, 3);
    private final Map<PeerNode, CatchUpWatch> watches = new HashMap<>();

    private List<HealthFinding> findings(SimulatedPeer peer) {
        CatchUpWatch catchUp = watches.computeIfAbsent(peer.node(), node -> {
            CatchUpWatch watch = new CatchUpWatch(node);
            peer.loop().every(CatchUpWatch.INTERVAL, watch::look);
            return watch;
        });
        JoinedChannel channel = peer.channel().orElseThrow();
        List<HealthFinding> findings = new ArrayList<>(ReplicationFindings.of(channel));
        findings.addAll(MemberFindings.of(peer.node()));
        findings.addAll(peer.node().discovery().check());
        catchUp.finding(channel).ifPresent(findings::add);
        return findings;
    }

    private boolean has(SimulatedPeer peer, Problem problem) {
        return findings(peer).stream().anyMatch(finding -> finding.name().equals(problem.label()));
    }

    private void staysSilent(int seconds, int blocksASecond) {
        for (int second = 0; second < seconds; second++) {
            scenario.order(blocksASecond);
            scenario.network().run(Duration.ofSeconds(1));
            assertThat(scenario.peers()).flatMap(this::findings).isEmpty();
        }
    }

    @Test
    void aHealthyNetworkHasNoFindingInTenMinutesWithBursts() {
        for (int minute = 0; minute < 10; minute++) {
            staysSilent(59, 2);
            staysSilent(1, 300);
        }
    }

    @Test
    void everyPeerNamesAnOutageWithinTenSeconds() {
        staysSilent(10, 1);

        scenario.network().cutOffFromOrdering(scenario.peers());
        scenario.within(
                Duration.ofSeconds(10),
                "the findings",
                () -> scenario.peers().stream().allMatch(peer -> has(peer, Problem.ORDERING_UNAVAILABLE)));

        scenario.network().cutOffFromOrdering(List.of());
        scenario.network().run(Duration.ofSeconds(5));
        staysSilent(10, 1);
    }

    @Test
    void aBurstLeavesTheFastestPeerReady() {
        for (int number = 0; number < 3; number++) {
            SimulatedPeer peer = scenario.peer(number);
            peer.crash();
            peer.loseDisk();
            peer.syncIn(Duration.ofSeconds(1 + 2L * number));
            peer.start();
        }
        scenario.settles();
        scenario.network().run(Duration.ofSeconds(20));
        staysSilent(20, 0);
        Set<Long> unready = new TreeSet<>();

        scenario.order(2000);
        for (int second = 0; second < 60; second++) {
            scenario.network().run(Duration.ofSeconds(1));
            unready.add(scenario.peers().stream()
                    .filter(peer -> findings(peer).stream().anyMatch(HealthFinding::unready))
                    .count());
        }

        assertThat(unready).containsAnyOf(1L, 2L).doesNotContain(3L);
    }
}
