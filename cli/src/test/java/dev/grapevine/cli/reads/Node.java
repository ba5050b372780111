package dev.grapevine.cli.reads;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.deploy.ClientRequests;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import io.grpc.stub.AbstractStub;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;

/** A running peer in this JVM, with its operations endpoint and a client's connection. */
final class Node implements AutoCloseable {
    final Testbed testbed;
    final PeerSpec spec;
    final GossipPeer peer;
    final Connection connection;
    final OperationsEndpoint operations;

    /** Starts a peer that gets its blocks only from the test and from the peers that it is told of. */
    Node(Testbed testbed, PeerSpec spec, NodeResources resources) throws IOException {
        this.testbed = testbed;
        this.spec = spec;
        peer = GossipPeer.create(spec.options(), resources, Meters.NONE);
        peer.start().join();
        connection = Connection.open(address(), testbed.admin, new TlsFiles(null, null, null));
        Pages pages = new Pages();
        peer.addPagesTo(pages);
        operations = OperationsEndpoint.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), Optional.empty(), pages);
    }

    static PeerSpec spec(MemberFiles member, Endpoint endpoint, Path storage) {
        Duration tick = Duration.ofMillis(200);
        return PeerSpec.of(member, endpoint, storage)
                .with("peer.tls.enabled", false)
                .with("peer.gossip.orgLeader", false)
                .with("peer.gossip.state.ordererFallback", false)
                .with("peer.gossip.publishStateInfoInterval", tick)
                .with("peer.gossip.requestStateInfoInterval", tick)
                .with("peer.gossip.pvtData.implicitCollectionDisseminationPolicy.maxPeerCount", 0)
                .with("ledger.verification.enabled", false)
                .with("ledger.state.stateDatabase", "CouchDB");
    }

    /** Waits for the result of a read. */
    static <T> T await(CompletableFuture<T> result) throws InterruptedException, ExecutionException, TimeoutException {
        return result.get(Outcome.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    static <S extends AbstractStub<S>> S withDeadline(S stub) {
        return stub.withDeadlineAfter(Outcome.DEADLINE.toSeconds(), TimeUnit.SECONDS);
    }

    String address() {
        return spec.endpoint().toString();
    }

    ChannelLedger ledger() {
        return peer.ledger(Testbed.CHANNEL);
    }

    ChannelStatusResponse status() {
        return peer.admin().status(Testbed.CHANNEL).join();
    }

    boolean has(Condition condition) {
        return status().getConditionsList().stream()
                .anyMatch(one -> one.getName().equals(condition.label()));
    }

    SignedProposal proposal(String channel, String chaincode, List<ByteString> arguments) {
        ClientRequests requests = new ClientRequests(testbed.admin, ByteString.EMPTY);
        ChaincodeInput input = ChaincodeInput.newBuilder().addAllArgs(arguments).build();
        return requests.sign(requests.proposal(channel, chaincode, input, Map.of()));
    }

    SignedProposal proposal(String chaincode, List<ByteString> arguments) {
        return proposal(Testbed.CHANNEL.name(), chaincode, arguments);
    }

    ProposalResponse send(SignedProposal proposal) {
        return withDeadline(EndorserGrpc.newBlockingStub(connection.channel())).processProposal(proposal);
    }

    ProposalResponse endorse(SignedProposal proposal) throws Outcome.Refusal {
        ProposalResponse response = send(proposal);
        if (response.getResponse().getStatus() != 200) {
            throw new Outcome.Refusal(response.getResponse().getMessage());
        }
        return response;
    }

    void install() throws Outcome.Refusal {
        InstallChaincodeArgs install = InstallChaincodeArgs.newBuilder()
                .setChaincodeInstallPackage(testbed.chaincode.packageFile())
                .build();
        endorse(proposal("", "_lifecycle", List.of(Texts.bytes("InstallChaincode"), install.toByteString())));
    }

    @Override
    public void close() {
        connection.close();
        operations.close();
        peer.close();
    }
}
