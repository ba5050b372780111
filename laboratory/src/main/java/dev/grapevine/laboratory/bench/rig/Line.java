package dev.grapevine.laboratory.bench.rig;

import java.time.Duration;

/** The properties of a line between two sites. The rate and the loss apply to each direction. */
public record Line(Duration roundTrip, double mbitPerSecond, double lossPercent) {
    /** Jumbo frames save CPU time, but would make losses rarer for the same bytes. */
    int mtu() {
        return lossPercent > 0 ? 1500 : 9000;
    }
}
