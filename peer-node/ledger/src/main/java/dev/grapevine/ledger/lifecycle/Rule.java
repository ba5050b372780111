package dev.grapevine.ledger.lifecycle;

/** How a {@link Condition} affects an {@link Operation}. Where several conditions hold, the rule that is declared last applies. */
public enum Rule {
    YES,
    /** A backup is made, but no older backup is deleted for it. */
    KEEPS_OLDER,
    /** Only the blocks that this peer has validated are served. */
    IF_VALIDATED,
    /** The operation is refused until the condition ends, which needs no operator. */
    LATER,
    /** The operation is refused, unless the administrator has {@linkplain Conditions#accept accepted} the condition. */
    IF_ACCEPTED,
    NO;

    public boolean refuses() {
        return compareTo(LATER) >= 0;
    }
}
