package dev.grapevine.base.memory;

/**
 * The memory that a node may spend on behalf of other peers, in bytes. Four kinds have an equal amount each, so that no kind waits for
 * another: messages being read, messages waiting to be sent, blocks waiting for their turn, and blocks held for peers that may ask. The
 * amount may change, since a process divides its memory among its nodes.
 */
@FunctionalInterface
public interface MemoryBudget {
    /** As much as a node has use for. */
    MemoryBudget AMPLE = () -> 128L << 20;

    /** So many bytes for each kind. */
    long ofEachKind();

    /** The size of the largest block that the node commits. A larger one halts its channel. */
    default long largestBlock() {
        return Long.MAX_VALUE;
    }

    /** Whether somebody waits for memory that large blocks occupy. */
    default boolean isShort() {
        return false;
    }

    /** Opens a charge that lasts as long as the node. By default, it belongs to no process's budget. */
    default Charge open(Account account) {
        return Quota.separate(account, ofEachKind()).open();
    }
}
