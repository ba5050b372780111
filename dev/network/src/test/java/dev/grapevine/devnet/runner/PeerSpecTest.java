package dev.grapevine.devnet.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.proto.Endpoint;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerSpecTest {
    @Test
    void theOptionsTheFileAndTheVariablesDescribeTheSamePeer(@TempDir Path temporary) throws Exception {
        // These characters have a meaning in YAML.
        Path directory = temporary.resolve("a #b, {c}");
        NetworkDescription network = NetworkDescription.local(directory, 1, 1);
        network.generate();
        PeerSpec spec = PeerSpec.of(network.peer(1, 0), new Endpoint("localhost", 7051), directory.resolve("data"))
                .with("peer.listenAddress", "127.0.0.1:8051");
        spec.writeCoreYaml(directory);
        Path empty = Files.writeString(temporary.resolve("core.yaml"), "peer: {}");

        List<PeerOptions> forms = List.of(
                spec.options(),
                PeerOptions.of(CoreYaml.read(directory.resolve("core.yaml"), Map.of())),
                PeerOptions.of(CoreYaml.read(empty, spec.variables())));

        assertThat(forms).allSatisfy(options -> {
            assertThat(options.get(PeerKeys.ADDRESS)).isEqualTo("localhost:7051");
            assertThat(options.get(PeerKeys.LISTEN_ADDRESS)).isEqualTo("127.0.0.1:8051");
            assertThat(options.get(PeerKeys.FILE_SYSTEM_PATH)).isEqualTo(directory.resolve("data"));
            assertThat(options.get(IdentityKeys.LOCAL_MSP_ID)).isEqualTo("Org1MSP");
            assertThat(options.get(TlsKeys.ROOTCERT_FILE))
                    .contains(spec.member().tlsCa());
        });
    }
}
