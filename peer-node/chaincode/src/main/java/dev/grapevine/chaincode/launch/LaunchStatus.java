package dev.grapevine.chaincode.launch;

import java.util.Locale;

/**
 * The state of a package on this peer.
 *
 * @param failure the last failure and its remedy, until the chaincode runs again; empty if there is none
 * @param buildFailed whether the last build has failed, even if another one is in progress
 */
public record LaunchStatus(Phase phase, String failure, boolean buildFailed) {
    public static final LaunchStatus STOPPED = new LaunchStatus(Phase.STOPPED, "", false);

    public enum Phase {
        /** No channel has needed the package so far, or none needs it any more. */
        STOPPED,
        BUILDING,
        /** The chaincode is being started or dialled, and has not registered yet. */
        LAUNCHING,
        RUNNING,
        /** The last build or launch has failed, or the chaincode has disconnected. The next attempt follows after a backoff, or at the next proposal. */
        FAILED;

        /** The name that operators see. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
