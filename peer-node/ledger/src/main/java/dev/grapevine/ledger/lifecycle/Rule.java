package dev.grapevine.ledger.lifecycle;

/** How a {@link Condition} affects an {@link Operation}. Where several conditions hold, the rule that is declared last applies. */
public enum Rule {
    YES,
    /** A backup is made, but no older backup is deleted for it. */
    KEEPS_OLDER,
    /** The operation is refused until the condition ends, which needs no operator. */
    LATER,
    NO;

    public boolean refuses() {
        return this == LATER || this == NO;
    }
}
