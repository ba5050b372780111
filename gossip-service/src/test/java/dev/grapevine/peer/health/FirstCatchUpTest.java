package dev.grapevine.peer.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.state.lag.Heights;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirstCatchUpTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final FirstCatchUp catchUp = new FirstCatchUp(() -> NOW);

    private static Heights at(long height, long known) {
        return new Heights(height, height, height, known, known);
    }

    private List<Boolean> looksWhileCommitting(Instant transactionTime, long lag) {
        return LongStream.rangeClosed(1, 20)
                .mapToObj(second -> {
                    catchUp.committedAt(transactionTime);
                    return catchUp.look(true, at(second * 10, second * 10 + lag))
                            .isEmpty();
                })
                .toList();
    }

    @Test
    void silenceCountsOnlyWithASource() {
        assertThat(Stream.generate(() -> catchUp.look(false, at(1, 1))).limit(1000))
                .containsOnly(Optional.of("has no source of blocks yet, at height 1"));
        assertThat(Stream.generate(() -> catchUp.look(true, at(1, 1)).isEmpty()).limit(3))
                .containsExactly(false, false, true);
    }

    @Test
    void oldBlocksThatKeepArrivingAreNotTheEndAlthoughNobodyIsAhead() {
        assertThat(looksWhileCommitting(NOW.minusSeconds(3600), 0)).containsOnly(false);
    }

    @Test
    void aBusyChannelNeedsNoPause() {
        assertThat(looksWhileCommitting(NOW, 3)).startsWith(false, true);
    }

    @Test
    void recentBlocksAreNotEnoughWhileOthersAreAhead() {
        assertThat(looksWhileCommitting(NOW, 50)).containsOnly(false);
    }
}
