package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.RawHttp2;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class RequestQueueTest {
    private static final int MIB = 1 << 20;

    private static ManagedChannel connect(GuardedServer server) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
    }

    private static Future<ByteString> call(ManagedChannel channel, ByteString request) {
        return ClientCalls.futureUnaryCall(
                channel.newCall(GuardedServer.method(GuardedServer.MANY), CallOptions.DEFAULT), request);
    }

    private static void awaitRoundTrip(RawHttp2 client) throws IOException {
        client.open("/test.Echo/Unknown");
        client.awaitEnd();
    }

    @ParameterizedTest
    @CsvSource({"10, 2000000", "50, 300000", "50, 32769", "250, 50000", "3, 4000000", "8, 4190000"})
    void aBurstAboveTheLimitOfIncompleteRequestsIsServedWhole(int calls, int bytes) throws Exception {
        ByteString request = ByteString.copyFromUtf8("0123456".repeat(bytes).substring(0, bytes));
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(6 * MIB))) {
            ManagedChannel channel = connect(server);
            try {
                for (Future<ByteString> echo : Stream.generate(() -> call(channel, request))
                        .limit(calls)
                        .toList()) {
                    assertThat((Object) echo.get()).isEqualTo(request);
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void requestsWaitForTheCallsOfTheirOwnConnectionAndNotForThoseOfAnother() throws Exception {
        ByteString request = ByteString.copyFromUtf8(GuardedServer.WAIT + "x".repeat(MIB / 2));
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(8 * MIB))) {
            ManagedChannel channel = connect(server);
            try {
                List<Future<ByteString>> burst =
                        Stream.generate(() -> call(channel, request)).limit(40).toList();
                for (int served = 0; served < burst.size(); served++) {
                    var call = server.waiting.take();
                    assertThat(server.ask("y".repeat(100_000))).hasSize(100_000);
                    assertThat(server.served().used()).isLessThan(GuardedServer.SERVED / 4);
                    call.close(Status.ABORTED, new Metadata());
                }

                assertThat(burst).allSatisfy(end -> assertThatThrownBy(end::get).hasMessageContaining("ABORTED"));
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void ordinaryRequestsAndSubmissionsDoNotWaitBehindProposalsThatHang() throws Exception {
        ByteString hangs = ByteString.copyFromUtf8(GuardedServer.WAIT + "x".repeat(MIB / 2));
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess())) {
            ManagedChannel channel = connect(server);
            try {
                List<Future<ByteString>> waiting =
                        Stream.generate(() -> call(channel, hangs)).limit(10).toList();
                server.waiting.take();

                assertThat(call(channel, ByteString.copyFrom(new byte[30_000]))
                                .get()
                                .size())
                        .isEqualTo(30_000);
                assertThat(ClientCalls.blockingUnaryCall(
                                        channel,
                                        GuardedServer.method(GuardedServer.SUBMIT),
                                        CallOptions.DEFAULT,
                                        ByteString.copyFrom(new byte[MIB]))
                                .size())
                        .isEqualTo(MIB);
                assertThat(waiting).noneMatch(Future::isDone);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void aPeerWithRoomTakesAMebibyteWithoutARoundTrip() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess());
                RawHttp2 client = new RawHttp2(server.port())) {
            awaitRoundTrip(client);
            client.open(GuardedServer.UNARY);

            assertThat(client.credit()).isGreaterThanOrEqualTo(MIB);
        }
    }

    /** The requests that stall stand for distant clients behind a proxy, which may share a connection with the near one. */
    @Test
    void aRequestDoesNotWaitForUploadsThatHaveOnlyAnnouncedTheWholeBudget() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(16 * MIB));
                RawHttp2 proxy = new RawHttp2(server.port())) {
            for (int distant = 0; distant < 16; distant++) {
                proxy.open(GuardedServer.MANY);
                proxy.sendRaw(ByteBuffer.allocate(100).putInt(1, 2_000_000).array(), false);
            }
            // The first round trip acknowledges gRPC's settings, and the second would bring a narrower window.
            awaitRoundTrip(proxy);
            awaitRoundTrip(proxy);
            proxy.open(GuardedServer.MANY);
            proxy.flood(20 * (16 << 10) + 1);
            proxy.sendRaw(new byte[1], true);

            assertThat(server.answered.take()).hasSize(20 * (16 << 10) + 1);
            assertThat(server.ask("x".repeat(2_000_000))).hasSize(2_000_000);
        }
    }
}
