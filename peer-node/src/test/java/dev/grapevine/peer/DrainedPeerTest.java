package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.health.Provokes;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("system")
class DrainedPeerTest {
    @TempDir
    Path folder;

    private TestNetwork network;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(folder);
    }

    @AfterEach
    void stop() throws InterruptedException {
        network.close();
    }

    @Test
    @Provokes("stopping")
    void aDrainedLeaderHandsOverAndReportsACommitAfterItsPortHasClosed() throws Exception {
        String address = TestNetwork.freeAddress();
        GossipPeer leaving = network.start(
                network.options(0, address).with(Map.of("peer.shutdown.delay", "1ms", "peer.shutdown.timeout", "8s")));
        leaving.join(network.genesis).join();
        eventually(() -> assertThat(leads(leaving)).isTrue());
        PrometheusMeters ofStaying = new PrometheusMeters();
        GossipPeer staying = network.start(network.options(1, TestNetwork.freeAddress(), address), ofStaying);
        staying.join(network.genesis).join();
        eventually(() -> assertThat(staying.peers(CHANNEL).join())
                .flatMap(ChannelPeer::chaincodes)
                .isNotEmpty());
        assertThat(leaving.readiness().join()).isEmpty();
        ManagedChannel connection = network.connect(address);
        try {
            Future<CommitStatusResponse> status = statusOf(transaction("last"), connection);
            // The response to a later call on the same connection shows that the peer has the first call.
            network.submit(transaction("first"));
            statusOf(transaction("first"), connection).get();

            CompletableFuture<Void> drained = leaving.drain();

            assertThat(leaving.readiness().join())
                    .extracting(FailedCheck::reason)
                    .containsExactly("is stopping");
            assertRaised("stopping", leaving.findings().join());
            eventually(() -> assertThat(ofStaying.scrape()).containsPattern("deliver_client_connected\\{.*} 1"));
            eventually(() -> assertThat(staying.peers(CHANNEL).join())
                    .hasSize(1)
                    .flatMap(ChannelPeer::chaincodes)
                    .isEmpty());
            eventually(() -> assertThatThrownBy(
                            () -> new Socket(InetAddress.getLoopbackAddress(), leaving.port()).close())
                    .isInstanceOf(ConnectException.class));
            assertThat(leaving.liveness().join()).isEmpty();
            assertThat(drained).isNotDone();
            network.submit(transaction("last"));
            assertThat(status.get().getBlockNumber()).isEqualTo(2);
            drained.get();
        } finally {
            connection.shutdownNow();
        }
    }

    @Test
    @Tag("full")
    void aPeerWhoseReadinessNobodyAsksForSkipsTheDelay() throws IOException {
        GossipPeer peer =
                network.start(network.options(0, TestNetwork.freeAddress()).with("peer.shutdown.delay", "1h"));
        peer.join(network.genesis).join();

        assertThat(peer.drain()).succeedsWithin(Duration.ofSeconds(30));
        peer.close();
        assertThat(peer.drain()).isCompleted();
    }

    private static boolean leads(GossipPeer peer) {
        return peer.status(CHANNEL).join().orElseThrow().leader();
    }

    private Envelope transaction(String content) {
        return SignedEnvelope.of(
                CHANNEL,
                HeaderType.ENDORSER_TRANSACTION,
                ByteString.copyFromUtf8(content),
                network.org1.identity(network.user()));
    }

    private Future<CommitStatusResponse> statusOf(Envelope transaction, ManagedChannel connection) throws IOException {
        SigningIdentity user = network.org1.identity(network.user());
        ByteString header =
                Payload.parseFrom(transaction.getPayload()).getHeader().getChannelHeader();
        ByteString request = CommitStatusRequest.newBuilder()
                .setChannelId(CHANNEL.name())
                .setTransactionId(ChannelHeader.parseFrom(header).getTxId())
                .setIdentity(user.serialized())
                .build()
                .toByteString();
        return GatewayGrpc.newFutureStub(connection)
                .commitStatus(SignedCommitStatusRequest.newBuilder()
                        .setRequest(request)
                        .setSignature(user.sign(request))
                        .build());
    }
}
