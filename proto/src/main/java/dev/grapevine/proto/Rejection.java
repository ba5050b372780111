package dev.grapevine.proto;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.api.PublicApi;

/**
 * The reason why a message, a certificate or a request was refused. A peer's misbehaviour is reported as this value,
 * and never as an exception.
 *
 * @param reason a constant label that is suitable for a metric, such as {@code expired-identity}
 * @param detail a description of the problem for people
 */
@PublicApi
public record Rejection(String reason, String detail) {
    /** The peer's organisation shares no channel with this peer, because one side has not joined yet or has left. */
    public static final String UNKNOWN_ORGANISATION = "unknown-organisation";

    /** The node has dialled itself, to test its address or because it is among its own bootstrap peers. */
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
