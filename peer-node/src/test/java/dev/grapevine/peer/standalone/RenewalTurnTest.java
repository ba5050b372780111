package dev.grapevine.peer.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RenewalTurnTest {
    /** Returns the second at which a peer restarts that checks every 5 s. */
    private static long restart(RenewalTurn turn, long firstCheck) {
        return LongStream.iterate(firstCheck, second -> second + 5)
                .limit(100)
                .filter(second -> turn.allows(Instant.ofEpochSecond(second), Instant.MAX, () -> false))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void neighboursRestartApartAndWithinOneRound() {
        for (long one = 0; one < 120; one++) {
            long first = restart(new RenewalTurn(2, 3), one);
            assertThat(first - one).isLessThan(120);
            for (long other = 0; other < 120; other++) {
                assertThat(Math.abs(restart(new RenewalTurn(0, 3), other) - first))
                        .isGreaterThanOrEqualTo(34);
            }
        }
    }

    private static long restartOfLastReady(RenewalTurn turn, Instant expiry, long siblingReadyAt) {
        return LongStream.iterate(0, second -> second + 5)
                .limit(20_000)
                .filter(second -> turn.allows(Instant.ofEpochSecond(second), expiry, () -> second < siblingReadyAt))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void theLastReadyPeerTakesItsFirstTurnAfterASiblingIsReady() {
        assertThat(restartOfLastReady(new RenewalTurn(0, 2), Instant.MAX, 1000)).isEqualTo(1040);
    }

    @Test
    void theLastReadyPeerWaitsNeitherUntilItsExpiryNorOverADay() {
        assertThat(restartOfLastReady(new RenewalTurn(0, 2), Instant.ofEpochSecond(1000), Long.MAX_VALUE))
                .isEqualTo(880);
        assertThat(restartOfLastReady(new RenewalTurn(1, 2), Instant.MIN, Long.MAX_VALUE))
                .isZero();
        assertThat(restartOfLastReady(new RenewalTurn(0, 2), Instant.MAX, Long.MAX_VALUE))
                .isEqualTo(86_405);
    }

    @Test
    void aSinglePeerNeverWaits() {
        assertThat(LongStream.range(0, 60)).allMatch(second -> restart(new RenewalTurn(0, 1), second) == second);
    }
}
