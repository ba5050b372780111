package dev.grapevine.services.gateway.ordering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.services.gateway.failover.RecentFailures;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Context;
import io.grpc.Status.Code;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderingTest extends OrderingFixture {
    /** Equally near orderers are drawn at random, so each of two is all but certain to be drawn. */
    private static final int SUBMITS = 30;

    @Test
    void oneNodeThatTakesItIsEnoughWhateverIsWrongWithTheOthers() throws Exception {
        RemoteNode busy = orderer(Status.SERVICE_UNAVAILABLE, "no Raft leader");
        RemoteNode good = orderer(Status.SUCCESS, "");

        assertThat(order(false, stopped(), busy, node("nonsense"), good).join())
                .isEqualTo(SubmitResponse.getDefaultInstance());
        assertThat(received).contains(TRANSACTION);
    }

    @ParameterizedTest
    @CsvSource({
        "BAD_REQUEST, channel does not exist",
        "BAD_REQUEST, channel creation request not allowed because the orderer system channel is not defined",
        "NOT_FOUND, channel does not exist",
        "SERVICE_UNAVAILABLE, no Raft leader",
        "INTERNAL_SERVER_ERROR, no space left on device"
    })
    void anOrdererThatCannotServeTheChannelFailsNoSubmitAndIsAskedOnce(Status status, String info) throws Exception {
        RemoteNode unfit = orderer(status, info);
        RemoteNode good = orderer(Status.SUCCESS, "");

        for (int sent = 0; sent < SUBMITS; sent++) {
            order(false, unfit, good).join();
        }

        assertThat(received.size()).isLessThanOrEqualTo(SUBMITS + 1);
        assertThat(connections.failures().last(List.of(unfit, good), RemoteNode::address))
                .as("the order in other channels")
                .containsExactly(unfit, good);
    }

    @Test
    void anOrdererWithAnOutdatedConfigurationIsOverruledAndAskedOnce() throws Exception {
        RemoteNode outdated = connected(orderer(Status.FORBIDDEN, "not a writer"));
        RemoteNode good = connected(orderer(Status.SUCCESS, ""));

        for (int sent = 0; sent < SUBMITS; sent++) {
            order(false, outdated, good).join();
        }

        assertThat(received.size()).isLessThanOrEqualTo(SUBMITS + 1);
    }

    @Test
    void aSenderThatTwoOrderersForbidIsRefused() throws Exception {
        RemoteNode one = connected(orderer(Status.FORBIDDEN, "not a writer"));
        RemoteNode two = connected(orderer(Status.FORBIDDEN, "not a writer"));
        RemoteNode three = connected(orderer(Status.FORBIDDEN, "not a writer"));

        assertFails(order(false, one, two, three), Code.ABORTED, "status=FORBIDDEN, info=not a writer");
        assertThat(received).hasSize(2);
    }

    @Test
    void aRefusalStandsIfNoOtherOrdererJudgesTheTransaction() throws Exception {
        RemoteNode strict = connected(orderer(Status.FORBIDDEN, "not a writer"));
        RemoteNode busy = connected(orderer(Status.SERVICE_UNAVAILABLE, "no Raft leader"));

        assertFails(orderWithin(60, strict, busy), Code.ABORTED, "status=FORBIDDEN, info=not a writer");
    }

    @Test
    void aLostResponseAfterADenialIsLookedUpInTheLedger() throws Exception {
        RemoteNode outdated = connected(orderer(Status.FORBIDDEN, "not a writer"));
        RemoteNode second = connected(orderer(Status.UNKNOWN, ""));
        connections.failures().noteRefusal(second, "channel", "no Raft leader");
        allowsSecondCopy = false;

        CompletableFuture<SubmitResponse> answer = order(false, outdated, second);
        silentStream.join().onError(Code.UNAVAILABLE.toStatus().asException());
        committed.complete(true);

        assertThat(answer.join()).isEqualTo(SubmitResponse.getDefaultInstance());
    }

    /** When the leader dies, all other orderers refuse until the election is over. */
    @Test
    void anOrdererThatHasRefusedComesBeforeOneThatHasNotResponded() throws Exception {
        RemoteNode dead = orderer(Status.BAD_REQUEST, "this orderer was asked first");
        RemoteNode follower = orderer(Status.SUCCESS, "");
        connections.failures().note(dead, "no response");
        connections.failures().noteRefusal(follower, "channel", "no Raft leader");

        assertThat(order(false, dead, follower).join()).isEqualTo(SubmitResponse.getDefaultInstance());
    }

    @Test
    void anOrdererThatEndsItsStreamsWithAnErrorIsTriedLast() throws Exception {
        RemoteNode noOrderer = serve(new AtomicBroadcastGrpc.AtomicBroadcastImplBase() {});
        RemoteNode good = orderer(Status.SUCCESS, "");

        broadcast().send(noOrderer, TRANSACTION, () -> {}).join();

        assertThat(connections.failures().last(List.of(noOrderer, good), RemoteNode::address))
                .containsExactly(good, noOrderer);
    }

    @Test
    void aRefusalMeasuresTheDistanceToo() throws Exception {
        RemoteNode strict = orderer(Status.BAD_REQUEST, "too large");

        broadcast().send(strict, TRANSACTION, () -> {}).join();

        assertThat(connections.times().farthest(List.of(strict))).isPositive();
    }

    private RemoteNode connected(RemoteNode orderer) {
        new OrdererChecks(connections, TIMEOUT).check(orderer, () -> {}).join();
        return orderer;
    }

    @Test
    void whatOneNodeRefusesGoesToNoOther() throws Exception {
        RemoteNode one = orderer(Status.BAD_REQUEST, "too large");
        RemoteNode other = orderer(Status.BAD_REQUEST, "too large");

        assertFails(order(false, one, other), Code.ABORTED, "status=BAD_REQUEST, info=too large");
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

            new Ordering(broadcast(), connections).prepare(new OrderingService(nodes, true));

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
        RecentFailures failures = connections.failures();

        Broadcast.Outcome outcome = new Broadcast(connections, Duration.ofMillis(300))
                .send(frozen, TRANSACTION, () -> {})
                .join();
        List<RemoteNode> order = failures.last(List.of(frozen, good), RemoteNode::address);

        assertThat(outcome.accepted()).isFalse();
        assertThat(outcome.detail().getMessage()).contains("DEADLINE_EXCEEDED");
        assertThat(order).containsExactly(good, frozen);
    }

    private Broadcast broadcast() {
        return new Broadcast(connections, Duration.ofMinutes(1));
    }

    @Test
    void transactionsInARowShareStreamsWhichOutliveTheirClientsAndEndInGoodOrder() throws Exception {
        RemoteNode good = orderer(Status.SUCCESS, "");
        Broadcast broadcast = broadcast();

        for (int sent = 0; sent < 20; sent++) {
            try (Context.CancellableContext client = Context.current().withCancellation()) {
                assertThat(client.call(() -> broadcast.send(good, TRANSACTION, () -> {}))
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
        order(false, good).join();

        streams.get(0).onCompleted();

        assertThat(order(false, good).join()).isEqualTo(SubmitResponse.getDefaultInstance());
    }

    @Test
    void aClientThatHasGoneEndsItsStreamAndIsNoFaultOfTheNode() throws Exception {
        RemoteNode frozen = orderer(Status.UNKNOWN, "");
        RemoteNode good = orderer(Status.SUCCESS, "");
        RecentFailures failures = connections.failures();
        Broadcast broadcast = new Broadcast(connections, Duration.ofMinutes(1));
        CompletableFuture<Broadcast.Outcome> outcome;

        try (Context.CancellableContext client = Context.current().withCancellation()) {
            outcome = client.call(() -> broadcast.send(frozen, TRANSACTION, () -> {}));
            firstReceived.join();
        }

        assertThat(outcome.join().detail().getMessage()).contains("the client has disconnected");
        assertThat(firstEnd.join()).isFalse();
        assertThat(failures.last(List.of(frozen, good), RemoteNode::address)).containsExactly(frozen, good);
    }
}
