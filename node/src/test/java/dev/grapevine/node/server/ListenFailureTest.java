package dev.grapevine.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class ListenFailureTest {
    @Test
    void aTakenPortIsToldFromAHostThatIsNotOurs() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = other.getLocalPort();

            assertThat(reason(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)))
                    .contains("another process is already listening at ", ":" + port + ";", "another port in --listen");
            assertThat(reason(new InetSocketAddress(port))).contains("another process is already listening");
        }
        // Reserved for documentation.
        assertThat(reason(new InetSocketAddress(InetAddress.getByName("192.0.2.1"), 7051)))
                .isEqualTo("192.0.2.1 is not an address of this machine; correct --listen");
        assertThat(reason(InetSocketAddress.createUnresolved("nohost", 7051))).contains("unknown host nohost");
    }

    @Test
    void whatHasAnotherReasonIsToldAsThePlatformDoes() {
        assertThat(reason(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1)))
                .endsWith(":1 (--listen): Die Adresse wird bereits verwendet");
    }

    private static String reason(InetSocketAddress address) {
        IOException said =
                new IOException("Failed to bind to address", new BindException("Die Adresse wird bereits verwendet"));
        return ListenFailure.of(address, "--listen", said).getMessage();
    }
}
