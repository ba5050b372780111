package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.RawHttp2;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.File;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class LargeRequestTest {
    private static final int MIB = 1 << 20;

    private final Path spool;

    LargeRequestTest(@TempDir Path directory) {
        spool = directory.resolve("spool");
    }

    private List<File> files() {
        return List.of(Objects.requireNonNullElse(spool.toFile().listFiles(), new File[0]));
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted())
                    .as("the test has timed out")
                    .isFalse();
            Thread.onSpinWait();
        }
    }

    @AfterEach
    void noFileOutlivesItsCall() {
        await(() -> files().isEmpty());
    }

    private static ManagedChannel connect(GuardedServer server) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
    }

    private static Future<ByteString> call(ManagedChannel channel, ByteString request) {
        return ClientCalls.futureUnaryCall(
                channel.newCall(GuardedServer.method(GuardedServer.MANY), CallOptions.DEFAULT), request);
    }

    @ParameterizedTest
    @CsvSource({"10, 2000000", "50, 300000", "50, 32769", "250, 50000", "3, 4000000", "8, 4190000"})
    @Tag("full")
    void aBurstAboveTheLimitOfIncompleteRequestsIsServedWhole(int calls, int bytes) throws Exception {
        ByteString request = ByteString.copyFromUtf8("0123456".repeat(bytes).substring(0, bytes));
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(6 * MIB), spool)) {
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
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(8 * MIB), spool)) {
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
    void smallRequestsAndSubmissionsDoNotWaitBehindProposalsThatHang() throws Exception {
        ByteString hangs = ByteString.copyFromUtf8(GuardedServer.WAIT + "x".repeat(MIB / 2));
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess())) {
            ManagedChannel channel = connect(server);
            try {
                List<Future<ByteString>> waiting =
                        Stream.generate(() -> call(channel, hangs)).limit(10).toList();
                server.waiting.take();

                assertThat(call(channel, ByteString.copyFrom(new byte[40_000]))
                                .get()
                                .size())
                        .isEqualTo(40_000);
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

    /** A proxy sends its streams' bytes in the order in which it got them, so it stalls unless the server takes all of them. */
    @Test
    void everyRequestArrivesWhileTheOlderOnesOfItsConnectionAreIncomplete() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(4 * MIB), spool);
                RawHttp2 proxy = new RawHttp2(server.port())) {
            List<Integer> calls = new ArrayList<>();
            for (int call = 0; call < 8; call++) {
                calls.add(proxy.open(GuardedServer.MANY));
                assertThat(proxy.flood(2 * MIB + 1)).isEqualTo(2 * MIB);
            }
            await(() -> files().stream().anyMatch(file -> file.length() == 2 * MIB));
            for (File file : files()) {
                assertThat(Bytes.indexOf(Files.readAllBytes(file.toPath()), new byte[16]))
                        .as("the position of plain text")
                        .isNegative();
            }

            for (int call : calls) {
                proxy.finish(call, new byte[1]);
                assertThat(server.answered.take().equals("\0".repeat(2 * MIB + 1)))
                        .as("the request is intact")
                        .isTrue();
            }
        }
    }

    /** The stream stays open until its status has been written, which a blocked socket prevents for any time. */
    @Test
    void aMalformedRequestKeepsNoMemoryWhileItsClientReadsNothing() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess());
                RawHttp2 client = new RawHttp2(server.port(), 1 << 30)) {
            client.growConnectionWindow(1 << 30);
            client.open(GuardedServer.UNLIMITED);
            client.send(GuardedServer.BLOCK, false);
            client.awaitHeaders();
            assertThat(server.answered.take()).isEqualTo(GuardedServer.BLOCK);
            // The server has one network thread, so each other call waits for what that thread has begun.
            assertThat(server.ask("full")).isEqualTo(server.answered.take());

            client.open(GuardedServer.MALFORMED);
            client.sendRaw(ByteBuffer.allocate(5).putInt(1, 40_000).array(), false);
            for (int frame = 1; frame <= 4; frame++) {
                client.sendRaw(new byte[10_000], frame == 4);
            }
            assertThat(server.answered.take()).isEqualTo(GuardedServer.MALFORMED);
            assertThat(server.ask("hello")).isEqualTo("hello");

            assertThat(server.served().used()).isZero();
        }
    }

    @Test
    void nothingTouchesTheDiskWhileThereIsRoom() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(4 * MIB), spool)) {
            assertThat(server.ask("x".repeat(4_000_000)).length()).isEqualTo(4_000_000);
            assertThat(spool).doesNotExist();
        }
    }

    @Test
    void aStalledDiskHoldsUpNoRequestThatFitsTheHeap() throws Exception {
        BlockingQueue<Runnable> disk = new LinkedBlockingQueue<>();
        AtomicLong clock = new AtomicLong();
        try (GuardedServer server = new GuardedServer(
                AdmissionLimits.ofProcess(4 * MIB), ForkJoinPool.commonPool(), spool, disk::add, clock::get)) {
            ManagedChannel channel = connect(server);
            try {
                // Their windows fill over half of the budget, for which a disk that is only slow would pause the
                // connection.
                List<Future<ByteString>> stuck = new ArrayList<>();
                while (stuck.size() < 2) {
                    stuck.add(ClientCalls.futureUnaryCall(
                            channel.newCall(GuardedServer.method(GuardedServer.UNARY), CallOptions.DEFAULT),
                            ByteString.copyFrom(new byte[5 * MIB])));
                    disk.take();
                }
                clock.set(Duration.ofSeconds(2).toNanos());

                assertThat(call(channel, ByteString.copyFrom(new byte[100]))
                                .get()
                                .size())
                        .isEqualTo(100);
                assertThat(call(channel, ByteString.copyFrom(new byte[MIB]))
                                .get()
                                .size())
                        .isEqualTo(MIB);
                assertThat(stuck)
                        .as("the others have not waited for these to fail")
                        .noneMatch(Future::isDone);
                assertThat(server.ask("x".repeat(5 * MIB))).contains("RESOURCE_EXHAUSTED", "stalled; try again");
                assertThat(disk).isEmpty();
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void aConnectionThatHasCarriedALargerRequestTakesTwoMebibytesWithoutARoundTrip() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess());
                RawHttp2 client = new RawHttp2(server.port())) {
            client.open(GuardedServer.UNARY);
            client.sendRaw(ByteBuffer.allocate(5).putInt(1, 2_000_000).array(), false);
            client.awaitRoundTrip();

            assertThat(client.credit()).isGreaterThanOrEqualTo(2 * MIB);
        }
    }

    @Test
    void aPeerWithRoomTakesAMebibyteWithoutARoundTrip() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess());
                RawHttp2 client = new RawHttp2(server.port())) {
            client.awaitRoundTrip();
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
            proxy.awaitRoundTrip();
            proxy.open(GuardedServer.MANY);
            proxy.flood(20 * (16 << 10) + 1);
            proxy.sendRaw(new byte[1], true);

            assertThat(server.answered.take()).hasSize(20 * (16 << 10) + 1);
            assertThat(server.ask("x".repeat(2_000_000))).hasSize(2_000_000);
        }
    }
}
