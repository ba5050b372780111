package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.RawHttp2;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In each test, another client holds the endorser's only place. */
@Timeout(60)
class ProposalRefusalTest {
    private static final int MIB = 1 << 20;
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int UNREAD_CALLS = 4;
    private static final String GO = "grpc-go/1.73.0";

    @AutoClose
    private final GuardedServer server =
            new GuardedServer(new AdmissionLimits(100, 2 * MIB, UNREAD_CALLS * InboundCall.COST, 1024, LONG, LONG));

    @AutoClose
    private final RawHttp2 holder = new RawHttp2(server.port());

    ProposalRefusalTest() throws IOException, InterruptedException {
        holder.open(GuardedServer.PROPOSAL);
        holder.send(GuardedServer.WAIT, true);
        server.waiting.take();
    }

    @ParameterizedTest
    @CsvSource({
        "10, exceeding concurrency limit (1)",
        "1000000, exceeding concurrency limit (1)",
        "9000000, the request has 9000000 bytes"
    })
    void aGoGatewayGetsAResponseAndNoError(int bytes, String reason) throws Exception {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .userAgent(GO)
                .build();
        try {
            ProposalResponse response = ProposalResponse.parseFrom(ClientCalls.blockingUnaryCall(
                    channel,
                    GuardedServer.method(GuardedServer.PROPOSAL),
                    CallOptions.DEFAULT,
                    ByteString.copyFrom(new byte[bytes])));

            assertThat(response.getResponse().getStatus()).isEqualTo(500);
            assertThat(response.getResponse().getMessage())
                    .startsWith("RESOURCE_EXHAUSTED: ")
                    .contains(reason);
            assertThat(ProposalRefusal.is(response)).isTrue();
        } finally {
            channel.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 1_000_000, 9_000_000})
    void anSdkGetsAnErrorAfterWhichItAsksAnotherPeer(int bytes) {
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        try {
            assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(
                            channel,
                            GuardedServer.method(GuardedServer.PROPOSAL),
                            CallOptions.DEFAULT,
                            ByteString.copyFrom(new byte[bytes])))
                    .hasMessageStartingWith("RESOURCE_EXHAUSTED: ");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aRefusalWaitsUntilItsClientCanTakeIt() throws Exception {
        try (RawHttp2 client = new RawHttp2(server.port(), 0)) {
            client.open(GuardedServer.PROPOSAL, Map.of("user-agent", GO));
            client.send("hello", true);
            client.awaitHeaders();

            client.growStreamWindow(1000);
            client.awaitEnd();

            assertThat(client.responses()).contains("exceeding concurrency limit (1)");
        }
    }

    @Test
    void aProposalThatGrpcHasEndedAlreadyIsRefusedWithoutHarmToItsConnection() throws Exception {
        try (RawHttp2 client = new RawHttp2(server.port())) {
            client.open(GuardedServer.PROPOSAL, Map.of("user-agent", GO, "grpc-encoding", "unknown"));
            client.awaitEnd();
            client.sendRaw(ByteBuffer.allocate(5).putInt(1, 9 * MIB).array(), false);
            assertThat(server.refusals.take()).isEqualTo(RequestSizes.REASON);
            client.awaitRoundTrip();

            client.open(GuardedServer.UNARY);
            client.send("hello", true);
            client.awaitEnd();

            assertThat(client.responses()).endsWith("hello");
        }
    }

    @Test
    void refusalsThatNobodyReadsDoNotPileUp() throws Exception {
        try (RawHttp2 client = new RawHttp2(server.port(), 0)) {
            for (int call = 0; call <= UNREAD_CALLS; call++) {
                client.open(GuardedServer.PROPOSAL, Map.of("user-agent", GO));
                client.send("hello", true);
            }

            client.awaitEnd();

            assertThat(server.refusals.take()).isEqualTo("unread-answer");
        }
    }
}
