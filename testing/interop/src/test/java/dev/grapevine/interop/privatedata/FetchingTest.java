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
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Transaction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Our node fetches private data from Go peers, and they from it. The scenarios build on one another. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FetchingTest {
    private static final int BLOCKS = 100;

    @AutoClose
    private CollectionsLab lab;

    private FabricNetwork network;
    private GrapevineNode node;

    @BeforeAll
    void start() {
        lab = new CollectionsLab("private-fetching");
        network = lab.network;
        node = lab.node;
    }

    @Test
    @Order(1)
    void hasTheApprovalsOfItsOrganisationAndSetsThatNobodyPushed() {
        lab.write(network.peer0OfOrg2(), "quiet", "unpushed");

        assertThat(lab.awaitEqual(network.peer0()).keySet())
                .anyMatch(set -> set.endsWith("_lifecycle$$h_implicit_org_Org1MSP"));
        assertThat(lab.read("quiet", "unpushed")).isEqualTo("value of unpushed");
        for (LabPeer peer : List.of(node, network.peer1())) {
            assertThat(lab.command(
                            peer,
                            "lifecycle",
                            "chaincode",
                            "queryapproved",
                            "--channelID=lab",
                            "--name=" + CollectionsLab.CHAINCODE))
                    .contains("sequence: 1");
        }
    }

    @Test
    @Order(2)
    void fetchesOldSetsWhenItsOrganisationIsAdmittedAndServesAGoPeerThatIs() {
        lab.write(network.peer0OfOrg2(), "moving", "early");
        lab.define(CollectionsLab.ORG1 + ", " + CollectionsLab.ORG2);
        Await.until(
                SOON,
                "our node has the old value",
                () -> lab.read("moving", "early").equals("value of early"));

        lab.define(CollectionsLab.ORG1);
        lab.write(network.peer0(), "moving", "without Org2");
        long height = network.peer0().height();
        lab.awaitEqual(network.peer0());
        assertThat(CollectionsLab.delivered(network.peer0OfOrg2(), height - 1, height))
                .isEmpty();

        lab.define(CollectionsLab.ORG1 + ", " + CollectionsLab.ORG2);
        Await.until(
                SOON,
                "Org2 has the value",
                () -> CollectionsLab.delivered(network.peer0OfOrg2(), height - 1, height)
                        .equals(CollectionsLab.delivered(node, height - 1, height)));
    }

    @Test
    @Order(3)
    void catchesUpOnAChainWithPrivateData() {
        int transactions = Integer.getInteger("privdata.transactions", 200);
        node.wipe();
        lab.write(
                network.peer0(),
                "both",
                IntStream.range(0, transactions).mapToObj(key -> "key" + key).toArray(String[]::new));
        long height = network.peer0().height();

        network.joinGrapevine(GrapevineNode.withoutFallback(Map.of()));
        Figures.note(
                transactions + " transactions with a private write, our node",
                Await.until(SOON, "all sets", () -> node.height() >= height && lab.missing() == 0));

        assertThat(lab.awaitEqual(network.peer0())).hasSizeGreaterThan(transactions);
    }

    @Test
    @Order(4)
    void aGoPeerThatFetchesBlocksFromOursAlonePullsNothing() {
        GoPeer late = network.peer1();
        late.wipe();
        network.peer0().stop();
        network.peer0OfOrg2().stop();
        late.start(Map.of(
                "CORE_PEER_GOSSIP_USELEADERELECTION",
                "false",
                "CORE_PEER_GOSSIP_ORGLEADER",
                "false",
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                node.address(),
                "CORE_PEER_GOSSIP_STATE_CHECKINTERVAL",
                "1s"));

        long height = node.height();
        Figures.note("the same chain, a Go peer from ours", FabricNetwork.awaitHeight(SOON, height, List.of(late)));

        assertThat(late.metric("gossip_privdata_fetch_duration_count").orElse(0))
                .isZero();
        lab.awaitEqual(late);
        late.stop();
        network.goPeers().forEach(peer -> peer.start(Map.of()));
    }

    @Test
    @Order(5)
    void setsOfTwentyMebibytesArePushedPulledAndStreamed() {
        String times = Integer.toString((20 << 20) / "value of large".length());

        lab.call(network.peer0(), Stream.of("short", "quiet").map(collection ->
                new String[] {"hide", collection, "large", times}));

        assertThat(lab.awaitEqual(network.peer0()).values())
                .filteredOn(set -> set.startsWith("2097"))
                .hasSize(2);
        Figures.note(
                "resident with sets of 20 MiB and a heap of 256 MiB", "%.0f MiB".formatted(node.residentMebibytes()));
        assertThat(node.log().lines())
                .noneMatch(line -> line.contains("OutOfMemory") || line.contains("Out of memory"));
    }

    @Test
    @Order(6)
    void setsThatNobodyHasHoldUpGoPeersAndNotOurNode() throws GatewayException {
        long before = network.peer0().height();
        new ChannelAdministration(network).change(ConfigEdits.batchCount(1));
        // Our node reads from the ordering service itself, so that it does not depend on a Go leader that stands still.
        node.stop();
        node.start(Map.of("CORE_PEER_GOSSIP_USELEADERELECTION", "false", "CORE_PEER_GOSSIP_ORGLEADER", "true"));
        FabricNetwork.awaitHeight(SOON, before + 1, List.of(node, network.peer0(), network.peer0OfOrg2()));
        FabricNetwork.awaitMembers(SOON, 3, List.of(node, network.peer0OfOrg2()));
        try (GatewayConnection connection = GatewayConnection.forLoad(network.peer0())) {
            commit(endorse(connection, "short"));
            Figures.note(BLOCKS + " blocks with a set that was pushed, our node", commit(endorse(connection, "short")));
            List<Transaction> lost = endorse(connection, "lonely");
            long height = node.height();
            FabricNetwork.awaitHeight(SOON, height, network.goPeers());
            network.peer0OfOrg2().kill();
            long start = System.nanoTime();

            Figures.note(BLOCKS + " blocks with a set that nobody has, our node", commit(lost));

            assertThat(network.peer0().height()).isLessThan(height + BLOCKS);
            assertThat(lab.missing()).isEqualTo(BLOCKS);
            FabricNetwork.awaitHeight(SOON.multipliedBy(2), height + 2, List.of(network.peer0()));
            Figures.note("the first two of them, a Go peer", Duration.ofNanos(System.nanoTime() - start));
        }
    }

    private static List<Transaction> endorse(GatewayConnection connection, String collection) {
        return IntStream.range(0, BLOCKS)
                .mapToObj(key ->
                        CollectionsLab.endorse(connection.network(), "Org2MSP", "hide", collection, "key" + key, "1"))
                .toList();
    }

    /** The time from the first submission until our node has a block for each transaction. */
    private Duration commit(List<Transaction> transactions) throws GatewayException {
        long height = node.height() + transactions.size();
        long start = System.nanoTime();
        for (Transaction transaction : transactions) {
            transaction.submitAsync();
        }
        FabricNetwork.awaitHeight(SOON, height, List.of(node));
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
