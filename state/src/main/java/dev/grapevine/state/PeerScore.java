package dev.grapevine.state;

import java.time.Duration;

/**
 * How well a peer has kept its announcements. Who stays silent rests for up to four seconds before it is asked again, who lies for up
 * to a minute; and of those who do not rest, the ones that failed less are asked first. So an inflated height costs a small
 * message now and then, and bad luck is soon forgiven.
 */
final class PeerScore {
    /** Failures from which on a peer has to answer one request before it gets another. */
    private static final int DOUBTFUL = 3;

    private static final int MAX_FAILURES = 8;
    private static final int WEIGHT_OF_A_LIE = 3;
    private static final long REST_NANOS = Duration.ofMillis(250).toNanos();
    private static final long LONGEST_AFTER_SILENCE = Duration.ofSeconds(4).toNanos();
    private static final long LONGEST_AFTER_LIES = Duration.ofMinutes(1).toNanos();

    private int failures;
    private long restUntil;

    /** The peer sent the requested blocks. */
    void delivered() {
        failures = Math.max(0, failures - 1);
    }

    /** The peer sent nothing, or answered too late. */
    void silent(long now) {
        fail(1, LONGEST_AFTER_SILENCE, now);
    }

    /** The peer sent blocks that were not requested or failed verification. */
    void lied(long now) {
        fail(WEIGHT_OF_A_LIE, LONGEST_AFTER_LIES, now);
    }

    private void fail(int weight, long longest, long now) {
        failures = Math.min(MAX_FAILURES, failures + weight);
        restUntil = now + Math.min(longest, REST_NANOS << failures);
    }

    boolean rests(long now) {
        return failures > 0 && now - restUntil < 0;
    }

    boolean isDoubtful() {
        return failures >= DOUBTFUL;
    }

    int failures() {
        return failures;
    }
}
