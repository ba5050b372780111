package dev.grapevine.services.gateway.ordering;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.node.Middlebox;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status.Code;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The siblings are scripted. Unless a test sets a deadline, a wait for any timeout would exceed its limit. */
@Tag("slow")
@Tag("full")
class RelayTest extends OrderingFixture {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Consumer<StreamObserver<SubmitResponse>> ACCEPT = RelayTest::accept;
    private static final Consumer<StreamObserver<SubmitResponse>> NO_ROUTE =
            refuse(Code.FAILED_PRECONDITION, "no route");
    private static final Consumer<StreamObserver<SubmitResponse>> GO_PEER =
            refuse(Code.INVALID_ARGUMENT, "prepared transaction must be signed");

    private final List<RemoteNode> relayed = new CopyOnWriteArrayList<>();
    private final AtomicInteger queries = new AtomicInteger();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheSiblingWithARouteGetsTheTransaction(boolean bft) throws Exception {
        allowsSecondCopy = false;
        sibling(NO_ROUTE, ACCEPT);
        sibling(client -> {}, ACCEPT);
        RemoteNode routed = sibling(ACCEPT, ACCEPT);

        assertThat(order(bft, stopped(), stopped())).succeedsWithin(LIMIT);
        assertThat(relayed).containsExactly(routed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSiblingRelaysUntilTheSilentOrdererReturns(boolean bft) throws Exception {
        // A relay takes longer than the check of the orderer that it sets off.
        Executor distant = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);
        sibling(ACCEPT, client -> distant.execute(() -> ACCEPT.accept(client)));
        try (Middlebox firewall = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            firewall.down = true;
            RemoteNode orderer = node(firewall.address());
            assertThat(order(bft, orderer)).succeedsWithin(LIMIT);
            assertThat(order(bft, orderer)).succeedsWithin(LIMIT);
            assertThat(relayed).hasSize(2);
            assertThat(queries).hasValue(1);

            firewall.down = false;
            eventually(() -> {
                order(bft, orderer).join();
                assertThat(firstReceived).isDone();
            });
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRouteThatIsLostWhileConnectedIsReplacedDuringTheCall(boolean bft) throws Exception {
        try (Middlebox firewall = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            order(bft, node(firewall.address())).join();
            RemoteNode sibling = sibling(GO_PEER, ACCEPT);
            firewall.down = true;
            firewall.forgetConnections();

            assertThat(order(bft, node(firewall.address()))).succeedsWithin(LIMIT);
            assertThat(relayed).containsExactly(sibling);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWithoutASecondCopyIsKeptOffAConnectionThatDiedWhileQuiet(boolean bft) throws Exception {
        allowsSecondCopy = false;
        try (Middlebox nat = new Middlebox(orderer(Status.SUCCESS, "").address())) {
            RemoteNode orderer = node(nat.address());
            order(bft, orderer).join();
            nat.losesOnlyResponses = true;
            nat.forgetConnections();
            eventually(() -> assertThat(connections.to(orderer).wasHeardWithin(Duration.ofMillis(100)))
                    .isFalse());

            assertThat(order(bft, orderer)).succeedsWithin(LIMIT);
            assertThat(received).hasSize(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatMayHaveArrivedIsNotRelayedWithoutPermission(boolean bft) throws Exception {
        allowsSecondCopy = false;
        committed.completeExceptionally(new TimeoutException());
        RemoteNode orderer = orderer(Status.UNKNOWN, "");
        CompletableFuture<SubmitResponse> answer = order(bft, orderer);
        firstReceived.join();
        sibling(ACCEPT, ACCEPT);
        silentStream.join().onError(Code.UNAVAILABLE.toStatus().asException());

        assertFails(answer, Code.UNAVAILABLE, "orderers", orderer);
        assertThat(received).hasSize(1);
        assertThat(relayed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'connection error: desc = transport: Error while dialing: connection refused', 2",
        "'error reading from server: EOF', 1"
    })
    void aGoPeersErrorDecidesWhetherTheNextSiblingMayTry(String reason, int copies) throws Exception {
        allowsSecondCopy = false;
        Consumer<StreamObserver<SubmitResponse>> fail = refuse(
                Code.UNAVAILABLE,
                OrderingService.NONE_ACCEPTED,
                node("orderer:7050").detail(reason));
        sibling(GO_PEER, fail);
        sibling(GO_PEER, fail);
        RemoteNode orderer = stopped();

        assertFails(order(false, orderer), Code.UNAVAILABLE, OrderingService.NONE_ACCEPTED, orderer);
        assertThat(relayed).hasSize(copies);
    }

    @Test
    void aRelayThroughAGoPeerOutlastsTheElectionAfterAnOrdererHasStopped() throws Exception {
        allowsSecondCopy = false;
        RemoteNode formerLeader = stopped();
        Consumer<StreamObserver<SubmitResponse>> noLeader = refuse(
                Code.UNAVAILABLE,
                OrderingService.NONE_ACCEPTED,
                formerLeader.detail("transport: Error while dialing: connection refused"));
        sibling(GO_PEER, client -> (relayed.size() == 1 ? noLeader : ACCEPT).accept(client));

        assertThat(orderWithin(60, formerLeader, stopped(), stopped())).succeedsWithin(LIMIT);
        assertThat(relayed).hasSize(2);
    }

    @Test
    void aRelayThroughAGoPeerIsRepeatedIfTheOrdererHasAdmittedNoStream() throws Exception {
        allowsSecondCopy = false;
        RemoteNode orderer = stopped();
        Consumer<StreamObserver<SubmitResponse>> crowded = refuse(
                Code.UNAVAILABLE,
                OrderingService.NONE_ACCEPTED,
                orderer.detail("rpc error: code = ResourceExhausted desc = " + CROWDED));
        sibling(GO_PEER, client -> (relayed.size() == 1 ? crowded : ACCEPT).accept(client));

        assertThat(order(false, orderer)).succeedsWithin(LIMIT);
        assertThat(relayed).hasSize(2);
    }

    @Test
    void aSiblingThatDeniesTheCreatorHasSentNoCopy() throws Exception {
        allowsSecondCopy = false;
        Consumer<StreamObserver<SubmitResponse>> first = client ->
                (relayed.size() == 1 ? refuse(Code.PERMISSION_DENIED, "not a writer") : ACCEPT).accept(client);
        sibling(GO_PEER, first);
        sibling(GO_PEER, first);

        assertThat(order(false, stopped())).succeedsWithin(LIMIT);
    }

    @Test
    void theLedgerDecidesIfASiblingStopsDuringARelay() throws Exception {
        allowsSecondCopy = false;
        sibling(ACCEPT, refuse(Code.UNAVAILABLE, "the server is stopping"));
        Executor afterBatchTimeout = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);
        CompletableFuture<Void> unused = watchesLedger.thenRunAsync(() -> committed.complete(true), afterBatchTimeout);

        assertThat(order(false, stopped())).succeedsWithin(LIMIT);
        assertThat(relayed).hasSize(1);
    }

    @Test
    void anOrderersRefusalIsPassedOnAndEndsTheSearch() throws Exception {
        String refusal = Broadcast.UNSUCCESSFUL + ": status=FORBIDDEN, info=not a writer";
        sibling(ACCEPT, refuse(Code.ABORTED, refusal));
        sibling(ACCEPT, refuse(Code.ABORTED, refusal));

        assertFails(order(false, stopped()), Code.ABORTED, refusal);
        assertThat(relayed).hasSize(1);
    }

    @Test
    void anOrderersRefusalIsKnownByItsCodeInAnyWording() throws Exception {
        sibling(
                ACCEPT,
                client -> client.onError(Refusal.ORDERER_REFUSED.mark(GatewayErrors.of(Code.ABORTED, "not a writer"))));

        assertFails(order(false, stopped()), Code.ABORTED, "not a writer");
    }

    @Test
    void theErrorNamesSilentOrderersIfNoSiblingHasARoute() throws Exception {
        sibling(NO_ROUTE, ACCEPT);
        try (Middlebox firewall = new Middlebox(stopped().address())) {
            firewall.down = true;
            RemoteNode orderer = node(firewall.address());

            assertFails(orderWithin(3, orderer), Code.UNAVAILABLE, OrderingService.NONE_ACCEPTED, orderer);
            assertThat(relayed).isEmpty();
        }
    }

    @Test
    void anOrdererThatRespondsIsNotBypassed() throws Exception {
        RemoteNode orderer = orderer(Status.SERVICE_UNAVAILABLE, "maintenance mode");
        assertFails(order(false, orderer), Code.UNAVAILABLE, OrderingService.NONE_ACCEPTED, orderer);
        sibling(ACCEPT, ACCEPT);

        assertFails(order(false, orderer), Code.UNAVAILABLE, OrderingService.NONE_ACCEPTED, orderer);
    }

    private static void accept(StreamObserver<SubmitResponse> client) {
        client.onNext(SubmitResponse.getDefaultInstance());
        client.onCompleted();
    }

    private static Consumer<StreamObserver<SubmitResponse>> refuse(Code code, String text, ErrorDetail... details) {
        return client -> client.onError(GatewayErrors.of(code, text, List.of(details)));
    }

    private RemoteNode sibling(
            Consumer<StreamObserver<SubmitResponse>> onQuery, Consumer<StreamObserver<SubmitResponse>> onTransaction)
            throws IOException {
        int index = siblings.size();
        RemoteNode node = serve(new GatewayGrpc.GatewayImplBase() {
            @Override
            public void submit(SubmitRequest request, StreamObserver<SubmitResponse> client) {
                if (request.getPreparedTransaction().equals(TRANSACTION)) {
                    relayed.add(siblings.get(index).node());
                    onTransaction.accept(client);
                } else {
                    queries.incrementAndGet();
                    onQuery.accept(client);
                }
            }
        });
        siblings.add(new Sibling(node, new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY)));
        return node;
    }
}
