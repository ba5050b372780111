package dev.grapevine.gossipservice.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WarmUpHoldTest {
    private long seconds;
    private boolean hasChaincode = true;
    private final WarmUpHold hold = new WarmUpHold(() -> TimeUnit.SECONDS.toNanos(seconds), () -> hasChaincode);

    private boolean holdsBesideASibling() {
        return hold.review(() -> true).isPresent();
    }

    @Test
    void holdsFromTheRequestForTwentySecondsAtMost() {
        assertThat(holdsBesideASibling()).isFalse();
        hold.request();
        seconds = 19;
        hold.request();
        assertThat(holdsBesideASibling()).isTrue();
        seconds = 20;
        assertThat(holdsBesideASibling()).isFalse();
    }

    @Test
    void holdsNoPeerWithoutASubstituteOrAChaincode() {
        hold.request();
        assertThat(hold.review(() -> false)).isEmpty();
        assertThat(holdsBesideASibling()).isTrue();
        hasChaincode = false;
        assertThat(holdsBesideASibling()).isFalse();
    }

    @Test
    void endsAlthoughItsPeerHasStoppedForARenewal() {
        hold.request();
        assertThat(holdsBesideASibling()).isTrue();
        seconds = 20;
        assertThat(hold.isHolding()).isFalse();
    }

    @Test
    void aReleaseIsFinal() {
        hold.release();
        hold.request();
        assertThat(holdsBesideASibling()).isFalse();
    }
}
