package dev.grapevine.ledger.query;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The work that a query has spent on its own text or on one document. A query can pause between documents only, so this work has to be bounded.
 * Counting is not enough, because a client can make a single comparison or step a thousand times as expensive as usual. One thread only.
 */
final class Effort {
    private static final int MAX_COMPARISONS = 5_000_000;

    /** Where no clock limits a regular expression, it gets so many steps for each character, which keeps a commit linear in its size. */
    private static final int UNTIMED_STEPS_OF_CHARACTER = 64;

    private static final int MAX_MEBIBYTES = 8;

    /** Several times what the counts allow at their usual cost. It is CPU time, so a busy machine refuses nothing more than an idle one. */
    private static final Duration MAX_TIME = Duration.ofSeconds(3);

    /** Reading the clock is a system call, which most documents never need. */
    private static final int STEPS_BETWEEN_CHECKS = 16_384;

    private static final int STEPS_OF_COMPARISON = 256;
    private static final int STEPS_OF_BYTE = 16;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final LongSupplier cpuNanos;
    private long comparisons;
    private long searchStepsLeft;
    private long bytes;
    private long stepsSinceCheck;
    /** Zero until the clock is first read. */
    private long deadline;

    Effort(LongSupplier cpuNanos) {
        this(cpuNanos, Long.MAX_VALUE / 2);
    }

    private Effort(LongSupplier cpuNanos, long searchSteps) {
        this.cpuNanos = cpuNanos;
        this.searchStepsLeft = searchSteps;
    }

    /** The effort for a client's query. */
    static Effort timed() {
        return new Effort(THREADS::getCurrentThreadCpuTime);
    }

    /** As {@link #timed()}, and lets the documents stop the work whenever the clock is read. */
    static Effort timed(Documents documents) {
        return new Effort(() -> {
            documents.requireWanted();
            return THREADS.getCurrentThreadCpuTime();
        });
    }

    /** The effort for the filter of an index, which runs inside a commit. */
    static Effort untimed() {
        return new Effort(() -> 0, STEPS_BETWEEN_CHECKS);
    }

    /** Counts comparisons, and refuses the query if there are too many. */
    void compare(int count) {
        comparisons += count;
        if (comparisons > MAX_COMPARISONS) {
            throw new QueryException("the query needs more than " + MAX_COMPARISONS + " comparisons for one document");
        }
        spend((long) count * STEPS_OF_COMPARISON);
    }

    /** Counts the preparation of a text of this length for a regular expression. */
    void beginSearch(int length) {
        searchStepsLeft += (long) length * UNTIMED_STEPS_OF_CHARACTER;
        compare(length / 64);
    }

    /** Counts steps of a regular expression, and refuses the query if there are too many. */
    void search(int steps) {
        searchStepsLeft -= steps;
        if (searchStepsLeft < 0) {
            throw new QueryException("a regular expression needs too many steps for one document");
        }
        spend(steps);
    }

    /** Counts memory that is out of proportion to the query's text, and refuses the query if there is too much. */
    void allocate(long count) {
        bytes += count;
        if (bytes > MAX_MEBIBYTES << 20) {
            throw new QueryException("the paths and regular expressions of the query need more than " + MAX_MEBIBYTES
                    + " MiB of memory");
        }
        spend(count * STEPS_OF_BYTE);
    }

    int allocated() {
        return (int) bytes;
    }

    private void spend(long steps) {
        stepsSinceCheck += steps;
        if (stepsSinceCheck < STEPS_BETWEEN_CHECKS) {
            return;
        }
        stepsSinceCheck = 0;
        long now = cpuNanos.getAsLong();
        if (deadline == 0) {
            deadline = now + MAX_TIME.toNanos();
        } else if (now > deadline) {
            throw new QueryException("the query needs more than " + MAX_TIME.toSeconds()
                    + " s of CPU time for its own text or for one document");
        }
    }
}
