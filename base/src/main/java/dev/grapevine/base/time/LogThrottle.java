package dev.grapevine.base.time;

import java.time.Duration;
import java.util.OptionalLong;

/** Admits a number of log lines in each period, which begins with its first line. This class is thread-safe. */
public final class LogThrottle {
    private final int linesPerPeriod;
    private final long periodNanos;
    private long periodStart;
    private int lines;
    private long omitted;

    public LogThrottle(int linesPerPeriod, Duration period) {
        this.linesPerPeriod = linesPerPeriod;
        this.periodNanos = period.toNanos();
    }

    /** Returns how many lines were omitted since the last admitted one, or nothing if this line is omitted too. */
    public synchronized OptionalLong admit(long nanoTime) {
        if (lines == 0 || nanoTime - periodStart >= periodNanos) {
            periodStart = nanoTime;
            lines = 0;
        }
        if (lines == linesPerPeriod) {
            omitted++;
            return OptionalLong.empty();
        }
        lines++;
        OptionalLong before = OptionalLong.of(omitted);
        omitted = 0;
        return before;
    }
}
