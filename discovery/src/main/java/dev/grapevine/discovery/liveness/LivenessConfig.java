package dev.grapevine.discovery.liveness;

import dev.grapevine.base.Check;
import dev.grapevine.base.GoDuration;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;

/**
 * The timing of the SWIM failure detector. Choose {@link #lan}, {@link #wan} or {@link #local}, and adjust it
 * with {@link #withProbes} and {@link #withSuspicionTime}. The formulas and the
 * names in parentheses are memberlist's, and {@code n} is the number of members including this one.
 *
 * @param probeInterval the time between probes, and the time after which an unanswered probe raises a suspicion
 *     (ProbeInterval); a shorter interval detects failures sooner and causes more traffic
 * @param probeTimeout the timeout of a direct probe, after which other members probe too (ProbeTimeout); it should
 *     slightly exceed the slowest normal round trip
 * @param indirectProbes the number of those other members (IndirectChecks); more of them tolerate worse links
 * @param suspicionMultiplier sets the shortest suspicion to {@code multiplier * max(1, log10(n)) * probeInterval}
 *     (SuspicionMult), which applies once {@code multiplier - 2} members, but at most four, have confirmed it
 * @param suspicionMaxMultiplier the factor by which an unconfirmed suspicion lasts longer (SuspicionMaxTimeoutMult)
 * @param awarenessMaximum the largest factor by which a member that doubts its own health slows its probes
 *     (AwarenessMaxMultiplier)
 * @param retransmitMultiplier makes each member forward a rumour {@code multiplier * ceil(log10(n + 1))} times
 *     (RetransmitMult)
 * @param gossipInterval the time between rounds of rumours (GossipInterval)
 * @param gossipPeers the number of members that receive each round (GossipNodes)
 */
