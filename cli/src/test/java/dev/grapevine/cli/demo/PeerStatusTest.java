package dev.grapevine.cli.demo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class PeerStatusTest {
    @Test
    void aSilentPeerDoesNotPassAsOneWithoutInvalidTransactions() throws IOException {
        int port = Ports.free();

        assertThatThrownBy(() -> PeerStatus.invalidTransactions(port))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("metrics on port " + port);
    }
}
