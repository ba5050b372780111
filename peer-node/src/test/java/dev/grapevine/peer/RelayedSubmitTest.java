package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.Middlebox;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("system")
class RelayedSubmitTest {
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

    @Test
    void aPeerThatLosesItsRouteSubmitsThroughTheSiblingThatHasOne() throws Exception {
        try (Middlebox firewall = new Middlebox(network.ordererAddress())) {
            GossipPeer cutOff = startLeader(0, address, firewall.address());
            submit("direct", new Metadata());
            startLeader(1, TestNetwork.freeAddress(), TestNetwork.freeAddress());
            GossipPeer routed = startLeader(2, TestNetwork.freeAddress(), network.ordererAddress());
            eventually(() -> assertThat(cutOff.peers(CHANNEL).join()).hasSize(2));
            firewall.down = true;
            firewall.forgetConnections();

            submit("found", new Metadata());
            Envelope last = submit("remembered", new Metadata());

            eventually(() -> assertThat(routed.block(CHANNEL, 3)
                            .join()
                            .map(block -> block.getData().getData(0)))
                    .contains(last.toByteString()));
        }
    }

    @Test
    @Tag("full")
    void aSubmissionTakesOneHopAtMostAndFailsAsInFabricWithoutAnyRoute() throws Exception {
        String closed = TestNetwork.freeAddress();
        GossipPeer cutOff = startLeader(0, address, closed);
        startLeader(1, TestNetwork.freeAddress(), network.ordererAddress());
        eventually(() -> assertThat(cutOff.peers(CHANNEL).join()).hasSize(1));
        submit("one hop", new Metadata());

        Metadata relayed = new Metadata();
        relayed.put(Metadata.Key.of("grapevine-relayed", Metadata.ASCII_STRING_MARSHALLER), "1");
        assertThatThrownBy(() -> submit("two hops", relayed))
                .satisfies(error ->
                        assertThat(Status.trailersFromThrowable(error).keys()).contains("grapevine-unsent"));
        relayed.put(Metadata.Key.of("grapevine-route-query-bin", Metadata.BINARY_BYTE_MARSHALLER), new byte[] {1});
        assertThatThrownBy(() -> submit("a stranger's query", relayed)).hasMessageStartingWith("PERMISSION_DENIED");

        network.stopOrderer();
        assertThatThrownBy(() -> submit("no route", new Metadata()))
                .hasMessage("UNAVAILABLE: no orderers could successfully process transaction")
                .satisfies(error -> assertThat(StatusProto.fromThrowable(error)
                                .getDetails(0)
                                .unpack(ErrorDetail.class)
                                .getAddress())
                        .startsWith(closed));
    }

    @Test
    @Tag("full")
    void anAcceptedSubmissionEndsTheBackoffOfTheDeliverClient() throws Exception {
        try (Middlebox firewall = new Middlebox(network.ordererAddress())) {
            firewall.down = true;
            GossipPeer peer = network.start(network.withOrdererAt(network.options(0, address), firewall.address())
                    .with(Map.of(
                            "peer.deliveryclient.minimalReconnectInterval",
                            "100h",
                            "peer.deliveryclient.reConnectBackoffThreshold",
                            "100h")));
            peer.join(network.genesis).join();
            eventually(() -> assertThat(network.scrape()).containsPattern("deliver_client_failures.* [1-9]"));
            firewall.down = false;

            submit("the orderer is back", new Metadata());

            eventually(() -> assertThat(peer.block(CHANNEL, 1).join()).isPresent());
        }
    }

    @Test
    void aSubmitThatTheAclDeniesGetsPermissionDenied() throws IOException {
        startLeader(0, address, network.ordererAddress());
        ChannelConfig config = ChannelConfig.ofBlock(network.genesis, SignatureProvider.fastest())
                .value();
        network.submit(
                config,
                ConfigEdits.acl("gateway/Submit", "/Channel/Application/Admins")
                        .apply(config.message().getChannelGroup()));
        eventually(() -> assertThatThrownBy(() -> submit("denied", new Metadata()))
                .hasMessageStartingWith("PERMISSION_DENIED: the transaction's creator may not write"));
    }

    /** Starts a static leader without an external endpoint, which requires client certificates. */
    private GossipPeer startLeader(int number, String listen, String orderer) {
        GossipPeer peer = network.start(network.withOrdererAt(network.options(number, listen, address), orderer)
                .with(Map.of(
                        "peer.gossip.useLeaderElection",
                        false,
                        "peer.gossip.orgLeader",
                        true,
                        "peer.gossip.externalEndpoint",
                        "",
                        "peer.tls.clientAuthRequired",
                        true)));
        peer.join(network.genesis).join();
        return peer;
    }

    private Envelope submit(String content, Metadata headers) {
        Envelope transaction =
                SignedEnvelope.of(CHANNEL, HeaderType.ENDORSER_TRANSACTION, ByteString.copyFromUtf8(content), user);
        SubmitResponse unused = GatewayGrpc.newBlockingStub(connection)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .withDeadlineAfter(20, TimeUnit.SECONDS)
                .submit(SubmitRequest.newBuilder()
                        .setChannelId(CHANNEL.name())
                        .setPreparedTransaction(transaction)
                        .build());
        return transaction;
    }
}
