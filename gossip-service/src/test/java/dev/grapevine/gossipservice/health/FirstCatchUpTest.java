package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.channel.Standing;
import dev.grapevine.channel.SupplyRole;
import dev.grapevine.state.lag.Heights;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a peer that has caught up, false, FOLLOWING, 5, true",
        "one that has less than the backup, false, FOLLOWING, 4, false",
        "the leader of a new network, false, LEADING, 1, true",
        "a restored peer, true, FOLLOWING, 9, false",
        "a restored leader, true, LEADING, 9, false",
        "a restored peer without extensions, true, UNKNOWN, 9, false",
        "a gossip service, , FOLLOWING, 9, false",
        "a gossip service with a stream, , STANDING_IN, 9, true",
        "a Go peer, , UNKNOWN, 5, true",
        "a new Go peer, , UNKNOWN, 1, false"
    })
    void whoVouches(String who, Boolean isNew, SupplyRole role, long height, boolean vouches) {
        Optional<Standing> standing = Optional.ofNullable(isNew).map(first -> new Standing(false, false, first, 0));

        assertThat(FirstCatchUp.vouches(standing, role, height, 5)).as(who).isEqualTo(vouches);
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "5, 5, false", "1, 5, false"})
    void onlyAChannelWithoutBlocksIsDormant(long height, long known, boolean isDormant) {
        for (int look = 0; look < 10; look++) {
            assertThat(catchUp.isDormant()).isFalse();
            assertThat(catchUp.look(false, at(height, known))).isPresent();
        }
        assertThat(catchUp.isDormant()).isEqualTo(isDormant);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "7, 7", "1000, 40"})
    void unseenOrganisationsAreAwaitedNoLongerThanTheOutageLasted(int outage, int wait) {
        for (int look = 0; look < outage; look++) {
            assertThat(catchUp.look(false, at(5, 5))).isPresent();
        }

        assertThat(catchUp.awaitMembers(true)).isEmpty();
        assertThat(Stream.generate(() -> catchUp.awaitMembers(false)).limit(100).takeWhile(Optional::isPresent))
                .hasSize(wait);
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
