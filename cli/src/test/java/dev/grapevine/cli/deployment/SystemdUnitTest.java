package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class SystemdUnitTest {
    /** By default, systemd would end a builder's chaincode while the peer still drains its calls. */
    @Test
    void onlyThePeerIsAskedToStop() throws IOException {
        assertThat(Files.readAllLines(Checkout.path("config/grapevine.service")))
                .contains("KillMode=mixed");
    }

    @Test
    void aCompiledChaincodeMayRunAndItsDeathDoesNotStopThePeer() throws IOException {
        assertThat(Files.readAllLines(Checkout.path("config/grapevine.service")))
                .contains("ExecPaths=/var/lib/grapevine", "OOMPolicy=continue");
    }
}
