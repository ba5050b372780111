package dev.grapevine.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.discovery.liveness.LivenessConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys that adjust a preset of the failure detector. */
class LivenessKeysTest {
    private static LivenessConfig read(Path folder, String keys) throws IOException, ConfigurationException {
        Path file = Files.writeString(folder.resolve("core.yaml"), "peer: {gossip: {liveness: {" + keys + "}}}");
        return NodeConfiguration.readSettings(Settings.read(file, Map.of()), "web1:7946")
                .discovery()
                .detection()
                .swim();
    }

    @Test
    void theKeysReplaceThePresetsTimes(@TempDir Path folder) throws IOException, ConfigurationException {
        assertThat(read(folder, "preset: wan, probeInterval: 2s, probeTimeout: 1s, suspicionTime: 20s"))
                .isEqualTo(LivenessConfig.wan()
                        .withProbes(Duration.ofSeconds(2), Duration.ofSeconds(1))
                        .withSuspicionTime(Duration.ofSeconds(20)));
        assertThat(read(folder, "preset: wan, probeInterval: 0s")).isEqualTo(LivenessConfig.wan());
    }

    @Test
    void anErrorNamesTheKey(@TempDir Path folder) {
        assertThatThrownBy(() -> read(folder, "probeTimeout: 1s"))
                .hasMessageContaining("peer.gossip.liveness.probeTimeout is 1s");
    }
}
