package dev.grapevine.simulation;

import java.time.Duration;

/**
 * The particulars of one peer's machine.
 *
 * @param clockSkew its wall clock is so far off
 * @param clockDrift its clocks run so many millionths fast
 * @param task what each task costs its loop
 * @param verification what each piece of work costs a worker
 * @param workers how many it has; 0: one for each piece
 */
public record Machine(Duration clockSkew, double clockDrift, Duration task, Duration verification, int workers) {
    /** A machine that takes no time for anything and has the right time. */
    public static final Machine PERFECT = new Machine(Duration.ZERO, 0, Duration.ZERO, Duration.ZERO, 0);
}
