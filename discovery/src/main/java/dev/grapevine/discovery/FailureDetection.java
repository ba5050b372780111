package dev.grapevine.discovery;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.ValueSource;
import dev.grapevine.discovery.liveness.LivenessConfig;
import java.time.Duration;
import java.util.Optional;

/**
 * Selects how the failure of a Grapevine peer is detected. All peers of a network need the same kind, because a peer
 * that probes sends no heartbeats to other Grapevine peers.
 *
 * @param kind the detector
 * @param swim the timing of {@link Kind#SWIM}
 * @param phiThreshold the suspicion level at which {@link Kind#PHI} declares a peer dead; each further unit makes
 *     mistakes ten times rarer and detection slower
 */
public record FailureDetection(Kind kind, LivenessConfig swim, double phiThreshold) {
    /** The values of {@code peer.gossip.liveness.detector}. */
    public enum Kind {
        /** Peers are probed directly and through others, and a suspected peer can refute the suspicion. */
        SWIM,
        /** Suspicion accrues when heartbeats are later than usual. */
        PHI,
        /** A peer is dead after {@code aliveExpirationTimeout} without a heartbeat, as in Fabric. */
        TIMEOUT;

        /**
         * Returns the detector with this name.
         *
         * @throws IllegalArgumentException unless the name is swim, phi or timeout
         */
        public static Kind named(String name) {
            return switch (name) {
                case "swim" -> SWIM;
                case "phi" -> PHI;
                case "timeout" -> TIMEOUT;
                default ->
                    throw new IllegalArgumentException(
                            "peer.gossip.liveness.detector is " + name + "; it must be swim, phi or timeout");
            };
        }
    }

    /** @throws IllegalArgumentException naming the key that is wrong */
    static FailureDetection of(ValueSource values) {
        return new FailureDetection(
                Kind.named(values.get(ExtensionKeys.LIVENESS_DETECTOR)),
                timing(values),
                values.get(ExtensionKeys.LIVENESS_PHI_THRESHOLD));
    }

    private static LivenessConfig timing(ValueSource values) {
        LivenessConfig preset = LivenessConfig.preset(values.get(ExtensionKeys.LIVENESS_PRESET));
        LivenessConfig probing = preset.withProbes(
                ExtensionKeys.LIVENESS_PROBE_INTERVAL.name(),
                chosen(values, ExtensionKeys.LIVENESS_PROBE_INTERVAL).orElse(preset.probeInterval()),
                ExtensionKeys.LIVENESS_PROBE_TIMEOUT.name(),
                chosen(values, ExtensionKeys.LIVENESS_PROBE_TIMEOUT).orElse(preset.probeTimeout()));
        return chosen(values, ExtensionKeys.LIVENESS_SUSPICION_TIME)
                .map(time -> probing.withSuspicionTime(ExtensionKeys.LIVENESS_SUSPICION_TIME.name(), time))
                .orElse(probing);
    }

    private static Optional<Duration> chosen(ValueSource values, Key<Duration> key) {
        return values.find(key).filter(time -> !time.isZero());
    }

    /** Selects SWIM with the given timing. */
    public static FailureDetection swim(LivenessConfig config) {
        return new FailureDetection(Kind.SWIM, config, ExtensionKeys.LIVENESS_PHI_THRESHOLD.defaultValue());
    }
}
