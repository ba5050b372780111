package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.lab.FabricNetwork.CHANNEL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.Grapevine;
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
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.client.ChaincodeEvent;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Two peers that keep 1,000 blocks share a bucket, and serve the whole chain from it. A Go peer of the other organisation is the reference. */
@FabricScenario
@EnabledIfSystemProperty(
        named = SeaweedFs.PROGRAM,
        matches = ".+",
        disabledReason = "needs SeaweedFS: give -Dinterop.weed=PROGRAM")
class SharedBucketTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final int KEPT = 1000;
    private static final String FIRST_GROUP = CHANNEL + "/000000000000";
    private static final String SECOND_GROUP = CHANNEL + "/000000001000";

    private final List<String> events = new ArrayList<>();
    private FabricNetwork network;
    private SeaweedFs store;
    private GrapevineNode first;
    private GrapevineNode second;

    @Test
    void theWholeChainIsServedThroughKillsAndACorruptedObject() throws Exception {
        try (FabricNetwork started = FabricNetwork.start("shared-bucket");
                SeaweedFs weed = new SeaweedFs(started.folder())) {
            network = started;
            store = weed;
            store.create();
            startPeers();
            try (SampleChaincode chaincode =
                    SampleChaincode.install(network, List.of(network.peer0(), network.peer0OfOrg2(), first))) {
                chaincode.define("sample", SampleChaincode.EITHER);
                new ChannelAdministration(network).change(ConfigEdits.batchCount(1));
                bothPeersPruneIntoOneSegment();
                aPeerIsKilledWhileItPrunes();
                commitsContinueWhileTheStoreIsDead();
            }
            theOtherPeerReplacesACorruptedObject();
            List<ByteString> chain = replay(network.peer0OfOrg2());
            for (GrapevineNode peer : List.of(first, second)) {
                assertThat(replay(peer)).isEqualTo(chain);
                assertThat(chaincodeEvents(peer)).isEqualTo(events);
            }
            assertThat(replay(newGoPeer())).isEqualTo(chain);
        }
    }

    private void startPeers() {
        Map<String, String> variables = new HashMap<>(store.variables());
        variables.put("CORE_LEDGER_RETENTION_BLOCKS", Integer.toString(KEPT));
        second = network.replace(network.peer1());
        second.stop();
        second.start(variables);
        first = network.joinGrapevine(variables);
    }

    private void bothPeersPruneIntoOneSegment() throws Exception {
        grow(1300, first, second);
        Await.until(
                SOON,
                "the retention prunes both peers",
                () -> first.log().says("Pruned blocks") && second.log().says("Pruned blocks"));
        assertThat(store.list(FIRST_GROUP)).hasSize(1);
    }

    private void aPeerIsKilledWhileItPrunes() throws Exception {
        second.kill();
        grow(2000, first);
        CompletableFuture<Boolean> pruning = CompletableFuture.supplyAsync(() -> prune(first));
        Await.until(
                SOON,
                "a second segment is uploaded",
                () -> !store.list(SECOND_GROUP).isEmpty());
        first.kill();
        Figures.note("the pruning had ended before the kill", pruning.join().toString());
        first.start();
        Await.until(SOON, "the pruning is repeated", () -> prune(first));
        assertThat(replay(first)).isEqualTo(replay(network.peer0OfOrg2()));
    }

    private void commitsContinueWhileTheStoreIsDead() throws Exception {
        store.kill();
        grow(200, first);

        assertThat(prune(first)).isFalse();
        assertThatThrownBy(() -> replay(first)).hasMessageContaining("SERVICE_UNAVAILABLE");
        assertThatThrownBy(() -> chaincodeEvents(first)).hasMessageContaining("UNAVAILABLE");
        assertThat(first.metric("ledger_archive_failures").orElse(0)).isPositive();

        store.restart();
        Await.until(SOON, "the pruning succeeds again", () -> prune(first));
    }

    /** The second peer has not pruned these blocks yet, so it must not rely on the first peer's object. */
    private void theOtherPeerReplacesACorruptedObject() throws IOException {
        store.corrupt(SECOND_GROUP);
        List<ByteString> received = new ArrayList<>();
        assertThatThrownBy(() -> replay(first, received)).hasMessageContaining("SERVICE_UNAVAILABLE");
        assertThat(received)
                .hasSizeBetween(1000, 1999)
                .isEqualTo(replay(network.peer0OfOrg2()).subList(0, received.size()));

        second.start();
        FabricNetwork.awaitHeight(SOON, first.height(), List.of(second));
        Await.until(SOON, "the second peer prunes", () -> prune(second));
    }

    /** Returns a Go peer that has joined with the genesis block while only the two pruned peers ran. */
    private GoPeer newGoPeer() {
        GoPeer peer = network.peer0();
        peer.wipe();
        network.peer0OfOrg2().stop();
        network.ordering().names().forEach(network.ordering()::stop);
        peer.start();
        Figures.note(
                "a new Go peer catches up from archived blocks",
                FabricNetwork.awaitHeight(SOON, first.height(), List.of(peer)));
        return peer;
    }

    /** Commits a transaction with an event, and then so many blocks. */
    private void grow(int blocks, LabPeer... peers) throws Exception {
        FabricNetwork.awaitHeight(SOON, network.peer0OfOrg2().height(), List.of(peers));
        String value = "value " + events.size();
        try (GatewayConnection client = GatewayConnection.open(first, "User1")) {
            client.network().getContract("sample").submitTransaction("put", "key", value);
        }
        events.add(value);
        long height = first.height() + blocks;
        network.submit(blocks, 3000);
        FabricNetwork.awaitHeight(SOON, height, List.of(peers));
        FabricNetwork.awaitHeight(SOON, height, List.of(network.peer0OfOrg2()));
    }

    private static boolean prune(GrapevineNode peer) {
        List<String> words = List.of(
                "ledger",
                "prune",
                "--keep=" + KEPT,
                "--channel=" + CHANNEL,
                "--peer=" + peer.address(),
                "--identity=" + peer.organisation().user("Admin"),
                "--msp-id=" + peer.organisation().mspId().name());
        return Grapevine.run(new PrintWriter(new StringWriter()), words) == 0;
    }

    /** Returns the hashes of all blocks that Fabric's client gets as events, including their signatures, validation codes and commit hashes. */
    private static List<ByteString> replay(LabPeer peer) {
        List<ByteString> hashes = new ArrayList<>();
        replay(peer, hashes);
        return hashes;
    }

    private static void replay(LabPeer peer, List<ByteString> hashes) {
        try (GatewayConnection client = GatewayConnection.open(peer, "User1");
                CloseableIterator<Block> blocks = client.network()
                        .newBlockEventsRequest()
                        .startBlock(0)
                        .build()
                        .getEvents(options -> options.withDeadlineAfter(SOON.toSeconds(), TimeUnit.SECONDS))) {
            for (long left = peer.height(); left > 0; left--) {
                hashes.add(Sha256.of(blocks.next().toByteString()));
            }
        }
    }

    private List<String> chaincodeEvents(LabPeer peer) {
        List<String> payloads = new ArrayList<>();
        try (GatewayConnection client = GatewayConnection.open(peer, "User1");
                CloseableIterator<ChaincodeEvent> stream = client.network()
                        .newChaincodeEventsRequest("sample")
                        .startBlock(0)
                        .build()
                        .getEvents(options -> options.withDeadlineAfter(SOON.toSeconds(), TimeUnit.SECONDS))) {
            while (payloads.size() < events.size()) {
                payloads.add(new String(stream.next().getPayload(), UTF_8));
            }
        }
        return payloads;
    }
}
