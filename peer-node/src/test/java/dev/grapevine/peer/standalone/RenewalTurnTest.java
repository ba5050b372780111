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
                .filter(second -> turn.allows(Instant.ofEpochSecond(second)))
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

    @Test
    void aSinglePeerNeverWaits() {
        assertThat(LongStream.range(0, 60)).allMatch(second -> restart(new RenewalTurn(0, 1), second) == second);
    }
}
