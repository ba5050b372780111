package dev.grapevine.cli.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final double STEP = 0.125;
    private static final double NO_QUOTA = Double.POSITIVE_INFINITY;

    private double seconds;
    private double idle;
    private double own;
    private long work;
    private boolean running;

    private Turns.Sample sample() {
        return new Turns.Sample(seconds, new Processors.Times(idle, own), work);
    }

    private Turns turns(double quota) {
        return new Turns(2, quota, sample(), new SplittableRandom(1));
    }

    /** Lets time pass on two cores, of which a running warm-up takes all that others leave. Returns for how long it has run. */
    private double pass(Turns turns, double duration, double coresOfOthers) {
        double ran = 0;
        for (double end = seconds + duration; seconds < end; ) {
            seconds += STEP;
            double left = (2 - coresOfOthers) * STEP;
            own += running ? left : 0;
            idle += running ? 0 : left;
            ran += running ? STEP : 0;
            running = turns.allows(sample()) && turns.end().isEmpty();
        }
        return ran;
    }

    @Test
    void runsMostOfTheTimeOnAnIdleMachineUntilItsCpuTimeIsUsed() {
        Turns turns = turns(NO_QUOTA);

        assertThat(pass(turns, 10, 0)).isBetween(7.0, 9.5);
        pass(turns, 100, 0);

        assertThat(own).isBetween(40.0, 41.0);
        assertThat(turns.end()).contains("it has used its CPU time");
    }

    @Test
    void neverRunsOnABusyMachineAndGivesUp() {
        Turns turns = turns(NO_QUOTA);

        assertThat(pass(turns, 181, 1)).isZero();
        assertThat(turns.end()).contains("the peer or the machine is busy");
    }

    @Test
    void stopsWhenOtherProcessesNeedTheProcessors() {
        Turns turns = turns(NO_QUOTA);
        pass(turns, 1, 0);

        assertThat(pass(turns, 10, 1)).isEqualTo(STEP);
    }

    @Test
    void yieldsAtOnceToWorkOfThePeerAndRestsForASecond() {
        Turns turns = turns(NO_QUOTA);
        pass(turns, 1, 0);
        assertThat(running).isTrue();

        work++;
        running = turns.allows(sample());

        assertThat(pass(turns, 1, 0)).isZero();
        assertThat(pass(turns, 1, 0)).isPositive();
    }

    @Test
    void staysWellBelowAQuota() {
        pass(turns(1), 20, 0);

        assertThat(own / seconds).isBetween(0.1, 0.7);
    }
}
