package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.ChainComparison;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Go peers run a chaincode with private data beside our node: its organisation is a member of the collection, so that it is pushed private
 * data and asked for it as any peer is.
 */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PrivateDataTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    /** A chaincode whose endorsers need nobody's acknowledgement of a value. */
    private static final String LENIENT = "lenient";
    /** One whose endorsers need that of all three others, of which our node is one. */
    private static final String STRICT = "strict";

    @AutoClose
    private FabricNetwork network;

    private GrapevineNode node;

    @AutoClose
    private SampleChaincode chaincode;

    private List<LabPeer> all;

    @BeforeAll
    void start() {
        network = FabricNetwork.start(
                "private-data",
                Map.of(
                        "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", "10s",
                        "CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL", "5s",
                        "CORE_LEDGER_PVTDATASTORE_DEPRIORITIZEDDATARECONCILERINTERVAL", "10s"));
        node = network.joinGrapevine();
        all = new ArrayList<>(network.goPeers());
        all.add(node);
        chaincode = SampleChaincode.install(network, network.goPeers());
        chaincode.defineWithPrivateData(LENIENT, 0, network.peer0().address());
        chaincode.defineWithPrivateData(STRICT, 3, network.peer0().address());
        awaitEqualChains();
    }

    private void awaitEqualChains() {
        long height = network.peer0OfOrg2().height();
        FabricNetwork.awaitHeight(SOON, height, all);
        for (GoPeer peer : network.goPeers()) {
            ChainComparison.assertSameChain(peer, node, height);
        }
    }

    @Test
    void isEndorsedThoughOurNodeMustKeepItAndReachesEveryGoPeer() {
        FabricNetwork.awaitMembers(SOON, 3, all);
        network.goPeers().forEach(peer -> peer.log().mark());
        for (int i = 0; i < 5; i++) {
            Command.Result made = chaincode.keep(STRICT, "secret" + i, network.peer0(), List.of());
            assertThat(made.exit()).as(made.errors()).isZero();
        }
        for (GoPeer peer : network.goPeers()) {
            for (int i = 0; i < 5; i++) {
                String secret = "secret" + i;
                Await.until(SOON, peer + " has " + secret, () -> chaincode.has(STRICT, secret, peer));
            }
            assertThat(peer.log().warnings(node.address())).isEmpty();
        }
        awaitEqualChains();
    }

    /** All that have the data are gone when a Go peer returns, but our node. */
    @Test
    void isHadFromOurNodeAlone() {
        GoPeer late = network.peer1();
        late.stop();
        long height = node.height() + 1;
        assertThat(chaincode.keep(LENIENT, "missed", network.peer0(), List.of()).exit())
                .isZero();
        FabricNetwork.awaitHeight(SOON, height, List.of(network.peer0(), network.peer0OfOrg2(), node));
        network.peer0().stop();
        network.peer0OfOrg2().stop();

        late.start();
        Figures.note(
                "private data that only our node has is with a Go peer after its start",
                Await.until(SOON, "it has the value", () -> chaincode.has(LENIENT, "missed", late)));

        network.peer0OfOrg2().start();
        network.peer0().start();
        awaitEqualChains();
    }
}
