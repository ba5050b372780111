package dev.grapevine.chaincode.launch;

import dev.grapevine.base.time.Backoff;
import java.time.Duration;

/**
 * Counts a chaincode's failures. It is launched again at once after a first crash, and after a backoff from then on.
 *
 * <p>Once a chaincode has run for a minute, the count and the backoff are reset. A proposal that arrives during a
 * restart waits slightly longer than on a Go peer.
 */
final class CrashLoop {
    static final Duration LONGEST = Duration.ofMinutes(1);

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** A chaincode that has run for this long is no longer in a crash loop. */
    private static final Duration STABLE = Duration.ofMinutes(1);

    private int failures;
    private boolean crashed;
    private int starts;

    /** Notes that an instance has been started. */
    void started() {
        starts++;
    }

    /** The instances that have been started since one last ran for a minute. */
    int starts() {
        return starts;
    }

    Duration afterCrash(Duration uptime, Duration longest) {
        if (uptime.compareTo(STABLE) >= 0) {
            starts = 0;
            crashed = false;
        }
        if (!crashed) {
            crashed = true;
            failures = 0;
            return Duration.ZERO;
        }
        return afterFailure(longest);
    }

    Duration afterFailure(Duration longest) {
        return Backoff.doubling(SHORTEST, longest).after(++failures);
    }
}
