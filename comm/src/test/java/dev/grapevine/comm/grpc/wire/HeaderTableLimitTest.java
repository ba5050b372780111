package dev.grapevine.comm.grpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.RawHttp2;
import dev.grapevine.comm.grpc.ServerChannels;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.admission.GuardedServer;
import dev.grapevine.proto.Endpoint;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HeaderTableLimitTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private final NettyThreads threads = NettyThreads.create(1);

    @AfterEach
    void stop() {
        threads.close();
    }

    @Test
    void boundsTheTableOfTheMainServer() throws IOException {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess())) {
            checkServer(server.port());
            assertThat(server.ask("hello")).isEqualTo("hello");
        }
    }

    @Test
    void boundsTheTableOfTheChaincodeServer() throws IOException {
        Server server = ServerChannels.at(new InetSocketAddress(LOOPBACK, 0), threads)
                .build()
                .start();
        try {
            checkServer(server.getPort());
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void boundsTheTableOfAClient() throws IOException {
        Duration minute = Duration.ofMinutes(1);
        try (ServerSocket listening = new ServerSocket(0, 1, LOOPBACK)) {
            ManagedChannel client = threads.open(new ConnectionPolicy(minute, minute, minute)
                    .channelTo(
                            new Endpoint(LOOPBACK.getHostAddress(), listening.getLocalPort()),
                            null,
                            threads,
                            Sender.PEER));
            client.newCall(GossipMethods.STREAM, CallOptions.DEFAULT)
                    .start(new ClientCall.Listener<>() {}, new Metadata());
            try (RawHttp2 server = RawHttp2.accept(listening)) {
                server.offerHeaderTables(Integer.MAX_VALUE);
                checkLimits(server);
            } finally {
                client.shutdownNow();
            }
        }
    }

    private static void checkServer(int port) throws IOException {
        try (RawHttp2 client = new RawHttp2(port)) {
            client.offerHeaderTables(Integer.MAX_VALUE);
            client.open("/no.Such/Method");
            checkLimits(client);
        }
    }

    private static void checkLimits(RawHttp2 other) throws IOException {
        other.awaitHeaders();
        assertThat(other.headerTable()).isEqualTo(4096);

        other.offerHeaderTables(IntStream.range(0, 101).toArray());
        assertThatCode(other::resetsUntilClosed)
                .as("waiting for the connection's end")
                .doesNotThrowAnyException();
    }
}
