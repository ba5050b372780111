package dev.grapevine.laboratory.bench.features;

import java.time.Duration;

/** Scales the numbers of keys, blocks, channels and repetitions. The sizes of values stay the same. */
record Size(int percent) {
    int of(int full) {
        return Math.max(1, full * percent / 100);
    }

    /** Returns how long one round repeats a call. */
    Duration round() {
        return Duration.ofMillis(of(300));
    }
}
