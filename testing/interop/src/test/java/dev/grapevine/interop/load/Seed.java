package dev.grapevine.interop.load;

import dev.grapevine.interop.lab.Figures;
import java.util.Random;

/** Another seed for every run, unless {@code -Dinterop.seed} repeats one. */
final class Seed {
    private Seed() {}

    /** Randomness for a test, whose seed is noted with its figures. */
    static Random of(String test) {
        long seed = Long.getLong("interop.seed", System.nanoTime());
        Figures.note(test + ": seed", Long.toString(seed));
        return new Random(seed);
    }
}
