package dev.grapevine.base.time;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * The time to wait after a number of consecutive failures. It has no clock and no state: the caller counts the failures and sets the timer.
 *
 * @param first the wait after the first failure
 * @param longest the limit of every wait, including the first
 * @param growth the factor by which each further failure lengthens the wait
 * @param jitter the largest fraction by which a wait is shortened at random, so that peers that failed together do not retry together
 */
public record Backoff(Duration first, Duration longest, double growth, double jitter) {
    public Backoff {
        if (first.isNegative() || longest.isNegative() || !(growth >= 1 && jitter >= 0 && jitter <= 1)) {
            throw new IllegalArgumentException(
                    "a backoff needs waits of at least zero, a growth of at least 1 and a jitter from 0 to 1");
        }
    }

    /** Returns a backoff without jitter that doubles with each failure. */
    public static Backoff doubling(Duration first, Duration longest) {
        return new Backoff(first, longest, 2, 0);
    }

    public Backoff withJitter(double fraction) {
        return new Backoff(first, longest, growth, fraction);
    }

    /** Returns the wait without its jitter. It is zero if nothing has failed. */
    public Duration after(int failures) {
        if (failures <= 0) {
            return Duration.ZERO;
        }
        long grown = (long) (first.toNanos() * StrictMath.pow(growth, failures - 1.0));
        return Duration.ofNanos(Math.min(grown, longest.toNanos()));
    }

    /** Returns the wait, shortened by its jitter. */
    public Duration after(int failures, RandomGenerator random) {
        return Duration.ofNanos((long) (after(failures).toNanos() * (1 - jitter + jitter * random.nextDouble())));
    }
}
