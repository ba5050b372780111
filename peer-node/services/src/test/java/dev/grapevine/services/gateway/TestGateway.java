package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** The gateway of a peer of Org1 in a recorded channel, with endorsers that a test scripts, and a client. */
final class TestGateway implements AutoCloseable {
    static final ChannelId CHANNEL = RecordedChain.CHANNEL;
    static final MspId ORG1 = new MspId("Org1MSP");
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    static final ConnectionPolicy POLICY = new ConnectionPolicy(PATIENCE, PATIENCE, PATIENCE);
    static final MspId ORG2 = new MspId("Org2MSP");

    final RecordedLedger ledger;
    final MembershipListener membership;

    /** The endorsers that were asked, in order. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    volatile GatewayPorts.Planner plans =
            (channel, peers, interest) -> Verdict.rejected("no-plan", "the test has made none");

    /** The account of the calls, which are never released. */
    final Quota served = Quota.separate(Account.SERVED_REQUESTS, 1L << 30);

    volatile Instant now = Instant.EPOCH;

    private final NodeResources resources = NodeResources.create(1, 1);
    private final Connections connections = new Connections(
            resources.netty(),
            resources.services(),
            new Connections.Tls(false, Optional.empty()),
            POLICY,
            ConnectionKeys.MAX_RECV_MSG_SIZE.defaultValue());
    private final List<Loopback> endorsers = new ArrayList<>();
    private final Loopback loopback;

    TestGateway(Path folder) throws IOException {
        this(new RecordedLedger(folder));
    }

    TestGateway(RecordedLedger ledger) throws IOException {
        this.ledger = ledger;

        GatewayService service = new GatewayService(
                new GatewayPorts(
                        ledger.channels,
                        ledger.peer,
                        (channel, peers, interest) -> plans.plan(channel, peers, interest),
                        connections,
                        new EndorserService(
                                ledger.channels,
                                ledger.peer,
                                ledger.peer,
                                ModelledCrypto.identity(ORG1, "self"),
                                ledger.peer,
                                ScriptedPeer.ENDORSER),
                        "self:7051",
                        resources.services(),
                        ((InstantSource) () -> now).withZone(ZoneOffset.UTC)),
                new GatewayTimeouts(PATIENCE, PATIENCE),
                List.of(),
                ordered -> {});
        membership = service.membership();
        loopback = new Loopback(service, builder -> {}, new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                CallCharge charge = new CallCharge(served.open(call), Runnable::run);
                return Contexts.interceptCall(
                        Context.current().withValue(CallCharge.OF_CALL, charge), call, headers, next);
            }
        });
    }

    GatewayGrpc.GatewayBlockingStub client() {
        return GatewayGrpc.newBlockingStub(loopback.channel());
    }

    GatewayGrpc.GatewayStub listener() {
        return GatewayGrpc.newStub(loopback.channel());
    }

    /**
     * Adds a peer that runs kvstore.
     *
     * @param answer to any proposal; one that throws refuses it
     * @return its name, as the gateway tells clients of it
     */
    String endorser(MspId organisation, long height, Supplier<ProposalResponse> answer) throws IOException {
        // The gateway looks for new peers only after a moment.
        now = now.plusMillis(100);
        AtomicReference<String> name = new AtomicReference<>();
        Loopback server = new Loopback(new EndorserGrpc.EndorserImplBase() {
            @Override
            public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {
                asked.add(name.get());
                try {
                    client.onNext(answer.get());
                    client.onCompleted();
                } catch (StatusRuntimeException refusal) {
                    client.onError(refusal);
                }
            }
        });
        endorsers.add(server);
        name.set(server.address());
        addPeer(server.address(), organisation, height, "kvstore");
        return server.address();
    }

    /** As {@link #endorser}, for a peer that announces Grapevine's extensions. */
    void grapevineEndorser(MspId organisation, long height, Supplier<ProposalResponse> answer) throws IOException {
        String address = endorser(organisation, height, answer);
        VisiblePeer plain = ledger.peer.inChannel.removeLast();
        ledger.peer.inChannel.add(new VisiblePeer(
                new NetworkMember(plain.pkiId(), address, "", ByteString.EMPTY, 1),
                organisation,
                height,
                plain.chaincodes(),
                plain.signed()));
    }

    /** Adds a peer that nobody reaches. */
    String lostEndorser(MspId organisation, long height) throws IOException {
        String name = endorser(organisation, height, ProposalResponse::getDefaultInstance);
        endorsers.remove(endorsers.size() - 1).close();
        return name;
    }

    void addPeer(String address, MspId organisation, long height, String chaincode) {
        ledger.peer.inChannel.add(ScriptedPeer.visible(
                address,
                organisation,
                height,
                Chaincode.newBuilder().setName(chaincode).build()));
    }

    /** The response of a chaincode that has returned this, endorsed by somebody. */
    static ProposalResponse success(String result, String endorser) {
        return success(result, endorser, ChaincodeChanges.of("kvstore"));
    }

    /** The same of a chaincode that has read and written. */
    static ProposalResponse success(String result, String endorser, ChaincodeChanges changes) {
        Response response = Response.newBuilder()
                .setStatus(200)
                .setPayload(ByteString.copyFromUtf8(result))
                .build();
        return ProposalResponse.newBuilder()
                .setResponse(response.toBuilder().setPayload(ByteString.copyFromUtf8("beside the point")))
                .setPayload(ProposalResponsePayload.newBuilder()
                        .setExtension(ChaincodeAction.newBuilder()
                                .setResponse(response)
                                .setResults(ChaincodeChanges.together(changes).toByteString())
                                .build()
                                .toByteString())
                        .build()
                        .toByteString())
                .setEndorsement(Endorsement.newBuilder().setEndorser(ByteString.copyFromUtf8(endorser)))
                .build();
    }

    /** A failure of the peer, or of a chaincode if there is a result. */
    static ProposalResponse failure(int status, String message, String result) {
        return ProposalResponse.newBuilder()
                .setResponse(Response.newBuilder().setStatus(status).setMessage(message))
                .setPayload(ByteString.copyFromUtf8(result))
                .build();
    }

    /** Expects a call to be refused. */
    static Refused refused(ThrowingCallable call) {
        StatusRuntimeException refusal = catchThrowableOfType(StatusRuntimeException.class, call);
        assertThat(refusal).as("the refusal").isNotNull();
        return new Refused(
                refusal.getStatus().getCode(),
                String.valueOf(refusal.getStatus().getDescription()),
                GatewayErrors.details(refusal));
    }

    /** An error as the client libraries show it. */
    record Refused(Status.Code code, String message, List<ErrorDetail> details) {}

    @Override
    public void close() {
        loopback.close();
        connections.close();
        endorsers.forEach(Loopback::close);
        resources.close();
        ledger.close();
    }
}
