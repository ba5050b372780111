package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.interop.application.Application;
import dev.grapevine.interop.application.Client;
import dev.grapevine.interop.application.Submissions;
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
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.junit.jupiter.api.Test;

/** A network of Go peers is replaced one peer after the other, each in its own folder, while an application submits transactions. */
@FabricScenario
class ReplacementTest {
    private static final Duration SOON = Duration.ofMinutes(2);
    /** Transactions that must be committed after each step. */
    private static final int MORE = 5;

    private static final String FIRST = "first";
    private static final String SECOND = "second";
    private static final String PRIVATE = "private";

    @Test
    void everyGoPeerIsReplacedUnderLoadAndNothingIsLost() {
        try (FabricNetwork network = FabricNetwork.start("replacement");
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            chaincode.define(FIRST, SampleChaincode.BOTH);
            chaincode.define(SECOND, SampleChaincode.BOTH);
            chaincode.defineWithPrivateData(PRIVATE, 2, network.peer0().address());
            FabricNetwork.awaitMembers(SOON, 2, network.goPeers());
            keep(chaincode, "old", network);
            List<LabPeer> nodes = new ArrayList<>();

            int first = underLoad(network.peer1(), FIRST, load -> {
                nodes.add(replaceTwice(network, network.peer0(), load));
                // Org2 has no other peer, so its approvals can come only from this folder.
                nodes.add(replace(network, network.peer0OfOrg2(), load));
            });
            long lastOfGoPeers = network.peer1().height() - 1;
            Block judgedByGoPeer = network.peer1().block(lastOfGoPeers);
            int second = underLoad(nodes.get(0), SECOND, load -> nodes.add(replace(network, network.peer1(), load)));
            keep(chaincode, "new", network);

            long height = nodes.stream().mapToLong(LabPeer::height).max().orElseThrow();
            FabricNetwork.awaitHeight(SOON, height, nodes);
            for (LabPeer node : nodes) {
                ChainComparison.assertSameChain(nodes.get(0), node, height);
                assertThat(commitHash(node.block(lastOfGoPeers))).isNotEmpty().isEqualTo(commitHash(judgedByGoPeer));
                assertThat(commitHash(node.block(height - 1)))
                        .isNotEmpty()
                        .isEqualTo(commitHash(nodes.get(0).block(height - 1)));
                assertHasAll(node, FIRST, first);
                assertHasAll(node, SECOND, second);
                Await.until(
                        SOON,
                        node + " lacks no private data",
                        () -> node.metric("privdata_missing_oldest_seconds").orElse(-1) == 0);
            }
            Figures.note("replacement: transactions, blocks", (first + second) + ", " + height);
            assertThat(network.goPeers()).allMatch(address -> chaincode.has(PRIVATE, "old", address));
        }
    }

    /** Writes private data, and waits until it can be read at the addresses of all three peers. */
    private static void keep(SampleChaincode chaincode, String key, FabricNetwork network) {
        Command.Result made = chaincode.keep(PRIVATE, key, network.peer0(), List.of());
        assertThat(made.exit()).as(made.errors()).isZero();
        network.goPeers()
                .forEach(peer -> Await.until(SOON, peer + " has " + key, () -> chaincode.has(PRIVATE, key, peer)));
    }

    /** Takes steps while an application submits through a gateway; the number of transactions that were committed. */
    private static int underLoad(LabPeer gateway, String chaincode, Consumer<Submissions> steps) {
        try (Application application = Client.JAVA.connect(gateway);
                Submissions load = Submissions.start(application, chaincode)) {
            awaitMore(load, "at first");
            steps.accept(load);
            Figures.note("replacement: slowest transaction through " + gateway, load.stop());
            return load.committed();
        }
    }

    private static GrapevineNode replace(FabricNetwork network, GoPeer peer, Submissions load) {
        GrapevineNode node = network.takeOver(peer);
        awaitCaughtUp(network, node, load);
        return node;
    }

    /** Goes back to the Go peer in between. */
    private static GrapevineNode replaceTwice(FabricNetwork network, GoPeer peer, Submissions load) {
        replace(network, peer, load).stop();
        peer.start();
        awaitCaughtUp(network, peer, load);
        return replace(network, peer, load);
    }

    private static void awaitCaughtUp(FabricNetwork network, LabPeer peer, Submissions load) {
        awaitMore(load, "after the start of " + peer);
        FabricNetwork.awaitHeight(
                SOON,
                network.goPeers().stream().mapToLong(LabPeer::height).max().orElseThrow(),
                List.of(peer));
    }

    private static void awaitMore(Submissions load, String when) {
        int enough = load.committed() + MORE;
        Await.until(SOON, "more transactions " + when, () -> load.committed() >= enough);
    }

    private static void assertHasAll(LabPeer node, String chaincode, int committed) {
        try (Application application = Client.JAVA.connect(node)) {
            for (int number = 0; number < committed; number++) {
                assertThat(application.evaluate(chaincode, "get", "key-" + number))
                        .isEqualTo(Integer.toString(number));
            }
        }
    }

    private static ByteString commitHash(Block block) {
        return block.getMetadata().getMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE);
    }
}
