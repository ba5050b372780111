package dev.grapevine.chaincode.launch;

import java.time.Duration;

/** The time before a failed chaincode is launched again: none after a first crash, then a second, doubling with every failure. */
final class Backoff {
    static final Duration LONGEST = Duration.ofMinutes(1);

    private static final Duration SHORTEST = Duration.ofSeconds(1);

    /** A chaincode that has run for this long is no longer in a crash loop. */
    private static final Duration STABLE = Duration.ofMinutes(1);

    private Duration last = Duration.ZERO;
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
            last = Duration.ZERO;
            return last;
        }
        return afterFailure(longest);
    }

    Duration afterFailure(Duration longest) {
        Duration doubled = last.isZero() ? SHORTEST : last.multipliedBy(2);
        last = doubled.compareTo(longest) < 0 ? doubled : longest;
        return last;
    }
}
