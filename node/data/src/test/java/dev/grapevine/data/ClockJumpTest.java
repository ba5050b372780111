package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clocks are briefly ahead by more than the life of a signature. */
class ClockJumpTest {
    private static final int QUOTA = 100;
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration TURN = Duration.ofMinutes(12);

    private final DataNetwork network = new DataNetwork(
            1, 3, new DataLimits(256, 4_096, 10 * QUOTA, 1 << 24, QUOTA, 1 << 22, 100, Duration.ofDays(7)));
    private final Peer writer = network.peers.get(0);
    private final Peer other = network.peers.get(1);

    @BeforeEach
    void write() {
        network.run(Duration.ofSeconds(3));
        writer.put("key", "1");
        writer.put("key", "2");
        writer.write(Statement.of("own/test", "", ByteString.EMPTY));
        network.run(Duration.ofSeconds(30));
    }

    private void jump(List<Peer> peers, boolean restart) {
        peers.forEach(peer -> peer.node.setClockOffset(YEAR));
        network.run(TURN);
        peers.forEach(peer -> peer.node.setClockOffset(Duration.ZERO));
        if (restart) {
            List.copyOf(peers).forEach(network::crash);
        }
        network.run(TURN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theOthersKeepTheValuesOfAMemberWhoseClockWasAhead(boolean restart) {
        jump(List.of(writer), restart);
        other.refused.clear();
        network.skip(Duration.ofDays(8));
        network.run(Duration.ofHours(2));

        assertThat(other.store().all("own/test")).hasSize(1);
        assertThat(other.refused).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewMemberGetsTheDataAfterAllClocksWereAhead(boolean restart) {
        List<Map<String, String>> seen = new ArrayList<>();
        writer.store().addListener((collection, key, before, after) -> seen.add(writer.map()));
        jump(network.peers, restart);
        network.restart();
        Peer late = network.add("late");
        network.run(Duration.ofMinutes(1));

        assertThat(late.map()).containsEntry("key", "2");
        assertThat(late.store().all("own/test")).hasSize(1);
        assertThat(seen).allMatch(late.map()::equals);
    }

    @Test
    void keysComeAndGoAfterAJumpThatChangedNoMapOrSet() {
        writer.node.setClockOffset(YEAR);
        writer.write(Statement.of("own/test", "", ByteString.EMPTY));
        jump(List.of(writer), false);

        assertThat(churn()).isEmpty();
        network.run(Duration.ofMinutes(1));
        assertThat(other.map()).containsOnlyKeys("key");
        assertThat(other.store().size()).isLessThan(QUOTA);
    }

    @Test
    void aRefusalNamesTheFutureWriteThatKeepsTheQuotaFull() {
        writer.node.setClockOffset(YEAR);
        Entry future = writer.write(Statement.of("map/test", "key", ByteString.EMPTY));
        writer.node.setClockOffset(Duration.ZERO);

        assertThat(churn().orElseThrow().detail())
                .contains("clock has been set back", future.time().toString());
        assertThat(other.map()).containsEntry("key", "2");
    }

    /** Puts and removes more keys than the quota has room for, and returns the first refusal. */
    private Optional<Rejection> churn() {
        for (int job = 0; job < 3 * QUOTA; job++) {
            Statement put = Statement.of("map/test", "job" + job, ByteString.EMPTY);
            Verdict<Entry> written =
                    writer.data.write(Scope.EVERYBODY, held -> put).join();
            if (!written.isAccepted()) {
                return Optional.of(written.rejection());
            }
            writer.delete(put.key());
            network.run(Duration.ofMillis(100));
        }
        return Optional.empty();
    }
}
