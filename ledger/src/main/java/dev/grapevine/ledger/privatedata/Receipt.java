package dev.grapevine.ledger.privatedata;

/** The result of offering bytes for a set. */
public enum Receipt {
    /** The set is here now, or is not needed. */
    TAKEN,
    /** The bytes do not match the hashes of the transaction. */
    MISMATCH,
    /** The set can be taken only later, when its block is committed. */
    TOO_EARLY
}
