package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import io.grpc.ManagedChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole peers, one of which takes a snapshot that another joins with. */
@Tag("system")
class SnapshotPeerTest {
    @TempDir
    Path folder;

    @Test
    void whoJoinsWithASnapshotGoesOnAsTheOthersDo() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            String first = TestNetwork.freeAddress();
            PeerOptions options = network.options(0, first);
            GossipPeer one = network.start(options);
            one.join(network.genesis).join().value();
            network.submit("first");
            eventually(() -> assertThat(height(one)).isEqualTo(2));

            takeSnapshot(network, first, 2);
            network.submit("second");
            Path snapshot = options.loaded().snapshots().resolve("completed/mychannel/2");
            eventually(() -> assertThat(snapshot).isDirectory());

            PeerOptions ofOther = network.options(1, TestNetwork.freeAddress(), first);
            GossipPeer other = network.start(ofOther);
            assertThat(other.join(damaged(snapshot)).join().rejection().detail())
                    .contains("public_state.data is damaged");
            assertThat(other.join(snapshot).join().value()).isEqualTo(CHANNEL);
            assertThat(other.join(snapshot).join().rejection().detail()).contains("is joined already");
            network.submit("third");

            eventually(() -> assertThat(one.block(CHANNEL, 3).join()).isPresent());
            eventually(() -> {
                Block block = one.block(CHANNEL, 3).join().orElseThrow();
                assertThat(block.getMetadata().getMetadata(4).size()).isEqualTo(34);
                assertThat(other.block(CHANNEL, 3).join()).contains(block);
            });
            assertThatThrownBy(other.block(CHANNEL, 2)::join).hasMessageContaining("starts at a later block");

            other.close();
            assertThatThrownBy(() -> StoppedPeer.change(ofOther, StoppedPeer::rebuildDatabases))
                    .hasMessageContaining("channel(s) [mychannel] that were bootstrapped from snapshot");
        }
    }

    private static long height(GossipPeer peer) {
        return peer.status(CHANNEL).join().orElseThrow().height();
    }

    private Path damaged(Path snapshot) throws Exception {
        Path copy = Files.createDirectory(folder.resolve("damaged"));
        for (String file : snapshot.toFile().list()) {
            Files.copy(snapshot.resolve(file), copy.resolve(file));
        }
        Files.write(copy.resolve("public_state.data"), new byte[] {1});
        return copy;
    }

    private static void takeSnapshot(TestNetwork network, String address, long block) throws Exception {
        SigningIdentity admin = network.org1.identity(network.org1.material().admin());
        ByteString request = SnapshotRequest.newBuilder()
                .setSignatureHeader(SignatureHeader.newBuilder().setCreator(admin.serialized()))
                .setChannelId(CHANNEL.name())
                .setBlockNumber(block)
                .build()
                .toByteString();
        ManagedChannel connection = network.connect(address);
        try {
            SnapshotGrpc.newBlockingStub(connection)
                    .generate(SignedSnapshotRequest.newBuilder()
                            .setRequest(request)
                            .setSignature(admin.sign(request))
                            .build());
        } finally {
            connection.shutdownNow();
        }
    }
}
