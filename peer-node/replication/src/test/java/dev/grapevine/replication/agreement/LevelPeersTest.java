package dev.grapevine.replication.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LevelPeersTest {
    private static final PkiId PEER = new PkiId(ByteString.copyFromUtf8("peer"));

    private long now;
    private final LevelPeers level = new LevelPeers(() -> now, Duration.ofSeconds(4));

    @Test
    void waitsUntilTheLowerPeerHasTheBlocksThatItLacked() {
        assertThat(level.admits(PEER, 4, 4)).isTrue();
        assertThat(level.admits(PEER, 8, 4)).isFalse();
        assertThat(level.admits(PEER, 9, 7)).isFalse();
        assertThat(level.admits(PEER, 10, 8)).isTrue();
        assertThat(level.admits(PEER, 10, 12)).isFalse();
    }

    @Test
    void aFalseHeightAvoidsComparisonsOnlyForAMinute() {
        assertThat(level.admits(PEER, -1, 4)).isFalse();

        now = Duration.ofMinutes(1).toNanos();

        assertThat(level.admits(PEER, -1, 4)).isTrue();
        assertThat(level.admits(PEER, 1, 4)).isTrue();
    }

    @Test
    void aPeerThatWasAwayGetsANewGoal() {
        assertThat(level.admits(PEER, 1, 4)).isFalse();

        assertThat(level.among(List.of(), 8)).isEmpty();

        assertThat(level.admits(PEER, 4, 8)).isFalse();
    }
}
