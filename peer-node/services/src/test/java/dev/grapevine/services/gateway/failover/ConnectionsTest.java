package dev.grapevine.services.gateway.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.proto.MspId;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConnectionsTest {
    private static final int PREFACE_BYTES = 24;
    private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    private static final int PING = 6;

    /** gRPC allows no shorter interval. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    @Test
    @Tag("full")
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aConnectionWithoutCallsIsPinged() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                NettyThreads network = NettyThreads.create(1)) {
            String address = "127.0.0.1:" + server.getLocalPort();
            ManagedChannel channel = Connections.dial(
                    new RemoteNode(address, address, new MspId("Org1MSP"), List.of()),
                    network,
                    Runnable::run,
                    new Connections.Tls(false, Optional.empty()),
                    new ConnectionPolicy(INTERVAL, INTERVAL, INTERVAL),
                    ConnectionKeys.MAX_RECV_MSG_SIZE.defaultValue());
            channel.getState(true);
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(EMPTY_SETTINGS);
                awaitPing(new DataInputStream(socket.getInputStream()));

                assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static void awaitPing(DataInputStream frames) throws IOException {
        frames.skipNBytes(PREFACE_BYTES);
        int lengthAndType;
        do {
            lengthAndType = frames.readInt();
            // The flags and the stream's number precede the payload.
            frames.skipNBytes(5L + (lengthAndType >>> 8));
        } while ((lengthAndType & 0xff) != PING);
    }
}
