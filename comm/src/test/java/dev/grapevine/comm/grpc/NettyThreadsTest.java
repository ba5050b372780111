package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class NettyThreadsTest {
    @Test
    void aChannelThatIsStillConnectingEndsBeforeItsThreads() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ManagedChannel channel;
            try (NettyThreads threads = NettyThreads.create(1)) {
                channel = threads.open(ClientChannels.to(new Endpoint("127.0.0.1", silent.getLocalPort()), null)
                        .channelType(threads.client()));
                channel.getState(true);
            }

            assertThat(channel.isTerminated()).isTrue();
        }
    }
}
