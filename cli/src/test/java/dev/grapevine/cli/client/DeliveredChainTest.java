package dev.grapevine.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.HandmadeChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class DeliveredChainTest {
    @Test
    void aPeerThatFreezesAtTheTipIsReported() throws IOException {
        AtomicLong now = new AtomicLong();
        // Time passes whenever a wait for the peer asks whether it is cancelled.
        BooleanSupplier isCancelled = () -> now.addAndGet(TimeUnit.MINUTES.toNanos(1)) < 0;
        try (ServerSocket frozen = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                DeliveredChain chain = new DeliveredChain(() -> connect(frozen), "lab", isCancelled, now::get)) {
            assertThat(chain.read(7)).isEmpty();

            now.addAndGet(TimeUnit.MINUTES.toNanos(3));

            assertThatThrownBy(() -> chain.read(7))
                    .isInstanceOf(IOException.class)
                    .hasMessage("the peer has not sent the newest block within 30 s");
        }
    }

    private static Connection connect(ServerSocket peer) {
        return Connection.open(
                "127.0.0.1:" + peer.getLocalPort(), HandmadeChannel.CLIENT, new TlsFiles(null, null, null));
    }
}
