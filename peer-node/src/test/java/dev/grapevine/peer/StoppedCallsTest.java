package dev.grapevine.peer;

import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.form.TransactionParser;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.CommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("system")
@Tag("full")
class StoppedCallsTest {
    @TempDir
    Path folder;

    private TestNetwork network;
    private SigningIdentity user;
    private String address;
    private ManagedChannel connection;

    @BeforeEach
    void start() throws IOException {
        network = new TestNetwork(folder);
        user = network.org1.identity(network.user());
        address = TestNetwork.freeAddress();
        connection = network.connect(address);
    }

    @AfterEach
    void stop() throws InterruptedException {
        connection.shutdownNow();
        network.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "close", "leave"})
    void waitingCallsAndListenersEndAsUnavailable(String event) throws Exception {
        GossipPeer peer = network.start(network.options(0, address).with("peer.shutdown.timeout", "100ms"));
        peer.join(network.genesis).join();
        ByteString events = ChaincodeEventsRequest.newBuilder()
                .setChannelId(CHANNEL.name())
                .setChaincodeId("basic")
                .setIdentity(user.serialized())
                .build()
                .toByteString();
        CompletableFuture<Code> listener = call(
                GatewayGrpc.getChaincodeEventsMethod(),
                SignedChaincodeEventsRequest.newBuilder()
                        .setRequest(events)
                        .setSignature(user.sign(events))
                        .build());
        CompletableFuture<Code> waiting = statusOf("never");
        // A later call that waits for a commit shows that the peer serves the earlier calls.
        Envelope transaction = SignedEnvelope.of(CHANNEL, HeaderType.ENDORSER_TRANSACTION, ByteString.EMPTY, user);
        assertThat(statusOf("").join()).isEqualTo(Code.INVALID_ARGUMENT);
        network.submit(transaction);
        assertThat(statusOf(TransactionParser.id(transaction.toByteString()).toStringUtf8())
                        .join())
                .isEqualTo(Code.OK);

        switch (event) {
            case "drain" -> peer.drain().thenCompose(drained -> peer.stop()).join();
            case "close" -> peer.close();
            default -> peer.leave(CHANNEL).join();
        }

        assertThat(List.of(listener.join(), waiting.join())).containsOnly(Code.UNAVAILABLE);
    }

    @Test
    void theStreamsOfTheDevelopmentOrdererEndAsUnavailable() {
        network.submit("connects");
        CompletableFuture<Code> stream =
                begin(network.toOrderer().newCall(AtomicBroadcastGrpc.getDeliverMethod(), CallOptions.DEFAULT));
        network.submit("follows the stream on its connection");

        network.stopOrderer();

        assertThat(stream.join()).isEqualTo(Code.UNAVAILABLE);
    }

    private CompletableFuture<Code> statusOf(String id) {
        ByteString request = CommitStatusRequest.newBuilder()
                .setChannelId(CHANNEL.name())
                .setTransactionId(id)
                .setIdentity(user.serialized())
                .build()
                .toByteString();
        return call(
                GatewayGrpc.getCommitStatusMethod(),
                SignedCommitStatusRequest.newBuilder()
                        .setRequest(request)
                        .setSignature(user.sign(request))
                        .build());
    }

    private <Q, A> CompletableFuture<Code> call(MethodDescriptor<Q, A> method, Q request) {
        ClientCall<Q, A> call = connection.newCall(method, CallOptions.DEFAULT);
        CompletableFuture<Code> end = begin(call);
        call.sendMessage(request);
        call.halfClose();
        return end;
    }

    private static <A> CompletableFuture<Code> begin(ClientCall<?, A> call) {
        CompletableFuture<Code> end = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status.getCode());
                    }
                },
                new Metadata());
        call.request(2);
        return end;
    }
}
