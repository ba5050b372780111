package dev.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharesTest {
    private final Shares<String> shares = new Shares<>(8);

    private int takeAll(String one) {
        int taken = 0;
        while (shares.hasRoomFor(one)) {
            shares.enter(one);
            taken++;
        }
        return taken;
    }

    @Test
    void eachMayHaveHalfOfWhatTheOthersLeave() {
        assertThat(takeAll("first")).isEqualTo(4);
        assertThat(takeAll("second")).isEqualTo(2);
        assertThat(takeAll("third")).isEqualTo(1);
    }

    @Test
    void whatOneGivesBackIsThereForAll() {
        takeAll("first");
        shares.leave("first", 4);

        assertThat(takeAll("second")).isEqualTo(4);
    }
}
