package dev.grapevine.peer;

import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.services.TestProposal;
import dev.grapevine.state.deliver.SeekRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.discovery.AuthInfo;
import org.hyperledger.fabric.protos.discovery.ConfigQuery;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.discovery.Request;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotQuery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients are told of a channel that a peer is in and cannot open. */
@Tag("system")
class UnopenedChannelTest {
    @TempDir
    Path folder;

    private TestNetwork network;
    private ManagedChannel connection;

    @BeforeEach
    void damage() throws Exception {
        network = new TestNetwork(folder);
        String address = TestNetwork.freeAddress();
        PeerOptions options = network.options(0, address);
        GossipPeer whole = network.start(options);
        whole.join(network.genesis).join().value();
        whole.close();
        Files.writeString(options.nodeOptions().storage().resolve("ledgers/" + CHANNEL + "/chain/CURRENT"), "damaged");
        network.start(options);
        connection = network.connect(address);
    }

    @AfterEach
    void stop() throws Exception {
        connection.shutdownNow();
        network.close();
    }

    @Test
    void everyServiceSaysThatItIsUnavailableAndWhy() throws Exception {
        SigningIdentity administrator =
                network.org1.identity(network.org1.material().admin());
        SignedProposal query = proposal("qscc", "GetChainInfo", CHANNEL.name());

        assertUnavailable(() -> EndorserGrpc.newBlockingStub(connection).processProposal(query));
        assertUnavailable(
                () -> EndorserGrpc.newBlockingStub(connection).processProposal(proposal("assets", "ReadAsset", "a1")));
        assertUnavailable(() -> GatewayGrpc.newBlockingStub(connection)
                .evaluate(EvaluateRequest.newBuilder()
                        .setChannelId(CHANNEL.name())
                        .setProposedTransaction(query)
                        .build()));
        assertUnavailable(() -> DiscoveryGrpc.newBlockingStub(connection).discover(discovery(administrator)));
        assertUnavailable(() -> SnapshotGrpc.newBlockingStub(connection).queryPendings(snapshots(administrator)));
        assertThat(deliver(SeekRequest.blocks(CHANNEL, 0)
                        .sign(administrator, Instant.now(), ByteString.copyFrom(new byte[24]), tls().hash())
                        .join()))
                .isEqualTo(Status.SERVICE_UNAVAILABLE);
    }

    private void assertUnavailable(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        StatusRuntimeException.class,
                        refusal -> assertThat(refusal.getStatus().getCode()).isEqualTo(Code.UNAVAILABLE))
                .hasMessageContaining("this peer is in channel '" + CHANNEL + "' and cannot open it")
                .hasMessageContaining("in ledgers/" + CHANNEL + "/chain is damaged")
                .hasMessageNotContaining(folder.toString());
    }

    private TlsCredentials tls() {
        return TestOrganisation.tls(network.user());
    }

    private static SignedProposal proposal(String chaincode, String... arguments) {
        TestProposal proposal = new TestProposal(
                "somebody",
                chaincode,
                Stream.of(arguments).map(ByteString::copyFromUtf8).toList());
        proposal.channel.setChannelId(CHANNEL.name());
        return proposal.signed();
    }

    private SignedRequest discovery(SigningIdentity caller) {
        ByteString request = Request.newBuilder()
                .setAuthentication(AuthInfo.newBuilder()
                        .setClientIdentity(caller.serialized())
                        .setClientTlsCertHash(tls().hash()))
                .addQueries(
                        Query.newBuilder().setChannel(CHANNEL.name()).setConfigQuery(ConfigQuery.getDefaultInstance()))
                .build()
                .toByteString();
        return SignedRequest.newBuilder()
                .setPayload(request)
                .setSignature(caller.sign(request))
                .build();
    }

    private static SignedSnapshotRequest snapshots(SigningIdentity administrator) {
        ByteString request = SnapshotQuery.newBuilder()
                .setSignatureHeader(SignatureHeader.newBuilder().setCreator(administrator.serialized()))
                .setChannelId(CHANNEL.name())
                .build()
                .toByteString();
        return SignedSnapshotRequest.newBuilder()
                .setRequest(request)
                .setSignature(administrator.sign(request))
                .build();
    }

    private Status deliver(Envelope seek) {
        CompletableFuture<Status> first = new CompletableFuture<>();
        DeliverGrpc.newStub(connection)
                .deliver(new StreamObserver<DeliverResponse>() {
                    @Override
                    public void onNext(DeliverResponse response) {
                        first.complete(response.getStatus());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        first.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        first.completeExceptionally(new AssertionError("no answer"));
                    }
                })
                .onNext(seek);
        return first.orTimeout(20, TimeUnit.SECONDS).join();
    }
}
