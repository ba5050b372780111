package dev.grapevine.cli.warmup;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Decides when the warm-up may take its next step. It works in short turns. A turn begins after a random time in which the processors were idle
 * and the peer had no work, so peers on one machine take their turns one after another. It ends as soon as the peer has work.
 *
 * <p>A turn needs 1.4 cores that are free of other processes, or 0.7 if the peer may use only one. The warm-up rests
 * when the process uses more than 70 % of its CPU quota, and for a second after the peer has had work.
 */
final class Turns {
    /** The load is measured over this time, since Linux counts in hundredths of a second. */
    static final Duration WINDOW = Duration.ofMillis(100);

    private static final double WINDOW_SECONDS = WINDOW.toMillis() / 1000.0;
    private static final double TURN_SECONDS = 2;
    private static final double LEAST_REST_SECONDS = 0.1;
    private static final double MOST_REST_SECONDS = 0.5;
    private static final double REST_AFTER_WORK_SECONDS = 1;
    private static final double MOST_SECONDS = 180;
    private static final double MOST_CPU_SECONDS = 40;

    /** The steps need one core and the compilers need another. */
    private static final int USED_CORES = 2;

    /** This share of those cores must be free of other processes, and no more of a quota may be used. */
    private static final double SHARE = 0.7;

    private final double neededCores;
    private final double allowedCores;
    private final RandomGenerator random;
    private final double deadline;
    private Sample window;
    private long work;
    private double turnBegins;
    private boolean inTurn;
    private double cpuSeconds;

    /**
     * One look at the process.
     *
     * @param seconds the time on a monotonic clock
     * @param work a number that changes whenever the peer has served a client or committed a block
     */
    record Sample(double seconds, Processors.Times times, long work) {}

    Turns(int processors, double quota, Sample first, RandomGenerator random) {
        this.neededCores = SHARE * Math.min(processors, USED_CORES);
        this.allowedCores = SHARE * quota;
        this.random = random;
        this.deadline = first.seconds() + MOST_SECONDS;
        this.window = first;
        this.work = first.work();
        rest(first.seconds());
    }

    /** Returns whether a step may begin now. */
    boolean allows(Sample now) {
        if (now.work() != work) {
            work = now.work();
            rest(now.seconds() + REST_AFTER_WORK_SECONDS);
        }
        double elapsed = now.seconds() - window.seconds();
        if (elapsed >= WINDOW_SECONDS) {
            double own = now.times().own() - window.times().own();
            double idle = now.times().idle() - window.times().idle();
            window = now;
            cpuSeconds += inTurn ? own : 0;
            boolean spare = (inTurn ? idle + own : idle) / elapsed >= neededCores && own / elapsed <= allowedCores;
            if (!spare || (inTurn && now.seconds() >= turnBegins + TURN_SECONDS)) {
                rest(now.seconds());
            }
            inTurn = now.seconds() >= turnBegins;
        }
        return inTurn;
    }

    private void rest(double from) {
        inTurn = false;
        turnBegins = Math.max(turnBegins, from + random.nextDouble(LEAST_REST_SECONDS, MOST_REST_SECONDS));
    }

    /** Returns why there will be no further turn, if that is so. */
    Optional<String> end() {
        if (cpuSeconds >= MOST_CPU_SECONDS) {
            return Optional.of("it has used its CPU time");
        }
        return window.seconds() >= deadline ? Optional.of("the peer or the machine is busy") : Optional.empty();
    }
}
