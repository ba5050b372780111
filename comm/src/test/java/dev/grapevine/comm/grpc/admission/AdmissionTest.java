package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.RawHttp2;
import dev.grapevine.comm.grpc.RealNode;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Strangers take as much of a server as they can, and others are served meanwhile; all are on one host. */
@Timeout(60)
@Tag("system")
@Tag("full")
class AdmissionTest {
    private static final int KIB = 1024;
    private static final String GOSSIP = "/gossip.Gossip/GossipStream";
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final AdmissionLimits USUAL = new AdmissionLimits(100, 256 * KIB, 256 * KIB, KIB, LONG, LONG);

    private final List<AutoCloseable> opened = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    private GuardedServer server(AdmissionLimits limits) throws IOException {
        GuardedServer server = new GuardedServer(limits);
        opened.add(server);
        return server;
    }

    private RawHttp2 stranger(GuardedServer server) throws IOException {
        RawHttp2 stranger = new RawHttp2(server.port());
        opened.add(stranger);
        return stranger;
    }

    private static String refusal(GuardedServer server) throws InterruptedException {
        return server.refusals.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(strings = {GuardedServer.UNARY, GuardedServer.STREAM})
    void endsTheCallsOfWhoHoldsMostOfTheBudgetForUnfinishedRequests(String path) throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 modest = stranger(server);
        modest.open(path);
        modest.flood(100 * KIB);
        modest.awaitRoundTrip();

        RawHttp2 greedy = stranger(server);
        greedy.open(path);
        greedy.flood(220 * KIB);

        assertThat(greedy.awaitEnd()).isTrue();
        assertThat(refusal(server)).isEqualTo("too-much-unfinished");
        assertThat(server.refusals).isEmpty();
        assertThat(server.ask("hello")).isEqualTo("hello");
        assertThat(modest.isEnded()).isFalse();
        assertThat(server.answered.take()).isEqualTo("hello");

        greedy.open(GuardedServer.UNARY);
        greedy.send("on the same connection", true);
        assertThat(server.answered.take()).isEqualTo("on the same connection");
    }

    @Test
    void tellsAClientWhichLimitItsRequestExceeds() throws Exception {
        assertThat(server(USUAL).ask("x".repeat(3 * KIB * KIB)))
                .contains("RESOURCE_EXHAUSTED", "has 3145728 bytes", "peer.limits.incompleteRequestBytes");
    }

    @Test
    void refusesALargeRequestWhileOthersThatAreBeingServedFillTheirBudget() throws Exception {
        GuardedServer server = server(new AdmissionLimits(100, 2L * GuardedServer.SERVED, KIB * KIB, KIB, LONG, LONG));
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        opened.add(channel::shutdownNow);
        ClientCall<ByteString, ByteString> call =
                channel.newCall(GuardedServer.method(GuardedServer.UNLIMITED), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {}, new Metadata());
        call.sendMessage(ByteString.copyFromUtf8(GuardedServer.WAIT + "x".repeat(GuardedServer.SERVED - 500 * KIB)));
        var waiting = server.waiting.take();
        String large = "x".repeat(600 * KIB);

        assertThat(server.ask(large).replace("x".repeat(KIB), ""))
                .contains("RESOURCE_EXHAUSTED", "served_requests", "try again");
        assertThat(server.ask("hello")).isEqualTo("hello");

        waiting.close(Status.OK, new Metadata());
        assertThat(server.ask(large)).hasSameSizeAs(large);
    }

    @Test
    void tellsAClientThatItsCallWasEvicted() throws Exception {
        GuardedServer server = server(USUAL);
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .usePlaintext()
                .build();
        opened.add(channel::shutdownNow);
        CompletableFuture<Status> ended = new CompletableFuture<>();
        for (int i = 0; i < 40; i++) {
            channel.newCall(GuardedServer.method(GuardedServer.STREAM), CallOptions.DEFAULT)
                    .start(
                            new ClientCall.Listener<>() {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    ended.complete(status);
                                }
                            },
                            new Metadata());
        }

