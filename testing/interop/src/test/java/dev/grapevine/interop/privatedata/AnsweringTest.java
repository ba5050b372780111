package dev.grapevine.interop.privatedata;

import static dev.grapevine.interop.privatedata.CollectionsLab.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Transaction;
import org.junit.jupiter.api.Test;

/** What Go peers get when they ask our node for private data. */
@FabricScenario
class AnsweringTest {
    /** A Go peer that asks at random leaves our node out of so many fetches once in 65,000 runs. */
    private static final int FETCHES = 16;

    @Test
    void aFormerMemberGetsTheSetsOfItsTimeAndANonMemberNone() {
        try (CollectionsLab lab = new CollectionsLab("private-entitlement")) {
            FabricNetwork network = lab.network;
            GoPeer asking = network.peer0OfOrg2();
            long before = network.peer0().height();
            new ChannelAdministration(network).change(ConfigEdits.anchors("Org1", List.of(17151, 17171)));
            FabricNetwork.awaitHeight(SOON, before + 1, network.goPeers());
            lab.define(CollectionsLab.ORG1 + ", " + CollectionsLab.ORG2);
            lab.write(network.peer0(), "moving", "as a member");
            long asMember = network.peer0().height();
            lab.define(CollectionsLab.ORG1);
            lab.write(network.peer0(), "moving", "afterwards");
            lab.write(network.peer0(), "lonely", "never");
            long height = network.peer0().height();
            lab.awaitEqual(network.peer0());

            asking.wipe();
            network.peer0().stop();
            network.peer1().stop();
            asking.start();
            FabricNetwork.awaitHeight(SOON.multipliedBy(2), height, List.of(asking));

            Map<String, String> ofItsTime = CollectionsLab.delivered(lab.node, asMember - 1, asMember);
            assertThat(ofItsTime).hasSize(1);
            Await.until(
                    SOON,
                    "the former member has its set",
                    () -> CollectionsLab.delivered(asking, asMember - 1, asMember)
                            .equals(ofItsTime));
            assertThat(CollectionsLab.delivered(lab.node, height - 2, height)).hasSize(2);
            assertThat(CollectionsLab.delivered(asking, height - 2, height)).isEmpty();
        }
    }

    @Test
    void aGoPeerThatAsksOurNodeInVainTurnsToTheNextPeerAtOnce() throws GatewayException {
        try (CollectionsLab lab = new CollectionsLab("private-refusal");
                GatewayConnection connection = GatewayConnection.forLoad(lab.network.peer0())) {
            FabricNetwork network = lab.network;
            GoPeer asking = network.peer1();
            List<Transaction> transactions = endorseForPeer0Alone(lab, connection);
            letOurNodeLag(network, lab.node);
            connection.awaitConnected();

            long height = network.peer0().height();
            for (Transaction transaction : transactions) {
                transaction.submitAsync();
                FabricNetwork.awaitHeight(SOON, ++height, List.of(asking));
            }

            double refusals =
                    lab.node.metric("gossip_privdata_retrieve_duration_count").orElse(0);
            double seconds = asking.metric("gossip_privdata_fetch_duration_sum").orElseThrow();
            Figures.note(
                    "fetches of a Go peer, those that asked our node in vain, seconds of each",
                    "%d, %.0f, %.3f".formatted(FETCHES, refusals, seconds / FETCHES));
            assertThat(refusals).isPositive();
            assertThat(asking.metric("gossip_privdata_fetch_duration_count")).hasValue(FETCHES);
            assertThat(seconds).as("less than a single wait for a silent peer").isLessThan(5);
            assertThat(CollectionsLab.delivered(asking, height - FETCHES, height))
                    .hasSize(FETCHES);
        }
    }

    /** The endorser pushes each set to the one member that is up, and dies: a Go peer would ask the endorser first. */
    private static List<Transaction> endorseForPeer0Alone(CollectionsLab lab, GatewayConnection connection) {
        FabricNetwork network = lab.network;
        network.peer1().stop();
        lab.node.stop();
        FabricNetwork.awaitMembers(SOON, 1, List.of(network.peer0OfOrg2()));
        List<Transaction> transactions = IntStream.range(0, FETCHES)
                .mapToObj(key ->
                        CollectionsLab.endorse(connection.network(), "Org2MSP", "hide", "both", "key" + key, "1"))
                .toList();
        Await.until(
                SOON,
                "all sets are pushed",
                () -> network.peer0OfOrg2()
                                .metric("gossip_privdata_send_duration_count")
                                .orElse(0)
                        >= FETCHES);
        network.peer0OfOrg2().kill();
        return transactions;
    }

    /** Our node hears of blocks only by the others' heights, seconds later. Otherwise it would have each set before the Go peer asks. */
    private static void letOurNodeLag(FabricNetwork network, GrapevineNode node) {
        Map<String, String> silentLeader = Map.of(
                "CORE_PEER_GOSSIP_USELEADERELECTION", "false",
                "CORE_PEER_GOSSIP_ORGLEADER", "true",
                "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false");
        network.peer0().stop();
        network.peer0().start(silentLeader);
        network.peer1().start(silentLeader);
        node.start(GrapevineNode.withoutFallback(
                Map.of("CORE_PEER_GOSSIP_USELEADERELECTION", "false", "CORE_PEER_GOSSIP_STATE_ENABLED", "false")));
        FabricNetwork.awaitMembers(SOON, 2, network.org1());
    }
}
