package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Leadership;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Org1 has two nodes of ours and a Go peer: whichever leads and is killed, a node of ours leads in its place soon. */
@FabricScenario
class LeaderDeathsTest {
    private static final int DEATHS = 5;
    /** Fabric's own bound is {@link Leadership#BOUND}. */
    private static final Duration BOUND = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofSeconds(60);

    /** Its PKI-ID is the lowest, so that it keeps the lead once it has it. */
    @Test
    void aDeadGoPeerIsReplacedWithinSeconds() {
        try (FabricNetwork network = FabricNetwork.start("leader-deaths-go")) {
            List<LabPeer> ours = List.of(network.replace(network.peer0()), network.joinGrapevine());
            killLeaders(network, List.of(network.peer1()), ours);
        }
    }

    /** The Go peer's PKI-ID is the highest. */
    @Test
    void aDeadNodeOfOursIsReplacedWithinSeconds() {
        try (FabricNetwork network = FabricNetwork.start("leader-deaths-ours")) {
            List<LabPeer> ours = List.of(network.replace(network.peer1()), network.joinGrapevine());
            killLeaders(network, ours, List.of(network.peer0()));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private static void killLeaders(FabricNetwork network, List<LabPeer> leading, List<LabPeer> others) {
        List<LabPeer> all = new ArrayList<>(leading);
        all.addAll(others);
        List<Duration> gaps = new ArrayList<>();
        for (int death = 0; death < DEATHS; death++) {
            // Those that stand still lose the lead, and do not get it back from a lower PKI-ID.
            others.forEach(LabPeer::pause);
            Leadership.await(leading);
            others.forEach(LabPeer::resume);
            FabricNetwork.awaitMembers(SOON, all.size(), all);
            // A peer that has just started and has not heard a declaration yet holds an ordinary election.
            Await.until(SOON, "our nodes know the only leader", () -> agree(all));
            LabPeer leader = Leadership.awaitOne(all);
            assertThat(leading).contains(leader);
            ProcessHandle.of(leader.pid()).orElseThrow().destroyForcibly();
            gaps.add(
                    Leadership.await(all.stream().filter(peer -> peer != leader).toList()));
            Figures.note("a leader died, " + leader + ": without one for", gaps.get(death));
            leader.start();
        }
        network.submit(20, 500);
        long height = network.peer0OfOrg2().height();
        FabricNetwork.awaitHeight(SOON, height, all);
        for (LabPeer peer : all) {
            ChainComparison.assertSameChain(network.peer0OfOrg2(), peer, height);
        }
        assertThat(gaps).allMatch(gap -> gap.compareTo(BOUND) <= 0);
    }

    private static boolean agree(List<LabPeer> peers) {
        List<? extends LabPeer> leaders = Leadership.leaders(peers);
        return leaders.size() == 1 && peers.stream().allMatch(peer -> knows(peer, leaders.get(0)));
    }

    /** Go peers do not show whom they follow. */
    private static boolean knows(LabPeer peer, LabPeer leader) {
        return !(peer instanceof GrapevineNode node) || node.page().contains("\"leader\":\"" + leader.pkiId());
    }
}
