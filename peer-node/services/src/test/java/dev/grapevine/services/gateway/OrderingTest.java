package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.Loopback;
import io.grpc.Context;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OrderingTest {
    private static final Envelope TRANSACTION = Envelope.newBuilder()
            .setPayload(ByteString.copyFromUtf8("a transaction"))
            .build();
    private static final String KNOWN = "failed to submit request: request already exists";
    private static final String PROCESSED = "failed to submit request: request already processed";

    private final NodeResources resources = NodeResources.create(1, 1);
    private final Connections connections = new Connections(
            resources.netty(),
            resources.services(),
            new Connections.Tls(false, Optional.empty()),
            Duration.ofSeconds(5));
    private final List<Loopback> servers = new ArrayList<>();
    private final List<Envelope> received = new ArrayList<>();
    private final List<StreamObserver<BroadcastResponse>> streams = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> firstReceived = new CompletableFuture<>();

    private final CompletableFuture<Boolean> watchesLedger = new CompletableFuture<>();
    private final CompletableFuture<Boolean> committed = new CompletableFuture<>();

    /** How the gateway has ended its first stream: true for good order. */
    private final CompletableFuture<Boolean> firstEnd = new CompletableFuture<>();

    @AfterEach
    void close() {
        connections.close();
        servers.forEach(Loopback::close);
        resources.close();
    }

    /** An ordering node that gives everybody the same answer, or none. */
    private final class Orderer extends AtomicBroadcastGrpc.AtomicBroadcastImplBase {
        private final Status status;
        private final String info;

        Orderer(Status status, String info) {
            this.status = status;
            this.info = info;
        }

        @Override
        public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> client) {
            streams.add(client);
            return new StreamObserver<>() {
                @Override
                public void onNext(Envelope envelope) {
                    synchronized (received) {
                        received.add(envelope);
                    }
                    firstReceived.complete(true);
                    if (status != Status.UNKNOWN) {
                        client.onNext(BroadcastResponse.newBuilder()
                                .setStatus(status)
                                .setInfo(info)
                                .build());
                    }
                }

                @Override
                public void onError(Throwable failure) {
                    firstEnd.complete(false);
                }

                @Override
                public void onCompleted() {
                    firstEnd.complete(true);
                    if (status != Status.UNKNOWN) {
                        client.onCompleted();
                    }
                }
            };
        }
    }

    private RemoteNode node(String address) {
        return new RemoteNode(address, address, new MspId("OrdererMSP"), List.of());
    }

    private RemoteNode orderer(Status status, String info) throws IOException {
        Loopback server = new Loopback(new Orderer(status, info));
        servers.add(server);
        return node(server.address());
    }

    private RemoteNode stopped() throws IOException {
        RemoteNode node = orderer(Status.SUCCESS, "");
        servers.remove(servers.size() - 1).close();
        return node;
    }

    private CompletableFuture<SubmitResponse> order(boolean needsQuorum, RemoteNode... nodes) {
        RecentFailures failures = new RecentFailures();
        return new Ordering(new Broadcast(connections, failures, Duration.ofMinutes(1)), failures)
                .order(new OrderingService(List.of(nodes), needsQuorum), TRANSACTION, () -> {
                    watchesLedger.complete(true);
                    return committed;
                });
    }

    private static void assertFails(CompletableFuture<?> answer, Code code, String text, RemoteNode... named) {
        assertThatThrownBy(answer::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(StatusRuntimeException.class, refusal -> {
                    assertThat(refusal.getStatus().getCode()).isEqualTo(code);
                    assertThat(refusal.getStatus().getDescription()).contains(text);
                    assertThat(TestGateway.details(refusal))
                            .extracting(ErrorDetail::getAddress)
                            .containsExactlyInAnyOrderElementsOf(Arrays.stream(named)
                                    .map(RemoteNode::address)
                                    .toList());
                });
    }

    @Test
    void oneNodeThatTakesItIsEnoughWhateverIsWrongWithTheOthers() throws Exception {
        RemoteNode busy = orderer(Status.SERVICE_UNAVAILABLE, "no Raft leader");
        RemoteNode good = orderer(Status.SUCCESS, "");

        assertThat(order(false, stopped(), busy, node("nonsense"), good).join())
                .isEqualTo(SubmitResponse.getDefaultInstance());
        assertThat(received).contains(TRANSACTION);
    }

    @Test
    void whatOneNodeRefusesGoesToNoOther() throws Exception {
        RemoteNode one = orderer(Status.FORBIDDEN, "not a writer");
        RemoteNode other = orderer(Status.FORBIDDEN, "not a writer");

        assertFails(order(false, one, other), Code.ABORTED, "status=FORBIDDEN, info=not a writer");
        assertThat(received).hasSize(1);
        assertThat(firstEnd.join()).isTrue();
    }

    @Test
    void sayWhatEachNodeHasSaidIfNoneTakesIt() throws Exception {
        RemoteNode busy = orderer(Status.SERVICE_UNAVAILABLE, "no Raft leader");
        RemoteNode stopped = stopped();

        assertFails(
                order(false, busy, stopped),
                Code.UNAVAILABLE,
                "no orderers could successfully process transaction",
                busy,
                stopped);
    }

    @Test
    void aServiceThatExpectsLiarsNeedsAQuorumAndAllGetIt() throws Exception {
        RemoteNode one = orderer(Status.SUCCESS, "");
        RemoteNode two = orderer(Status.SERVICE_UNAVAILABLE, KNOWN);
        RemoteNode three = orderer(Status.SUCCESS, "");

        assertThat(order(true, one, two, three, stopped()).join()).isEqualTo(SubmitResponse.getDefaultInstance());
        assertThat(received).hasSize(3);
    }

    @Test
    void aServiceThatExpectsLiarsFailsWithoutAQuorum() throws Exception {
        RemoteNode one = orderer(Status.SUCCESS, "");
        RemoteNode two = orderer(Status.SUCCESS, "");
        RemoteNode three = orderer(Status.FORBIDDEN, "not a writer");
        RemoteNode stopped = stopped();

        assertFails(order(true, one, two, three, stopped), Code.UNAVAILABLE, "quorum", three, stopped);
    }

    @Test
    void aTransactionThatIsOrderedBeforeItsOtherCopiesArriveHasSucceeded() throws Exception {
        RemoteNode leader = orderer(Status.SUCCESS, "");
        RemoteNode late = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode later = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);

        committed.complete(true);

        assertThat(order(true, late, later, stopped(), leader).join()).isEqualTo(SubmitResponse.getDefaultInstance());
    }

    /** The nodes that have dropped it call it processed, and the leader will not take it from a node that has been restarted since. */
    @Test
    void aTransactionThatWasDroppedAndIsSubmittedAgainHasNotSucceeded() throws Exception {
        RemoteNode leader = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode follower = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode restarted = orderer(Status.SUCCESS, "");
        RemoteNode frozen = orderer(Status.UNKNOWN, "");

        CompletableFuture<SubmitResponse> answer = order(true, leader, follower, restarted, frozen);
        CompletableFuture.anyOf(answer, watchesLedger).join();
        committed.completeExceptionally(new TimeoutException());

        assertFails(answer, Code.UNAVAILABLE, "quorum", leader, follower);
    }

    @Test
    void aTransactionThatIsSubmittedAgainFailsAsInFabric() throws Exception {
        RemoteNode one = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode two = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode three = orderer(Status.SERVICE_UNAVAILABLE, PROCESSED);
        RemoteNode lagging = orderer(Status.SERVICE_UNAVAILABLE, KNOWN);

        assertFails(order(true, one, two, three, lagging), Code.UNAVAILABLE, "quorum", one, two, three);
    }

    @Test
    void theNodesOfABftServiceAreConnectedBeforeATransactionIsSubmitted() throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listening.setSoTimeout(60_000);
            List<RemoteNode> nodes = List.of(node("nonsense"), node("127.0.0.1:" + listening.getLocalPort()));

            new Ordering(broadcast(), new RecentFailures()).prepare(new OrderingService(nodes, true));

            try (Socket connection = listening.accept()) {
                assertThat(connection.getInputStream().readNBytes(3))
                        .asString(StandardCharsets.US_ASCII)
                        .isEqualTo("PRI");
            }
        }
    }

    @Test
    void anOrderingNodeThatHangsCostsOneCallItsPatienceAndTheNextOnesNothing() throws Exception {
        RemoteNode frozen = orderer(Status.UNKNOWN, "");
        RemoteNode good = orderer(Status.SUCCESS, "");
        RecentFailures failures = new RecentFailures();

        Broadcast.Outcome outcome = new Broadcast(connections, failures, Duration.ofMillis(300))
                .send(frozen, TRANSACTION)
                .join();
        List<RemoteNode> order = failures.last(List.of(frozen, good), RemoteNode::address);

        assertThat(outcome.accepted()).isFalse();
        assertThat(outcome.detail().getMessage()).contains("DEADLINE_EXCEEDED");
        assertThat(order).containsExactly(good, frozen);
    }

    private Broadcast broadcast() {
        return new Broadcast(connections, new RecentFailures(), Duration.ofMinutes(1));
    }

    @Test
    void transactionsInARowShareStreamsWhichOutliveTheirClientsAndEndInGoodOrder() throws Exception {
        RemoteNode good = orderer(Status.SUCCESS, "");
        Broadcast broadcast = broadcast();

        for (int sent = 0; sent < 20; sent++) {
            try (Context.CancellableContext client = Context.current().withCancellation()) {
                assertThat(client.call(() -> broadcast.send(good, TRANSACTION))
                                .join()
                                .accepted())
                        .isTrue();
            }
        }

        assertThat(received).hasSize(20);
        assertThat(streams).hasSizeLessThan(20);
        assertThat(firstEnd.join()).isTrue();
    }

    @Test
    void aStreamThatTheNodeHasEndedMeanwhileCostsNoTransaction() throws Exception {
        RemoteNode good = orderer(Status.SUCCESS, "");
        Broadcast broadcast = broadcast();
        broadcast.send(good, TRANSACTION).join();

        streams.get(0).onCompleted();

        assertThat(broadcast.send(good, TRANSACTION).join().accepted()).isTrue();
    }

    @Test
    void aClientThatHasGoneEndsItsStreamAndIsNoFaultOfTheNode() throws Exception {
        RemoteNode frozen = orderer(Status.UNKNOWN, "");
        RemoteNode good = orderer(Status.SUCCESS, "");
        RecentFailures failures = new RecentFailures();
        Broadcast broadcast = new Broadcast(connections, failures, Duration.ofMinutes(1));
        CompletableFuture<Broadcast.Outcome> outcome;

        try (Context.CancellableContext client = Context.current().withCancellation()) {
            outcome = client.call(() -> broadcast.send(frozen, TRANSACTION));
            firstReceived.join();
        }

        assertThat(outcome.join().detail().getMessage()).contains("the client has disconnected");
        assertThat(firstEnd.join()).isFalse();
        assertThat(failures.last(List.of(frozen, good), RemoteNode::address)).containsExactly(frozen, good);
    }
}
