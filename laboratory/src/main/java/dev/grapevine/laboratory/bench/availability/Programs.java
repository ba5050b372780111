package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Mode;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one mode.
 *
 * @param peer the measured program, or null for this installation of Grapevine
 * @param oldPeer the program from which the rolling upgrade starts, if any
 * @param orderer Fabric's orderer, or null for the development orderer
 * @param goPeer Fabric's peer for a mixed organisation, if any
 */
record Programs(
        Mode mode,
        @Nullable String peer,
        @Nullable String oldPeer,
        @Nullable String orderer,
        @Nullable String goPeer) {
    /** Returns the programs of the same kind of peer with static leaders. */
    Programs direct() {
        return new Programs(mode.isGo() ? Mode.GO_DIRECT : Mode.GRAPEVINE_DIRECT, peer, oldPeer, orderer, goPeer);
    }
}
