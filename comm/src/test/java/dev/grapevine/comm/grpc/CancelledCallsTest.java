package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.admission.GuardedServer;
import dev.grapevine.comm.grpc.wire.GossipMethods;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.SocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What happens to calls that their client cancels, and to that client. */
@Tag("system")
@Timeout(60)
@Tag("full")
class CancelledCallsTest extends TransportFixture {
    /** A pause of a few seconds lets so many calls of a busy client expire. */
    private static final int MANY = 1200;

    /** A Go peer's gateway cancels its Broadcast stream after each transaction. */
    @Test
    void aClientMayCancelAnyNumberOfCallsThatAreBeingServed() throws Exception {
        try (GuardedServer server = new GuardedServer(AdmissionLimits.ofProcess(), Runnable::run);
                RawHttp2 client = new RawHttp2(server.port())) {
            for (int call = 0; call < MANY; call++) {
                client.open(GuardedServer.STREAM);
                client.send(GuardedServer.WAIT, false);
                client.reset();
            }
            client.open(GuardedServer.UNARY);
            client.send("hello", true);
            client.awaitEnd();

            assertThat(server.answered.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .isEqualTo("hello");
            assertThat(server.refusals).isEmpty();
        }
    }

    @Test
    void aClientWithATrustedTlsCertificateMayCancelAnyNumberOfCalls() throws Exception {
        RealNode server = node("server", settings(ca, true));
        ManagedChannel client = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                .sslContext(
                        ClientChannels.tls(Optional.of(ca.issue("127.0.0.1").keyManager()), List.of(ca.certificate())))
                .directExecutor()
                .build();
        Set<SocketAddress> connections = new HashSet<>();
        try {
            for (int call = 0; call < MANY; call++) {
                connections.add(openAndCancel(client));
            }
        } finally {
            client.shutdownNow();
        }

        assertThat(connections).hasSize(1);
    }

    /** Returns the local address of the connection that has carried the call. */
    private static SocketAddress openAndCancel(ManagedChannel client) throws Exception {
        ClientCall<ByteString, ByteString> call = client.newCall(GossipMethods.STREAM, CallOptions.DEFAULT);
        CompletableFuture<SocketAddress> opened = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        opened.complete(call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
                    }
                },
                new Metadata());
        SocketAddress connection = opened.get(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS);
        call.cancel("the test needs it no more", null);
        return connection;
    }
}
