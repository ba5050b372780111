package dev.grapevine.proto;

/**
 * Why something a peer sent, or a certificate claims, was refused. A peer's misbehaviour is a value, never an exception.
 *
 * @param reason a short constant label in lower case with dashes, fit for a metric ("expired-identity")
 * @param detail what was wrong and what would have been right, for a person
 */
public record Rejection(String reason, String detail) {
    /**
     * The reason to refuse those with whose organisation we share no channel. They are well: one side has not joined yet, or has left.
     */
    public static final String UNKNOWN_ORGANISATION = "unknown-organisation";

    /** The reason to refuse ourselves: a node tries whether it can be reached, or is among its own bootstrap peers. */
    public static final String OWN_IDENTITY = "own-identity";

    /** Whether a peer that is refused for this reason has done nothing wrong. */
    public boolean isHarmless() {
        return reason.equals(UNKNOWN_ORGANISATION) || reason.equals(OWN_IDENTITY);
    }

    public Rejection {
        detail = Printable.of(detail);
    }

    @Override
    public String toString() {
        return reason + ": " + detail;
    }
}
