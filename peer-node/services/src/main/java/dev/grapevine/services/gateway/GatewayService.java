package dev.grapevine.services.gateway;

import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.services.Cancellation;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.ordering.OrderedTransaction;
import dev.grapevine.services.gateway.ordering.RelayProtocol;
import dev.grapevine.services.gateway.ordering.Submissions;
import dev.grapevine.state.deliver.AddressOverride;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EndorseResponse;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.SignedCommitStatusRequest;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The methods of {@code gateway.Gateway}: each call goes to the class that knows how, and ends with the client. */
public final class GatewayService extends GatewayGrpc.GatewayImplBase {
    private static final Logger log = LoggerFactory.getLogger(GatewayService.class);

    private final SlowCalls slowCalls;
    private final Evaluations evaluations;
    private final Endorsements endorsing;
    private final Submissions submissions;
    private final CommitStatuses statuses;
    private final ChaincodeEvents events;
    private final MembershipListener membership;

    /**
     * Creates the service, which needs the interceptor {@link RelayProtocol}.
     *
     * @param overrides of the addresses of ordering nodes
     * @param ordered told of each accepted transaction, on any thread. It must not block
     */
    public GatewayService(
            GatewayPorts ports,
            GatewayTimeouts timeouts,
            List<AddressOverride> overrides,
            Consumer<OrderedTransaction> ordered) {
        Connections connections = ports.connections();
        this.slowCalls = new SlowCalls(connections.clock(), log::info);
        RemoteCalls calls = new RemoteCalls(connections);
        ProposalGate gate = new ProposalGate(ports.channels());
        LocalEndorser own = LocalEndorser.of(ports.endorser(), ports.address(), timeouts.endorsement());
        ProposalCalls proposals = new ProposalCalls(calls, own, timeouts.endorsement(), ports.executor());
        OutageWait outages = new OutageWait(ports.peers(), ports.executor(), connections.clock());
        EndorserDirectory directory =
                new EndorserDirectory(ports.peers(), own, connections, ports.clock(), outages::peerLost);
        this.evaluations = new Evaluations(gate, directory, proposals, own, ports.executor());
        SiblingGateways siblings = new SiblingGateways(
                directory, new RemoteCalls(connections, RelayProtocol::relayHeaders), own, ports.executor());
        PlanCache plans = new PlanCache(ports.planner());
        this.submissions = new Submissions(
                ports.channels(),
                ports.peers(),
                ports.endorser().self(),
                connections,
                timeouts.broadcast(),
                overrides,
                ordered);
        this.membership = new PeerEvents(connections, directory, outages);
        this.endorsing = new Endorsements(
                gate,
                directory,
                plans,
                proposals,
                new EndorserHealth(proposals),
                submissions,
                outages,
                siblings,
                own.node(),
                ports.executor());
        this.statuses = new CommitStatuses(ports.channels(), siblings);
        this.events = new ChaincodeEvents(ports.channels(), ports.executor(), ports.clock());
    }

    /** Returns the listener that must be told of the changes in the gossip membership. */
    public MembershipListener membership() {
        return membership;
    }

    @Override
    public void evaluate(EvaluateRequest request, StreamObserver<EvaluateResponse> client) {
        answer("Evaluate", client, () -> evaluations.evaluate(request));
    }

    @Override
    public void endorse(EndorseRequest request, StreamObserver<EndorseResponse> client) {
        answer("Endorse", client, () -> endorsing.endorse(request));
    }

    @Override
    public void submit(SubmitRequest request, StreamObserver<SubmitResponse> client) {
        answer("Submit", client, () -> submissions.submit(request));
    }

    @Override
    public void commitStatus(SignedCommitStatusRequest request, StreamObserver<CommitStatusResponse> client) {
        answer("CommitStatus", client, () -> statuses.answer(request));
    }

    @Override
    public void chaincodeEvents(SignedChaincodeEventsRequest request, StreamObserver<ChaincodeEventsResponse> client) {
        try {
            events.stream(request, (ServerCallStreamObserver<ChaincodeEventsResponse>) client);
        } catch (StatusRuntimeException refusal) {
            client.onError(refusal);
        }
    }

    /** @param begin makes the answer, or throws what the client is to be told instead */
    private <A> void answer(String method, StreamObserver<A> client, Supplier<CompletableFuture<A>> begin) {
        CompletableFuture<A> answer;
        try {
            answer = slowCalls.watch(method, begin);
        } catch (RuntimeException failure) {
            client.onError(GatewayErrors.of(failure));
            return;
        }
        ((ServerCallStreamObserver<A>) client).setOnCancelHandler(Cancellation.of(answer));
        CompletableFuture<A> unused = answer.whenComplete((value, failure) -> {
            if (failure == null) {
                client.onNext(value);
                client.onCompleted();
            } else {
                client.onError(GatewayErrors.of(failure));
            }
        });
    }
}
