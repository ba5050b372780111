package dev.grapevine.interop.load;

import dev.grapevine.interop.lab.Figures;
import java.util.Random;

/** Another seed for every run, unless {@code -Dinterop.seed} repeats one. */
public final class Seed {
    private Seed() {}

    /** Randomness for a test, whose seed is noted with its figures. */
    public static Random of(String test) {
        long seed = Long.getLong("interop.seed", System.nanoTime());
        Figures.note(test + ": seed", Long.toString(seed));
        return new Random(seed);
    }
}
