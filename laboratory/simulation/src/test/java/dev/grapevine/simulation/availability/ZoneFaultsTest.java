package dev.grapevine.simulation.availability;

import static dev.grapevine.proto.health.Provoked.assertRaised;
import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.gossipservice.health.ReplicationFindings;
import dev.grapevine.proto.extension.MemberProperties;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.simulation.BlockTraffic;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.Sites;
import dev.grapevine.simulation.availability.SitesNetwork.Supply;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These are the faults of zones and of peers that pull which {@link LongLineTest} does not draw. */
class ZoneFaultsTest {
    private static List<HealthFinding> findingsOf(List<SimulatedPeer> peers) {
        return peers.stream()
                .flatMap(peer -> ReplicationFindings.of(peer.channel().orElseThrow()).stream())
                .toList();
    }

    @Test
    @Provokes("leader_behind")
    void aLeaderOnAThinLineHasAFindingUntilItIsLevel() {
        SitesNetwork sites = new SitesNetwork(1, Supply.ELECTED, true);
        sites.troubled().line().setRate(2.0 * sites.blockBytes);

        sites.order(40);

        assertRaised("leader_behind", findingsOf(sites.troubled().peers()));
        assertThat(findingsOf(sites.scenario.peers()))
                .hasSameSizeAs(sites.troubled().peers());
        sites.troubled().line().setRate(1e9);
        sites.order(20);
        assertThat(findingsOf(sites.scenario.peers())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void peersWhoseStreamsAreSilentGetTheBlockBeforeTheyNoticeThat(boolean isLabelled) {
        SitesNetwork sites = new SitesNetwork(2, Supply.EVERY_PEER_PULLS, isLabelled);
        List<SimulatedPeer> peers = sites.scenario.peers();
        sites.scenario.network().ordering().drop(SimulatedNetwork.addresses(peers.subList(1, peers.size())));

        sites.scenario.order(1);

        sites.scenario.allBlocksArriveWithin(Duration.ofMillis(2500));
    }

    @Test
    void labelsThatChangeWhilePeersRunCostNoBlock() {
        Scenario scenario = Scenario.running(1, 5);
        SplittableRandom random = new SplittableRandom(1);

        for (int change = 0; change < 30; change++) {
            SimulatedPeer peer = scenario.peer(random.nextInt(5));
            ByteString label = MemberProperties.newBuilder()
                    .putProperties("zone", "zone" + random.nextInt(3))
                    .build()
                    .toByteString();
            peer.loop().execute(() -> peer.node().discovery().updateMetadata(label));
            scenario.order(1);
            scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
            scenario.network().run(Duration.ofMillis(random.nextInt(3000)));
        }
    }

    @Test
    void aFollowerOfSeveralStaticLeadersGetsOneCopy() {
        Scenario scenario = Scenario.starting(1, 0, ORG1);
        SimulatedNetwork network = scenario.network();
        network.addPeers(
                ORG1,
                4,
                settings ->
                        settings.with(ElectionKeys.USE_LEADER_ELECTION, false).with(ElectionKeys.ORG_LEADER, true));
        network.addPeer(ORG1, 4, settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false))
                .start();
        network.run(Duration.ofSeconds(20));
        BlockTraffic traffic = new BlockTraffic();
        network.observe(traffic::see);

        scenario.order(10, Duration.ofMillis(500));

        assertThat(network.allHaveEverything()).isTrue();
        assertThat(traffic.pushed() + traffic.transferred()).isEqualTo(10);
    }

    /** Returns the bytes that reach two Go followers without state transfer, beside a static leader and four Grapevine followers. */
    private static long bytesForGoFollowers(List<String> zones, boolean goLeads) {
        Scenario scenario = Scenario.starting(1, 0, ORG1);
        SimulatedNetwork network = scenario.network();
        Sites.Line toGoPeers = new Sites.Line(Duration.ofMillis(2), 1e9);
        for (int number = 0; number < 7; number++) {
            boolean leads = number == 0;
            SimulatedPeer peer = network.addPeer(
                    ORG1,
                    number,
                    settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false)
                            .with(ElectionKeys.ORG_LEADER, leads));
            if (number > 4) {
                network.sites().place(ModelledGoPeer.withoutStateTransfer(peer), toGoPeers);
            } else if (goLeads && leads) {
                ModelledGoPeer.of(peer);
            } else {
                Scenario.label(peer, zones.get(number % zones.size()));
            }
            if (leads) {
                peer.reconfigure(Scenario::pushingToAll);
            }
            peer.start();
        }
        network.run(Duration.ofSeconds(40));
        toGoPeers.takeCarried();
        for (int block = 0; block < 40; block++) {
            scenario.orderOfSize(1, 20_000);
            network.run(Duration.ofMillis(50));
        }
        scenario.allBlocksArriveWithin(Duration.ofSeconds(10));
        return toGoPeers.takeCarried();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void goFollowersGetEveryBlockAndNoMoreCopiesThanWithoutLabels(boolean goLeads) {
        assertThat(bytesForGoFollowers(List.of("east", "west"), goLeads))
                .isLessThanOrEqualTo(bytesForGoFollowers(List.of(""), goLeads) * 105 / 100);
    }
}
