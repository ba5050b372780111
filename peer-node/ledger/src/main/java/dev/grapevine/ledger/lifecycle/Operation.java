package dev.grapevine.ledger.lifecycle;

import java.util.Locale;

/** A {@link Condition} can prevent these operations. Verification and repair are not listed, because no condition prevents them. */
public enum Operation {
    /** Passing the readiness check, so that a load balancer sends clients. */
    READY("The peer is not ready"),
    /** Reading the world state, for a proposal or for an application. */
    ENDORSE("This peer has no world state of the channel"),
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

    String refusal() {
        return refusal;
    }

    /** The name in reports and in the manual. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
