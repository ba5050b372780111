package dev.grapevine.laboratory.bench.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("full")
class DataSharingTest {
    @Test
    void everyEntryReachesAllPeersAndTheirDisks(@TempDir Path directory) throws IOException {
        DataSharing.Size small = new DataSharing.Size(3, Duration.ZERO, Duration.ofMillis(1), 4, 1);
        try (DataSharing sharing = new DataSharing(small, progress -> {})) {
            sharing.start(directory, 3);

            JsonNode figures = Json.of(sharing.measure());

            assertThat(figures.at("/last_peer_ms/n").asInt()).isEqualTo(4);
            assertThat(figures.at("/write_ms/min").asDouble()).isPositive();
            assertThat(figures.at("/last_peer_ms/max").asDouble())
                    .isGreaterThanOrEqualTo(figures.at("/write_ms/max").asDouble());
            assertThat(figures.at("/held_by_3_batch_of_50_ms/n").asInt()).isEqualTo(1);
        }
    }
}
