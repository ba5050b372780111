package dev.grapevine.state;

/** How a peer's chain compares with the blocks that are proven to exist, or that more than a third of the other peers announce. */
public enum Lag {
    /** The peer is level, or so close that it will be in a moment. */
    NONE,
    /** The peer is far behind, and other peers serve the blocks. */
    FAR,
    /** The peer is behind, and no other peer serves its next block: they have pruned it, or joined from a later snapshot. */
    UNSERVED
}