        assertThat(ended.get().toString())
                .contains("RESOURCE_EXHAUSTED", "largest consumer", "peer.limits.incompleteRequestBytes");
    }

    @Test
    void aBurstOfLargeRequestsLosesOnlyItsNewestOnes() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 client = stranger(server);
        int oldest = client.open(GuardedServer.UNARY);
        client.flood(3 * 16 * KIB + 1);
        client.open(GuardedServer.UNLIMITED);
        client.send(GuardedServer.WAIT, false);
        var listener = server.waiting.take();
        // This frame is charged, like the one with which a listener closes its side.
        client.sendRaw(new byte[1], false);

        client.open(GuardedServer.STREAM);
        client.flood(220 * KIB);
        client.awaitEnd();
        client.finish(oldest, new byte[1]);

        assertThat(server.answered.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS))
                .hasSize(3 * 16 * KIB + 1);
        assertThat(listener.isCancelled()).isFalse();
    }

    @Test
    void allClientsOfTheSampleLimitsMayConnectAtOnceUnlessMemoryOrFilesAreShort() {
        assertThat(AdmissionLimits.connectionsFor(512L << 20, 1 << 20)).isEqualTo(2500 + 500);
        assertThat(AdmissionLimits.connectionsFor(64L << 20, 1 << 20)).isEqualTo(1000);
        assertThat(AdmissionLimits.connectionsFor(512L << 20, 1024)).isEqualTo(256);
    }

    /** A Go client repeats a call after REFUSED_STREAM, and every other reset hides that the server is unavailable. */
    @Test
    void aStopDoesNotResetAServedCallWhoseResponseIsUnread() throws Exception {
        GuardedServer server = server(USUAL);
        try (RawHttp2 client = new RawHttp2(server.port(), 0)) {
            client.open(GuardedServer.UNARY);
            client.send("hello", true);
            server.answered.take();
            client.awaitHeaders();

            server.stop();

            assertThat(client.resetsUntilClosed()).isEmpty();
        }
    }

    @Test
    void countsWhatManySmallFramesReallyCost() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 stranger = stranger(server);
        stranger.open(GuardedServer.UNARY);

        // The bytes alone are a twelfth of the limit.
        stranger.flood(20 * KIB, 1);

        assertThat(refusal(server)).isEqualTo("too-much-unfinished");
    }

    @Test
    void letsAPeerSendOnWhileItsIntroductionIsLookedAt() throws Exception {
        GuardedServer server = server(new AdmissionLimits(100, 8 * KIB * KIB, 256 * KIB, KIB, LONG, LONG));
        RawHttp2 peer = stranger(server);
        peer.open(GOSSIP);
        peer.send("introduction", false);
        peer.flood(900 * KIB);
        RawHttp2 stranger = stranger(server);
        stranger.open(GOSSIP);

        stranger.flood(4 * KIB * KIB);

        assertThat(stranger.isEnded()).isTrue();
        assertThat(refusal(server)).isEqualTo("too-much-before-handshake");
        assertThat(server.refusals).isEmpty();
        assertThat(peer.isEnded()).isFalse();
    }

    @Test
    void givesNobodysPlaceToCallsThatSendNothing() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 stranger = stranger(server);
        for (int i = 0; i < 20; i++) {
            stranger.open(GuardedServer.UNARY);
        }

        assertThat(server.ask("hello")).isEqualTo("hello");
    }

    @Test
    void givesNobodysPlaceToCallsThatDoNotReadTheirAnswer() throws Exception {
        GuardedServer server = server(USUAL);
        withUnreadAnswer(server, "an answer, please");

        assertThat(server.ask("hello")).isEqualTo("hello");
        assertThat(server.ask("again")).isEqualTo("again");
    }

    private RawHttp2 withUnreadAnswer(GuardedServer server, String request) throws Exception {
        RawHttp2 client = new RawHttp2(server.port(), 0);
        opened.add(client);
        client.open(GuardedServer.STREAM);
        client.send(request, false);
        assertThat(server.answered.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS))
                .isEqualTo(request);
        return client;
    }

    @Test
    void endsTheCallWithMostUnreadAnswers() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 modest = withUnreadAnswer(server, "hello");

        assertThat(withUnreadAnswer(server, GuardedServer.MUCH).awaitEnd()).isTrue();

        assertThat(refusal(server)).isEqualTo("unread-answer");
        assertThat(server.refusals).isEmpty();
        assertThat(modest.isEnded()).isFalse();
    }

    @Test
    void refusesCompleteRequestsBeyondTheLimitOfTheirService() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 client = stranger(server);
        client.open(GuardedServer.STREAM);
        client.send(GuardedServer.WAIT, false);
        server.waiting.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS);

        assertThat(server.ask("hello")).contains("RESOURCE_EXHAUSTED", "exceeding concurrency limit (1)");

        client.close();
        while (!server.ask("hello").equals("hello")) {
            Thread.onSpinWait();
        }
    }

    @Test
    void cutsOffWhoDoesNotCompleteARequestInTime() throws Exception {
        GuardedServer server =
                server(new AdmissionLimits(100, 256 * KIB, 256 * KIB, KIB, Duration.ofMillis(100), LONG));
        RawHttp2 stranger = stranger(server);
        stranger.open(GuardedServer.UNARY);

        assertThat(stranger.awaitEnd()).isTrue();
        assertThat(refusal(server)).isEqualTo("request-timeout");
    }

    @Test
    void letsACallThatIsServedTakeItsTime() throws Exception {
        GuardedServer server =
                server(new AdmissionLimits(100, 256 * KIB, 256 * KIB, KIB, Duration.ofMillis(200), LONG));
        RawHttp2 client = stranger(server);
        client.open(GuardedServer.STREAM);
        client.send(GuardedServer.WAIT, false);
        var served = server.waiting.take();
        RawHttp2 silent = stranger(server);
        silent.open(GuardedServer.STREAM);

        assertThat(silent.awaitEnd()).isTrue();
        assertThat(served.isCancelled()).isFalse();
    }

    @Test
    void letsNewcomersInWhenOthersHoldAllConnectionsIdle() throws Exception {
        GuardedServer server = server(new AdmissionLimits(5, 256 * KIB, 256 * KIB, KIB, LONG, LONG));
        RawHttp2 served = stranger(server);
        served.open(GuardedServer.STREAM);
        served.send(GuardedServer.WAIT, false);
        var waiting = server.waiting.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS);
        RawHttp2 first = stranger(server);
        for (int i = 0; i < 20; i++) {
            stranger(server);
        }

        assertThat(server.ask("hello")).contains("exceeding concurrency limit (1)");
        assertThat(first.awaitEnd()).isTrue();
        assertThat(refusal(server)).isEqualTo("too-many-connections");
        assertThat(waiting.isCancelled()).isFalse();
    }

    @Test
    void endsConnectionsThatAskForNothing() throws Exception {
        GuardedServer server = server(new AdmissionLimits(100, 256 * KIB, 256 * KIB, KIB, LONG, Duration.ofSeconds(1)));

        assertThat(stranger(server).awaitEnd()).isTrue();
    }

    @Test
    void aFloodOfResetsHoldsNothingAndEndsNoOtherCallOfItsConnection() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 proxy = stranger(server);
        proxy.open(GuardedServer.UNLIMITED);
        proxy.send(GuardedServer.WAIT, false);
        var listener = server.waiting.take();
        for (int i = 0; i < 5000; i++) {
            proxy.open(GuardedServer.UNARY);
            proxy.reset();
        }
        proxy.open(GuardedServer.UNARY);
        proxy.send("hello", true);

        assertThat(server.answered.take()).isEqualTo("hello");
        assertThat(server.begun).hasSize(2);
        assertThat(listener.isCancelled()).isFalse();
        assertThat(server.refusals).isEmpty();
    }

    @Test
    void cutsOffWhoGoesOnCallingAndReadsNoStatus() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 deaf = stranger(server);

        assertThatIOException().isThrownBy(() -> {
            while (!Thread.currentThread().isInterrupted()) {
                deaf.open("/test.Echo/" + "Unknown".repeat(15));
            }
        });

        assertThat(server.ask("hello")).isEqualTo("hello");
    }

    @Test
    void servesACallWithALargeToken() throws Exception {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "t".repeat(30_000));

        assertThat(server(USUAL).ask("hello", headers)).isEqualTo("hello");
    }

    @Test
    void reportsAClientThatIsDisconnectedForItsPings() throws Exception {
        GuardedServer server = server(USUAL);
        RawHttp2 client = stranger(server);

        // gRPC tolerates two early pings.
        for (int i = 0; i < 3; i++) {
            client.ping();
        }

        assertThat(refusal(server)).isEqualTo("too-many-pings");
    }
}
