package dev.grapevine.discovery;

import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ExtensionKeys;

/**
 * Selects how the failure of a Grapevine peer is detected. All peers of a network need the same kind, because a peer
 * that probes sends no heartbeats to other Grapevine peers.
 *
 * @param kind the detector
 * @param swim the timing of {@link Kind#SWIM}
 * @param phiThreshold the suspicion level at which {@link Kind#PHI} declares a peer dead; each further unit makes
 *     mistakes ten times rarer and detection slower
 */
@PublicApi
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

    private static final int PHI = ExtensionKeys.LIVENESS_PHI_THRESHOLD.defaultValue();

    static final FailureDetection DEFAULT = new FailureDetection(
            Kind.named(ExtensionKeys.LIVENESS_DETECTOR.defaultValue()),
            LivenessConfig.preset(ExtensionKeys.LIVENESS_PRESET.defaultValue()),
            PHI);

    /** @throws IllegalArgumentException naming the key that is wrong */
    @Internal
    public FailureDetection {
        if (!(phiThreshold > 0)) {
            throw new IllegalArgumentException("peer.gossip.liveness.phiThreshold is " + phiThreshold
                    + "; it must be greater than 0, and the default is " + PHI);
        }
    }

    /** Selects SWIM with the given timing. */
    public static FailureDetection swim(LivenessConfig config) {
        return new FailureDetection(Kind.SWIM, config, PHI);
    }
}
