package dev.grapevine.cli.reads;

/** A precondition of a read. A peer may refuse the read only while it lacks one of these. */
enum Need {
    /** The chain's height and configuration, which do not depend on the peer's validation. */
    CHAIN,
    /** The validation codes of blocks. */
    CODES,
    /** The blocks that a snapshot or a pruning takes away. */
    OLD_BLOCKS,
    /** The reasons of old invalid transactions, which no archive keeps. */
    OLD_REASONS,
    STATE,
    PRIVATE_DATA,
    /** The changes of a key since the genesis block. */
    HISTORY,
    /** The organisation's approval of the chaincode, which is private data. */
    APPROVAL,
    /** A peer that can answer, which the gateway and discovery may find elsewhere. */
    ANY_PEER
}
