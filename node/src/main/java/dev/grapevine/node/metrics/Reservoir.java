package dev.grapevine.node.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Stores the observations of one interval, or a uniform sample of them if there are many. Safe from any thread. */
final class Reservoir {
    static final int CAPACITY = 1000;

    private List<Double> values = new ArrayList<>();
    private long seen;

    /** @param rate the fraction of the observations that {@code values} contains */
    record Sample(List<Double> values, double rate) {}

    synchronized void add(double value) {
        seen++;
        if (values.size() < CAPACITY) {
            values.add(value);
            return;
        }
        long slot = ThreadLocalRandom.current().nextLong(seen);
        if (slot < CAPACITY) {
            values.set((int) slot, value);
        }
    }

    /** Ends the interval and begins the next one. */
    synchronized Sample take() {
        Sample sample = new Sample(values, seen == 0 ? 1 : values.size() / (double) seen);
        values = new ArrayList<>();
        seen = 0;
        return sample;
    }
}
