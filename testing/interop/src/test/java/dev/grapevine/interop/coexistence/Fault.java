package dev.grapevine.interop.coexistence;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** A fault that can happen while the member is there. {@link Faults} injects it. */
enum Fault {
    SHORT_OUTAGE(5, 20),
    LONG_OUTAGE(100, 160),
    FULL_DISK(30, 40),
    MEMBER_KILLED(5, 35),
    MEMBER_FROZEN(15, 40),
    MEMBER_UNROUTED(15, 40),
    GO_PEERS_UNROUTED(15, 40),
    PEER0_KILLED(5, 35),
    PEER1_KILLED(5, 35),
    GO_PEERS_START_LATE(2, 10);

    private final int shortestSeconds;
    private final int longestSeconds;

    Fault(int shortestSeconds, int longestSeconds) {
        this.shortestSeconds = shortestSeconds;
        this.longestSeconds = longestSeconds;
    }

    Duration drawLength(RandomGenerator random) {
        return Duration.ofSeconds(random.nextInt(shortestSeconds, longestSeconds + 1));
    }
}
