package dev.grapevine.comm.grpc.window;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WindowSharesTest {
    private static final int BASE = 128 << 10;
    private static final int LIMIT = 8 << 20;
    private static final int FULL = WindowShares.LARGEST - BASE;

    private final Quota quota = Quota.separate(Account.RECEIVE_WINDOWS, LIMIT);
    private final WindowShares shares = new WindowShares(quota);
    private final List<WindowShares.Share> all =
            Stream.generate(() -> shares.open(BASE)).limit(10).toList();
    private long now;

    /** Each busy connection gets a whole window in each of four round trips a second. */
    private void run(int seconds, List<WindowShares.Share> busy) {
        for (int trip = 1; trip <= 4 * seconds; trip++) {
            now += WindowShares.PERIOD / 4;
            busy.forEach(share -> share.received(BASE + share.extra(), now));
            if (trip % 4 == 0) {
                all.forEach(share -> share.review(now, 0));
            }
            assertThat(all.stream().mapToLong(WindowShares.Share::extra).sum()).isLessThanOrEqualTo(quota.used());
            assertThat(quota.used()).isLessThanOrEqualTo(LIMIT);
        }
    }

    @Test
    void theTenthConnectionGetsTheLargestWindowBesideIdleOnes() {
        run(1, all.subList(9, 10));

        assertThat(all.get(9).extra()).isEqualTo(FULL);
    }

    @Test
    void aTrickleTakesNothing() {
        for (int second = 0; second < 100; second++) {
            all.get(0).received(BASE / 2 - 1, second * WindowShares.PERIOD);
        }

        assertThat(quota.used()).isZero();
    }

    @Test
    void anIdleWindowIsKeptUntilAnotherConnectionNeedsItsRoom() {
        run(1, all.subList(0, 1));
        run(30, List.of());
        assertThat(all.get(0).extra()).isEqualTo(FULL);

        run(2, all.subList(1, 2));

        assertThat(all.get(0).extra()).isZero();
        assertThat(all.get(1).extra()).isEqualTo(FULL);
    }

    @Test
    void busyConnectionsShareEqually() {
        run(1, all.subList(0, 1));

        run(3, all.subList(0, 4));

        assertThat(all.subList(0, 4)).allMatch(share -> share.extra() == LIMIT / 4);
    }

    @Test
    void unreadBytesStayChargedAfterTheirWindowHasShrunk() {
        run(1, all.subList(0, 1));

        all.get(0).review(now + 61 * WindowShares.PERIOD, 5 << 20);

        assertThat(all.get(0).extra()).isZero();
        assertThat(quota.used()).isEqualTo(5 << 20);
    }

    @Test
    void theAccountReturnsToZero() {
        run(3, all.subList(0, 4));

        all.get(0).close();
        run(61, List.of());

        assertThat(quota.used()).isZero();
    }
}
