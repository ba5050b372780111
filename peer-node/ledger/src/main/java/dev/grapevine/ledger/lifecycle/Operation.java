package dev.grapevine.ledger.lifecycle;

import java.util.Locale;

/** A {@link Condition} can prevent these operations. Verification and repair are not listed, because no condition prevents them. */
public enum Operation {
    /** Passing the readiness check, so that a load balancer sends clients. */
    READY("The peer is not ready"),
    /** Reading the world state, for a proposal or for an application. */
    ENDORSE("This peer has no world state of the channel"),
    /** Reading the history of a key. */
    HISTORY("This peer serves no key history; ask another peer"),
    /** Reading blocks, transactions, validation codes and events. */
    BLOCKS("This peer does not serve the block; ask another peer"),
    /** Reading the private write sets of blocks. */
    PRIVATE("This peer serves no private write sets; ask another peer"),
    PRUNE("It cannot be pruned"),
    /** Rebuilding the state of a running peer. */
    REBUILD("Its state cannot be rebuilt"),
    SNAPSHOT("No snapshot can be taken"),
    BACKUP("No backup was made, and the earlier ones stay"),
    /** The offline commands that validate blocks again: {@code rollback}, {@code reset} and {@code rebuild-dbs}. */
    ROLLBACK("It cannot be rolled back");

    private final String refusal;

    Operation(String refusal) {
        this.refusal = refusal;
    }

    /** Whether clients ask for this operation. The administrator asks for the others. */
    boolean isRead() {
        return this == ENDORSE || this == HISTORY || this == BLOCKS || this == PRIVATE;
    }

    String refusal() {
        return refusal;
    }

    /** The name in reports and in the manual. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
