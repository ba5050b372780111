package dev.grapevine.data.lease;

import dev.grapevine.base.time.Scheduler;

/**
 * Numbers the disks that hold one voter's name, so that a later disk has a larger generation. A generation begins with the
 * time, which usually gives that order without any message, and ends in random bits, which keep two disks apart.
 */
final class Generations {
    static final long UNKNOWN = 0;

    /** The generation of a disk that a release without generations has written, and that has replaced no other. */
    static final long EARLIER_ORIGINAL = 1;

    /** The generation of such a disk if it has replaced another. A response without generations counts as this one. */
    static final long EARLIER_REPLACEMENT = 2;

    private static final int RANDOM_BITS = 20;

    /** Larger numbers are ignored, so that no sum overflows. */
    private static final long LARGEST = Long.MAX_VALUE - (1L << (RANDOM_BITS + 1));

    private Generations() {}

    /** Returns a new generation that is larger than a known one, whatever the clock says. */
    static long after(long known, Scheduler scheduler) {
        long time = scheduler.wallTime().toEpochMilli() << RANDOM_BITS;
        return later(Math.max(known, EARLIER_REPLACEMENT), time)
                + 1
                + scheduler.random().nextLong(1L << RANDOM_BITS);
    }

    static long later(long known, long heard) {
        return heard > LARGEST ? known : Math.max(known, heard);
    }
}
