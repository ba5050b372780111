package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.node.Await;
import dev.grapevine.node.NodeResources;
import dev.grapevine.services.Loopback;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteCallsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @AutoClose
    private final NodeResources resources = NodeResources.create(1, 1);

    @AutoClose
    private final Connections connections = new Connections(
            resources.netty(),
            resources.services(),
            new Connections.Tls(false, Optional.empty()),
            TestGateway.POLICY,
            ConnectionKeys.MAX_RECV_MSG_SIZE.defaultValue());

    private final RemoteCalls calls = new RemoteCalls(connections);

    private CompletableFuture<ProposalResponse> ask(Loopback endorser, int bytes) {
        RemoteNode node = new RemoteNode(endorser.address(), "peer0", TestGateway.ORG1, List.of());
        return calls.ask(
                node,
                EndorserGrpc.getProcessProposalMethod(),
                SignedProposal.newBuilder()
                        .setProposalBytes(ByteString.copyFrom(new byte[bytes]))
                        .build(),
                PATIENCE,
                () -> {},
                new Metadata());
    }

    private static Loopback endorser(int bytes) throws IOException {
        return new Loopback(new EndorserGrpc.EndorserImplBase() {
            @Override
            public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {
                client.onNext(ProposalResponse.newBuilder()
                        .setPayload(ByteString.copyFrom(new byte[bytes]))
                        .build());
                client.onCompleted();
            }
        });
    }

    @Test
    void theCopiesForANodeThatHangsAreChargedAndLeaveRoomForAnother() throws Exception {
        Quota account = Account.GATEWAY_RESPONSES.quota();
        try (Loopback hanging = new Loopback(new EndorserGrpc.EndorserImplBase() {
                    @Override
                    public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {}
                });
                Loopback healthy = endorser(1);
                Charge others = account.open()) {
            others.add(account.limit() - (1 << 20));

            List<CompletableFuture<ProposalResponse>> asked =
                    Stream.generate(() -> ask(hanging, 300_000)).limit(3).toList();

            assertThat(asked).extracting(CompletableFuture::isDone).containsExactly(false, false, true);
            assertThat(asked.get(2)).failsWithin(PATIENCE).withThrowableThat().withMessageContaining("try again");
            assertThat(ask(healthy, 300_000)).succeedsWithin(PATIENCE);
        }
        Await.eventually(() -> assertThat(account.used()).isZero());
    }

    @Test
    void givesUpAnAnswerForWhichThereIsNoRoomAndTakesOthers() throws Exception {
        try (Loopback greedy = endorser(4 << 20);
                Loopback modest = endorser(1 << 19);
                Charge others = Account.GATEWAY_RESPONSES.quota().open()) {
            others.add(Account.GATEWAY_RESPONSES.quota().limit() - (1 << 20));
            assertThat(ask(greedy, 0))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("no memory left for an arriving message");
            for (int time = 0; time < 4; time++) {
                assertThat(ask(modest, 0)).succeedsWithin(PATIENCE);
            }
        }
    }

    private CompletableFuture<ProposalResponse> askAt(String address, Duration patience, Metadata received) {
        return calls.ask(
                new RemoteNode(address, address, TestGateway.ORG1, List.of()),
                EndorserGrpc.getProcessProposalMethod(),
                SignedProposal.getDefaultInstance(),
                patience,
                () -> {},
                received);
    }

    @Test
    void aPeerThatNeverConnectsIsNamedAndReported() throws IOException {
        CompletableFuture<String> reported = new CompletableFuture<>();
        connections.onUnconnected(reported::complete);
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddresses.forString("127.0.0.1"))) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            CompletableFuture<?> unused = askAt(address, PATIENCE, new Metadata());

            assertThat(reported).succeedsWithin(PATIENCE).isEqualTo(address);
            assertThat(askAt(address, Duration.ofMillis(100), new Metadata()))
                    .failsWithin(PATIENCE)
                    .withThrowableThat()
                    .withMessageContaining("no connection could be made to " + address);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, duplicate transaction found, DUPLICATE",
        "false, it is busy; try again, OVERLOAD",
        "false, no funds,"
    })
    void theCodeOfARefusalCountsInsteadOfItsText(boolean isError, String text, Refusal kind) throws IOException {
        EndorserGrpc.EndorserImplBase refusing = new EndorserGrpc.EndorserImplBase() {
            @Override
            public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {
                if (isError) {
                    client.onError(Status.UNKNOWN.withDescription(text).asRuntimeException());
                } else {
                    client.onNext(Answer.refusal(text).unsigned());
                    client.onCompleted();
                }
            }
        };
        try (Loopback endorser = new Loopback(refusing, builder -> {}, new RefusalCodes())) {
            Metadata received = new Metadata();
            askAt(endorser.address(), PATIENCE, received)
                    .exceptionally(error -> null)
                    .join();

            assertThat(Refusal.of(received, "UNAVAILABLE in other words"))
                    .isEqualTo(kind == null ? Set.of() : Set.of(kind));
        }
    }
}
