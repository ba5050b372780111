package dev.grapevine.discovery.liveness;

import dev.grapevine.proto.Check;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;

/**
 * The timing of the SWIM failure detector. Choose {@link #lan}, {@link #wan} or {@link #local}. The formulas and the
 * names in parentheses are memberlist's, and {@code n} is the number of members including this one.
 *
 * @param probeInterval the time between probes, and the time after which an unanswered probe raises a suspicion
 *     (ProbeInterval); a shorter interval detects failures sooner and causes more traffic
 * @param probeTimeout the timeout of a direct probe, after which other members probe too (ProbeTimeout); it should
 *     slightly exceed the slowest normal round trip
 * @param indirectProbes the number of those other members (IndirectChecks); more of them tolerate worse links
 * @param suspicionMultiplier sets the shortest suspicion to {@code multiplier * max(1, log10(n)) * probeInterval}
 *     (SuspicionMult), which applies once {@code multiplier - 2} members have confirmed it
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
    private static final String KEY = "peer.gossip.liveness.";
    private static final int SUSPICION_LEAST = 2;

    /** @throws IllegalArgumentException naming what is wrong and what would be right */
    @Internal
    public LivenessConfig {
        Check.positive(KEY + "probeInterval", probeInterval);
        Check.positive(KEY + "probeTimeout", probeTimeout);
        Check.positive(KEY + "gossipInterval", gossipInterval);
        if (probeTimeout.compareTo(probeInterval) >= 0) {
            throw Check.wrong(
                    KEY + "probeTimeout",
                    probeTimeout,
                    "shorter than probeInterval (" + GoDuration.text(probeInterval) + "), preferably half of it");
        }
        Check.atLeast(KEY + "indirectProbes", indirectProbes, 0);
        Check.atLeast(KEY + "suspicionMultiplier", suspicionMultiplier, SUSPICION_LEAST);
        Check.atLeast(KEY + "suspicionMaxMultiplier", suspicionMaxMultiplier, 1);
        Check.atLeast(KEY + "awarenessMaximum", awarenessMaximum, 1);
        Check.atLeast(KEY + "retransmitMultiplier", retransmitMultiplier, 1);
        Check.atLeast(KEY + "gossipPeers", gossipPeers, 1);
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
            default -> throw Check.wrong(KEY + "preset", name, "lan, wan or local");
        };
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
        int wanted = suspicionMultiplier - 2;
        return n - 2 < wanted ? 0 : wanted;
    }

    /** How often a rumour is passed on by each peer. */
    int transmissions(int n) {
        return retransmitMultiplier * (int) Math.ceil(Math.log10(n + 1.0));
    }
}
