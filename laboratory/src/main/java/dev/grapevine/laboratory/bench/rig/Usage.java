package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.WrongUsage;

/** Refuses options that no run can follow. */
public final class Usage {
    private Usage() {}

    public static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new WrongUsage(otherwise);
        }
    }

    /** Refuses a value outside these limits, and one that is not a number. */
    public static void requireRange(String option, double value, int least, int most) {
        require(value >= least && value <= most, option + " must be " + least + " to " + most);
    }
}
