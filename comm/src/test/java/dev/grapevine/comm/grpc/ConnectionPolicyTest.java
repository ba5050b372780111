package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A server says GOAWAY while a call of the gateway is on its way, as a proxy does when it is reloaded. */
@Timeout(60)
class ConnectionPolicyTest extends TransportFixture {
    private static final Duration LONG = Duration.ofMinutes(1);

    private final CompletableFuture<Status> end = new CompletableFuture<>();

    private ManagedChannel call(ServerSocket server) throws IOException {
        server.setSoTimeout(20_000);
        Endpoint address = new Endpoint(server.getInetAddress().getHostAddress(), server.getLocalPort());
        ManagedChannel channel =
                threads.open(new ConnectionPolicy(LONG, LONG, LONG).channelTo(address, null, threads, Sender.ENDORSER));
        HealthCheck.send(channel, LONG, end::complete);
        return channel;
    }

    private static RawHttp2 receiveCall(ServerSocket server) throws IOException {
        RawHttp2 connection = RawHttp2.accept(server);
        connection.offerHeaderTables(4096);
        connection.awaitHeaders();
        return connection;
    }

    @Test
    void aCallThatTheServerHasNotReadIsSentOnANewConnection() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            ManagedChannel channel = call(server);
            try (RawHttp2 first = receiveCall(server)) {
                first.goAway(0);

                try (RawHttp2 unused = receiveCall(server)) {
                    assertThat(end).isNotDone();
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void aCallThatTheServerMayHaveReadIsNotRepeated() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            ManagedChannel channel = call(server);
            try (RawHttp2 first = receiveCall(server)) {
                first.goAway(Integer.MAX_VALUE);
            }

            // A repeated call would wait for the server, which accepts no more.
            assertThat(end.join().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            channel.shutdownNow();
        }
    }
}
