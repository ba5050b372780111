package dev.grapevine.chaincode.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FairLimitTest {
    private final FairLimit limit = new FairLimit(1000);

    private int takeAll(String user) {
        int taken = 0;
        while (limit.take(user, 1)) {
            taken++;
        }
        return taken;
    }

    @Test
    void everyGreedyUserLeavesRoomForTheNext() {
        assertThat(List.of(takeAll("first"), takeAll("second"), takeAll("third")))
                .containsExactly(500, 250, 125);
    }

    @Test
    void whatIsGivenBackCanBeTakenAgain() {
        limit.give("first", takeAll("first"));

        assertThat(limit.total()).isZero();
        assertThat(takeAll("second")).isEqualTo(500);
    }

    @Test
    void aSinglePlaceCanBeTaken() {
        FairLimit one = new FairLimit(1);

        assertThat(List.of(one.take("first", 1), one.take("second", 1))).containsExactly(true, false);
    }
}
