package dev.grapevine.data;

import java.time.Duration;
import java.time.Instant;

/**
 * Versions of entries: a hybrid clock. The upper 48 bits are milliseconds since 1970, the lower 16 a counter; so whoever has read an entry
 * writes a later version, however his clock stands. On the loop only.
 */
final class Version {
    /** How far ahead of our clock a version may be. */
    static final Duration TOLERANCE = Duration.ofMinutes(1);

    private static final int COUNTER_BITS = 16;

    private long last;

    /**
     * Returns a version later than all that this peer has given or seen. After the clock has been set back, it is later only than the version that it
     * replaces, because no member would accept a successor of the others.
     */
    long next(long replaced, Instant now) {
        last = Math.max(Math.max(isAhead(last, now) ? 0 : last, replaced) + 1, at(now));
        return last;
    }

    void seen(long version) {
        last = Math.max(last, version);
    }

    /** The first version of a moment. */
    static long at(Instant moment) {
        return moment.toEpochMilli() << COUNTER_BITS;
    }

    static Instant timeOf(long version) {
        return Instant.ofEpochMilli(version >>> COUNTER_BITS);
    }

    /** Returns whether members with this time refuse a version. */
    static boolean isAhead(long version, Instant now) {
        return timeOf(version).isAfter(now.plus(TOLERANCE));
    }
}
