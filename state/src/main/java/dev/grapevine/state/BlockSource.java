package dev.grapevine.state;

/** The four sources of blocks. */
public enum BlockSource {
    GOSSIP,
    STATE_TRANSFER,
    ORDERING_SERVICE,
    /** The program that embeds the peer. */
    PROGRAM
}
