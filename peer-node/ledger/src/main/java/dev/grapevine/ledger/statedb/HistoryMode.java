package dev.grapevine.ledger.statedb;

/** Whether a ledger records the history of its keys. */
public enum HistoryMode {
    ENABLED,
    /** No history is written or served, and the stored history stays. */
    DISABLED,
    /** As {@link #DISABLED}, and the stored history is deleted. */
    DELETED
}
