package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Entries that no longer count leave room for those that do. */
class CrowdedScopeTest {
    private static final int QUOTA = 50;
    private static final DataLimits LIMITS =
            new DataLimits(256, 64, 3 * QUOTA, 1 << 24, QUOTA, 1 << 22, 100, Duration.ofDays(7));

    private final DataNetwork network = new DataNetwork(1, 3, LIMITS);
    private final Peer writer = network.peers.get(0);
    private final Peer other = network.peers.get(1);

    @BeforeEach
    void start() {
        network.run(Duration.ofSeconds(3));
    }

    @Test
    void expiredValuesDoNotFillTheReaders() {
        for (int key = 0; key < 10 * QUOTA; key++) {
            writer.write(Statement.of("map/test", "key" + key, ByteString.EMPTY).withTimeToLive(Duration.ofSeconds(1)));
            network.run(Duration.ofMillis(100));
            assertThat(other.map()).containsKey("key" + key);
        }
        assertThat(other.refused).isEmpty();
    }

    @Test
    void theCopiesOfARenewalDoNotFillTheScope() {
        network.peers.forEach(peer -> IntStream.range(0, 40).forEach(key -> peer.put(peer.name() + key, "")));
        network.run(Duration.ofMinutes(1));
        network.skip(Duration.ofDays(6));
        List.copyOf(network.peers).forEach(network::renew);
        network.run(Duration.ofMinutes(1));

        network.peers.get(0).put("new", "");
        network.run(Duration.ofSeconds(1));

        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.map()).hasSize(121));
    }

    @Test
    void aRefusedWriteLeavesTheFreshTombstonesOfOthers() {
        IntStream.range(0, QUOTA).forEach(key -> writer.put("key" + key, ""));
        other.delete("gone");
        network.run(Duration.ofSeconds(1));

        assertThat(writer.data
                        .write(Scope.EVERYBODY, held -> Statement.of("map/test", "more", ByteString.EMPTY))
                        .join()
                        .isAccepted())
                .isFalse();
        assertThat(writer.store().all("map/test")).containsKey("gone");
    }

    @Test
    void tombstonesEndEvenIfTheRecordOfDeletionsIsFull() {
        ByteString ranges = ByteString.copyFromUtf8("\1".repeat(LIMITS.valueBytes()));
        IntStream.range(0, 64).forEach(bucket -> other.write(Statement.of("retired/", String.valueOf(bucket), ranges)));
        network.run(Duration.ofSeconds(1));
        writer.put("key", "");
        writer.delete("key");
        network.run(Duration.ofSeconds(1));

        network.skip(Duration.ofDays(15));
        network.run(Duration.ofMinutes(11));

        assertThat(network.peers).allMatch(peer -> peer.store().lasting().isEmpty());
    }
}
