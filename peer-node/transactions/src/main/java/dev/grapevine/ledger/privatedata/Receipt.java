package dev.grapevine.ledger.privatedata;

/** The result of offering bytes for a set. */
public enum Receipt {
    /** The set was missing and is stored now. */
    TAKEN,
    /** The set was here already, has expired, or is not one that this peer keeps. */
    NOT_NEEDED,
    /** The bytes do not match the hashes of the transaction. */
    MISMATCH,
    /** The set can be taken only later, when its block is committed and the scan for missing sets has passed that block. */
    TOO_EARLY;

    /** Whether there is no reason to offer the set again. */
    public boolean isSettled() {
        return this == TAKEN || this == NOT_NEEDED;
    }
}
