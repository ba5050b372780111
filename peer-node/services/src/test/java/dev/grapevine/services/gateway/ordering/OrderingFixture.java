package dev.grapevine.services.gateway.ordering;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.junit.jupiter.api.AfterEach;

/** Scripted orderers on the loopback interface, and the connections to them. */
abstract class OrderingFixture {
    static final Envelope TRANSACTION = Envelope.newBuilder()
            .setPayload(ByteString.copyFromUtf8("a transaction"))
            .build();
    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final String CROWDED = "too many broadcast preauth streams, exceeding concurrency limit (64)";
    static final String KNOWN = "failed to submit request: request already exists";
    static final String PROCESSED = "failed to submit request: request already processed";

    final NodeResources resources = NodeResources.create(1, 1);
    final Connections connections = new Connections(
            resources.netty(),
            resources.services(),
            new Connections.Tls(false, Optional.empty()),
            new ConnectionPolicy(TIMEOUT, TIMEOUT, TIMEOUT),
            ConnectionKeys.MAX_RECV_MSG_SIZE.defaultValue());
    private final Ordering ordering = new Ordering(new Broadcast(connections, TIMEOUT), connections);
    final List<Sibling> siblings = new CopyOnWriteArrayList<>();
    private final List<Loopback> servers = new ArrayList<>();
    final List<Envelope> received = new ArrayList<>();
    final List<StreamObserver<BroadcastResponse>> streams = new CopyOnWriteArrayList<>();
    final CompletableFuture<Boolean> firstReceived = new CompletableFuture<>();

    final CompletableFuture<StreamObserver<BroadcastResponse>> silentStream = new CompletableFuture<>();
    final CompletableFuture<Boolean> watchesLedger = new CompletableFuture<>();
    volatile boolean allowsSecondCopy = true;
    final CompletableFuture<Boolean> committed = new CompletableFuture<>();

    /** How the gateway has ended its first stream: true for good order. */
    final CompletableFuture<Boolean> firstEnd = new CompletableFuture<>();

    /** The statuses with which the orderers respond before they use their own. */
    final Queue<Status> firstResponses = new ConcurrentLinkedQueue<>();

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
                                .setStatus(firstResponses.isEmpty() ? status : firstResponses.remove())
                                .setInfo(info)
                                .build());
                    } else {
                        silentStream.complete(client);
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

    RemoteNode node(String address) {
        return new RemoteNode(address, address, new MspId("OrdererMSP"), List.of());
    }

    RemoteNode orderer(Status status, String info) throws IOException {
        return serve(new Orderer(status, info));
    }

    RemoteNode serve(BindableService service) throws IOException {
        Loopback server = new Loopback(service);
        servers.add(server);
        return node(server.address());
    }

    RemoteNode stopped() throws IOException {
        RemoteNode node = orderer(Status.SUCCESS, "");
        servers.remove(servers.size() - 1).close();
        return node;
    }

    CompletableFuture<SubmitResponse> order(boolean needsQuorum, RemoteNode... nodes) {
        return ordering.order(new Submitted(
                SubmitRequest.newBuilder()
                        .setChannelId("channel")
                        .setPreparedTransaction(TRANSACTION)
                        .build(),
                new OrderingService(List.of(nodes), needsQuorum),
                () -> {
                    watchesLedger.complete(true);
                    return committed.copy();
                },
                new SecondCopy(() -> CompletableFuture.completedFuture(allowsSecondCopy)),
                Optional.of(() -> CompletableFuture.completedFuture(siblings))));
    }

    CompletableFuture<SubmitResponse> orderWithin(int seconds, RemoteNode... nodes) throws Exception {
        return Context.current()
                .withDeadlineAfter(seconds, TimeUnit.SECONDS, resources.netty().group())
                .call(() -> order(false, nodes));
    }

    static void assertFails(CompletableFuture<?> answer, Code code, String text, RemoteNode... named) {
        assertThatThrownBy(answer::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOfSatisfying(StatusRuntimeException.class, refusal -> {
                    assertThat(refusal.getStatus().getCode()).isEqualTo(code);
                    assertThat(refusal.getStatus().getDescription()).contains(text);
                    assertThat(GatewayErrors.details(refusal))
                            .extracting(ErrorDetail::getAddress)
                            .containsExactlyInAnyOrderElementsOf(Arrays.stream(named)
                                    .map(RemoteNode::address)
                                    .toList());
                });
    }
}
