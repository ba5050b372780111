package dev.grapevine.services.gateway.ordering;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.node.Middlebox;
import dev.grapevine.services.gateway.failover.GatewayClock;
import dev.grapevine.services.gateway.failover.NodeConnection;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timeout of a call to an orderer is longer than any wait of these tests. */
@Tag("slow")
@Tag("full")
class OrdererFailoverTest extends OrderingFixture {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @Test
    void aConnectionThatDiesSilentlyIsReplacedDuringTheCall() throws Exception {
        try (Middlebox nat = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            order(false, node(nat.address())).join();
            nat.forgetConnections();

            assertThat(order(false, node(nat.address()))).succeedsWithin(LIMIT);
            assertThat(received).hasSize(2);
        }
    }

    @Test
    void aDeadOrdererIsPassedOverAndThenTriedLast() throws Exception {
        RemoteNode good = orderer(Status.SUCCESS, "");
        try (Middlebox dead = new Middlebox(good.address())) {
            dead.down = true;
            connections.failures().note(good, "so that it is tried second");
            assertThat(order(false, node(dead.address()), good)).succeedsWithin(LIMIT);
            assertThat(connections.failures().last(List.of(node(dead.address()), good), RemoteNode::address))
                    .startsWith(good);
        }
    }

    @Test
    void aSlowOrdererThatRespondsToHealthChecksGetsOneCopyAndOthersNone() throws Exception {
        CompletableFuture<SubmitResponse> answer =
                order(false, orderer(Status.UNKNOWN, ""), orderer(Status.UNKNOWN, ""));
        firstReceived.join();

        assertThatThrownBy(() -> answer.get(2500, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(received).hasSize(1);
    }

    @Test
    void aCommittedTransactionSucceedsThoughItsOrdererNeverResponds() throws Exception {
        committed.complete(true);

        assertThat(orderWithin(4, orderer(Status.UNKNOWN, ""))).succeedsWithin(LIMIT);
    }

    @Test
    void withoutASecondCopyOnlyTheLedgerEndsAStall() throws Exception {
        allowsSecondCopy = false;
        CompletableFuture<SubmitResponse> answer =
                orderWithin(4, orderer(Status.UNKNOWN, ""), orderer(Status.UNKNOWN, ""));
        CompletableFuture.anyOf(answer, watchesLedger).join();

        assertThatThrownBy(() -> answer.get(300, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        committed.complete(true);

        assertThat(answer).succeedsWithin(LIMIT);
        assertThat(received).hasSize(1);
    }

    @Test
    void aCommittedTransactionSucceedsThoughItsStreamBroke() throws Exception {
        CompletableFuture<SubmitResponse> answer = order(false, orderer(Status.UNKNOWN, ""));
        firstReceived.join();
        streams.get(0).onError(Code.INTERNAL.toStatus().asException());
        CompletableFuture.anyOf(answer, watchesLedger).join();
        committed.complete(true);

        assertThat(answer).succeedsWithin(LIMIT);
    }

    @Test
    void aTransactionWhoseStreamBrokeFailsIfItIsNotCommitted() throws Exception {
        RemoteNode orderer = orderer(Status.UNKNOWN, "");
        CompletableFuture<SubmitResponse> answer = order(false, orderer);
        firstReceived.join();
        committed.completeExceptionally(new TimeoutException());
        streams.get(0).onError(Code.INTERNAL.toStatus().asException());

        assertFails(answer, Code.UNAVAILABLE, "no orderers", orderer);
    }

    @Test
    void aSubmissionOutlastsARaftElection() throws Exception {
        firstResponses.add(Status.SERVICE_UNAVAILABLE);

        assertThat(orderWithin(60, orderer(Status.SUCCESS, "no Raft leader"))).succeedsWithin(LIMIT);
        assertThat(received).hasSize(2);
    }

    @Test
    void aCommittedTransactionSucceedsThoughTheResponsesOfItsQuorumWereLost() throws Exception {
        committed.complete(true);
        CompletableFuture<SubmitResponse> answer =
                order(true, orderer(Status.SUCCESS, ""), orderer(Status.UNKNOWN, ""));
        silentStream.join().onError(Code.INTERNAL.toStatus().asException());

        assertThat(answer).succeedsWithin(LIMIT);
    }

    @Test
    void aBftOrdererThatReturnsGetsNoTransactionThatAQuorumAcceptedInItsAbsence() throws Exception {
        try (Middlebox firewall = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            firewall.down = true;
            RemoteNode absent = node(firewall.address());
            order(true, absent, orderer(Status.SUCCESS, ""), orderer(Status.SUCCESS, ""))
                    .join();
            stallTime(connections.to(absent), 1, LIMIT).join();

            firewall.down = false;
            eventually(() -> assertThat(connections.to(absent).isConnected()).isTrue());
            // A late copy would be ahead of these transactions.
            order(false, absent).join();
            order(false, absent).join();

            assertThat(received).hasSize(2 + 2);
        }
    }

    private static CompletableFuture<Long> stallTime(NodeConnection connection, int bytes, Duration overdue) {
        CompletableFuture<Long> stalled = new CompletableFuture<>();
        connection.use(bytes, overdue, () -> stalled.complete(System.nanoTime()));
        return stalled;
    }

    @Test
    void aLargeRequestToALivingOrdererGetsTimeForItsUpload() throws Exception {
        RemoteNode orderer = orderer(Status.SUCCESS, "");
        order(false, orderer).join();
        CompletableFuture<Long> large = stallTime(connections.to(orderer), 10 << 20, Duration.ZERO);

        stallTime(connections.to(orderer), 1, Duration.ofMillis(500)).join();
        assertThat(large).isNotDone();
    }

    @Test
    void aLargeRequestToADeadOrdererStalls() throws Exception {
        try (Middlebox dead = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            dead.down = true;
            assertThat(stallTime(connections.to(node(dead.address())), 10 << 20, Duration.ZERO))
                    .succeedsWithin(LIMIT);
        }
    }

    @Test
    void noCallStallsWhileItsOrdererWorksThroughABacklog() throws Exception {
        RemoteNode orderer = orderer(Status.SUCCESS, "");
        order(false, orderer).join();
        NodeConnection connection = connections.to(orderer);
        NodeConnection.Use queued = connection.use(1, LIMIT, () -> {});
        stallTime(connection, 1, Duration.ofSeconds(1)).join();
        long responded = System.nanoTime();
        queued.end(Code.OK.toStatus());

        assertThat(Duration.ofNanos(stallTime(connection, 1, Duration.ZERO).join() - responded))
                .isGreaterThanOrEqualTo(Duration.ofMillis(500));
    }

    @Test
    void aBrokenStreamLeadsToNoOtherOrdererWithoutPermission() throws Exception {
        allowsSecondCopy = false;
        CompletableFuture<SubmitResponse> answer =
                order(false, orderer(Status.UNKNOWN, ""), orderer(Status.UNKNOWN, ""));
        silentStream.join().onError(Code.UNAVAILABLE.toStatus().asException());

        assertThatThrownBy(() -> answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .hasMessageContaining("no orderers");
        assertThat(received).hasSize(1);
    }

    @Test
    void aSilentOrdererIsDialledAgainWhileEarlierDialsAreStillWaiting() throws Exception {
        List<ManagedChannel> dialled = new CopyOnWriteArrayList<>();
        CompletableFuture<Boolean> overlapping = new CompletableFuture<>();
        try (Middlebox dead = new Middlebox(stopped().address())) {
            dead.down = true;
            NodeConnection connection = new NodeConnection(
                    () -> {
                        ManagedChannel next = NettyChannelBuilder.forTarget(dead.address())
                                .usePlaintext()
                                .build();
                        dialled.add(next);
                        if (dialled.stream()
                                        .filter(channel -> !channel.isShutdown())
                                        .count()
                                > 2) {
                            overlapping.complete(true);
                        }
                        return next;
                    },
                    resources.services(),
                    GatewayClock.SYSTEM,
                    why -> {});
            NodeConnection.Use waiting = connection.use(1, LIMIT, () -> {});

            assertThat(overlapping).succeedsWithin(LIMIT);
            waiting.end(Code.OK.toStatus());
            connection.close();
            assertThat(dialled).allMatch(ManagedChannel::isShutdown);
        }
    }
}
