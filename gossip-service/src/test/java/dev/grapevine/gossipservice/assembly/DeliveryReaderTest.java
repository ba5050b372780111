package dev.grapevine.gossipservice.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.SystemCas;
import dev.grapevine.node.config.Settings;
import dev.grapevine.state.deliver.AddressOverride;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeliveryReaderTest {
    @Test
    void anOverrideWithoutACaFileTrustsTheSystemsCas() throws Exception {
        Settings settings = new Settings(
                Map.of(),
                Map.of(
                        "CORE_PEER_TLS_ENABLED",
                        "true",
                        "CORE_PEER_DELIVERYCLIENT_ADDRESSOVERRIDES",
                        "[{from: a.example:1, to: b.example:2}]"),
                Path.of("core.yaml"));

        AddressOverride override = new DeliveryReader(settings).overrides().get(0);

        assertThat(TlsTrust.ofPem(override.tlsRoots()).servers())
                .isNotEmpty()
                .isEqualTo(SystemCas.of(System.getenv(), "caCertsFile"));
    }
}
