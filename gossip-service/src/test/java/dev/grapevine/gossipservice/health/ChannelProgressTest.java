package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.state.lag.Heights;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class ChannelProgressTest {
    private static final int MINUTE = 12;

    /** After so many looks, given height and what others have at each of them. */
    private static ChannelProgress after(int looks, LongUnaryOperator height, LongUnaryOperator known) {
        ChannelProgress progress = ChannelProgress.NONE;
        for (int look = 0; look < looks; look++) {
            progress = progress.next(height.applyAsLong(look), known.applyAsLong(look));
        }
        return progress;
    }

    @Test
    void standsStillIfOthersHaveMoreForAMinuteAndNothingIsAdded() {
        assertThat(after(MINUTE, look -> 5, look -> 6).standsStill()).isFalse();
        assertThat(after(MINUTE + 1, look -> 5, look -> 6).standsStill()).isTrue();
    }

    @Test
    void anIdleChannelDoesNotStandStill() {
        ChannelProgress idle = after(100 * MINUTE, look -> 5, look -> 5);
        assertThat(idle.standsStill()).isFalse();
        assertThat(idle.next(5, 6).standsStill())
                .as("when the next block comes")
                .isFalse();
    }

    @Test
    void isAheadOfAllOthersWithoutAlarm() {
        assertThat(after(100 * MINUTE, look -> 50, look -> 5).standsStill()).isFalse();
    }

    @Test
    void oneBlockIsEnoughToHaveMoved() {
        ChannelProgress still = after(3 * MINUTE, look -> 5, look -> 1000);

        assertThat(still.next(6, 1000).standsStill()).isFalse();
    }

    @Test
    void stopsStandingStillWhenThoseWhoHadMoreAreGone() {
        assertThat(after(3 * MINUTE, look -> 5, look -> 6).next(5, 5).standsStill())
                .isFalse();
    }

    @Test
    void catchingUpForHoursIsNoFallingBehind() {
        ChannelProgress catchesUp = after(500 * MINUTE, look -> 100 * look, look -> 1_000_000 + 50 * look);

        assertThat(catchesUp.fallsBehind()).isFalse();
        assertThat(catchesUp.standsStill()).isFalse();
    }

    @Test
    void aBusyChannelIsAlwaysSomeBlocksBehind() {
        assertThat(after(500 * MINUTE, look -> 100 * look, look -> 100 * look + 3)
                        .fallsBehind())
                .isFalse();
    }

    @Test
    void fallsBehindIfOthersAreFasterForLong() {
        assertThat(after(5 * MINUTE, look -> 50 * look, look -> 100 * look).fallsBehind())
                .isFalse();
        assertThat(after(60 * MINUTE, look -> 50 * look, look -> 100 * look).fallsBehind())
                .isTrue();
    }

    @Test
    void believesWhatMoreThanAThirdOfTheOthersHave() {
        assertThat(Heights.credible(List.of())).isZero();
        assertThat(Heights.credible(List.of(7L))).isEqualTo(7);
        assertThat(Heights.credible(List.of(7L, 5L))).isEqualTo(7);
        assertThat(Heights.credible(List.of(5L, -1L, 5L)))
                .as("one of three exaggerates")
                .isEqualTo(5);
        assertThat(Heights.credible(List.of(5L, 9L, 7L, 9L, -1L, 5L))).isEqualTo(9);
    }
}