@PublicApi
public record LivenessConfig(
        Duration probeInterval,
        Duration probeTimeout,
        int indirectProbes,
        int suspicionMultiplier,
        int suspicionMaxMultiplier,
        int awarenessMaximum,
        int retransmitMultiplier,
        Duration gossipInterval,
        int gossipPeers) {
    private static final int SUSPICION_LEAST = 2;

    /** A long suspicion time must not also ask for many confirmations, which would stretch it sixfold. */
    private static final int MOST_CONFIRMATIONS = 4;

    private static final Duration LONGEST = Duration.ofHours(1);

    /** @throws IllegalArgumentException naming what is wrong and what would be right */
    @Internal
    public LivenessConfig {
        checkProbes("probeInterval", probeInterval, "probeTimeout", probeTimeout);
        Check.positive("gossipInterval", gossipInterval);
        Check.atLeast("indirectProbes", indirectProbes, 0);
        Check.atLeast("suspicionMultiplier", suspicionMultiplier, SUSPICION_LEAST);
        Check.atLeast("suspicionMaxMultiplier", suspicionMaxMultiplier, 1);
        Check.atLeast("awarenessMaximum", awarenessMaximum, 1);
        Check.atLeast("retransmitMultiplier", retransmitMultiplier, 1);
        Check.atLeast("gossipPeers", gossipPeers, 1);
    }

    /**
     * Returns the preset for one data centre or a few nearby ones. It probes twice as often as memberlist's LAN preset,
     * so that a silent member among sixteen is detected within five seconds.
     */
    public static LivenessConfig lan() {
        return new LivenessConfig(
                Duration.ofMillis(500), Duration.ofMillis(250), 3, 4, 6, 8, 4, Duration.ofMillis(200), 3);
    }

    /** Returns memberlist's WAN preset, for round trips of several hundred milliseconds. */
    public static LivenessConfig wan() {
        return new LivenessConfig(
                Duration.ofSeconds(5), Duration.ofSeconds(3), 3, 6, 6, 8, 4, Duration.ofMillis(500), 4);
    }

    /** Returns memberlist's local preset, for members on one machine. */
    public static LivenessConfig local() {
        return new LivenessConfig(
                Duration.ofSeconds(1), Duration.ofMillis(200), 1, 3, 6, 8, 2, Duration.ofMillis(100), 3);
    }

    /**
     * Returns the preset with this name.
     *
     * @throws IllegalArgumentException unless the name is lan, wan or local
     */
    public static LivenessConfig preset(String name) {
        return switch (name) {
            case "lan" -> lan();
            case "wan" -> wan();
            case "local" -> local();
            default -> throw Check.wrong("peer.gossip.liveness.preset", name, "lan, wan or local");
        };
    }

    /**
     * Returns a copy with another probe interval and timeout. The suspicion time changes in proportion to the interval.
     *
     * @throws IllegalArgumentException unless the timeout is positive and shorter than the interval, which may be an hour at most
     */
    public LivenessConfig withProbes(Duration interval, Duration timeout) {
        return withProbes("the interval of withProbes", interval, "the timeout of withProbes", timeout);
    }

    /** Does the same, and uses these names of the settings in an error. */
    @Internal
    public LivenessConfig withProbes(String intervalName, Duration interval, String timeoutName, Duration timeout) {
        checkProbes(intervalName, interval, timeoutName, timeout);
        return with(interval, timeout, suspicionMultiplier);
    }

    /**
     * Returns a copy in which a suspected member has at least this time to respond, so it survives a pause of that length.
     * The time is rounded up to a whole number of probe intervals, and grows with the cluster's size above ten members.
     *
     * @throws IllegalArgumentException unless the time lies between two probe intervals and an hour
     */
    public LivenessConfig withSuspicionTime(Duration time) {
        return withSuspicionTime("the time of withSuspicionTime", time);
    }

    /** Does the same, and uses this name of the setting in an error. */
    @Internal
    public LivenessConfig withSuspicionTime(String name, Duration time) {
        Duration least = probeInterval.multipliedBy(SUSPICION_LEAST);
        if (time.compareTo(least) < 0 || time.compareTo(LONGEST) > 0) {
            throw Check.wrong(name, time, "from two probe intervals (" + GoDuration.text(least) + ") to one hour");
        }
        return with(probeInterval, probeTimeout, (int) time.minusNanos(1).dividedBy(probeInterval) + 1);
    }

    private LivenessConfig with(Duration interval, Duration timeout, int multiplier) {
        return new LivenessConfig(
                interval,
                timeout,
                indirectProbes,
                multiplier,
                suspicionMaxMultiplier,
                awarenessMaximum,
                retransmitMultiplier,
                gossipInterval,
                gossipPeers);
    }

    private static void checkProbes(String intervalName, Duration interval, String timeoutName, Duration timeout) {
        if (interval.compareTo(Duration.ofMillis(1)) < 0 || interval.compareTo(LONGEST) > 0) {
            throw Check.wrong(intervalName, interval, "from one millisecond to one hour");
        }
        Check.positive(timeoutName, timeout);
        if (timeout.compareTo(interval) >= 0) {
            throw Check.wrong(
                    timeoutName,
                    timeout,
                    "shorter than " + intervalName + " (" + GoDuration.text(interval) + "), preferably half of it");
        }
    }

    /** The suspicion that enough others confirm, in a membership of {@code n}. */
    Duration shortestSuspicion(int n) {
        double scale = Math.max(1, Math.log10(Math.max(1, n)));
        return Duration.ofNanos((long) (suspicionMultiplier * scale * probeInterval.toNanos()));
    }

    /** How long a suspicion lasts that no other peer confirms. */
    Duration longestSuspicion(int n) {
        return shortestSuspicion(n).multipliedBy(suspicionMaxMultiplier);
    }

    /** How many probe intervals a peer whose link broke has for a sign of life. The break counts for one interval of a suspicion. */
    int roundsAfterBreak() {
        return suspicionMultiplier - 1;
    }

    /** How many others must confirm a suspicion for the shortest; none where there are too few others. */
    int confirmations(int n) {
        int wanted = Math.min(suspicionMultiplier - 2, MOST_CONFIRMATIONS);
        return n - 2 < wanted ? 0 : wanted;
    }

    /** How often a rumour is passed on by each peer. */
    int transmissions(int n) {
        return retransmitMultiplier * (int) Math.ceil(Math.log10(n + 1.0));
    }
}
