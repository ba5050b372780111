package dev.grapevine.services.plan;

/** These values rank an endorser for one transaction, from the best to the worst. */
public enum Standing {
    ENDORSED,
    /** Its response is expected. */
    ASKED,
    UNTRIED,
    /** It has not been asked, and has quickly failed an earlier transaction. */
    FAILED_BEFORE,
    /** It has not been asked, and has kept an earlier transaction waiting. */
    HUNG_BEFORE,
    /** Its response is overdue, but would still count. */
    STALLED,
    /** It has refused the proposal, but may accept it later. */
    OVERLOADED,
    FAILED;

    public boolean isAtLeast(Standing other) {
        return compareTo(other) <= 0;
    }

    /** One endorser costs more than many of the next better standing. */
    @SuppressWarnings("EnumOrdinal")
    long cost() {
        return (1L << (Byte.SIZE * ordinal())) - 1;
    }
}
