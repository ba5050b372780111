package dev.grapevine.ledger.privatedata;

import dev.grapevine.ledger.state.Space;
import java.time.Instant;

/**
 * The missing sets of one collection.
 *
 * @param accepted the number of those whose loss an administrator has accepted
 * @param since when the lack of the oldest of the others was noted, rounded up to a minute
 */
public record MissingCount(Space collection, long sets, long accepted, Instant since) {

    /** The number of sets whose loss is not accepted. */
    public long outstanding() {
        return sets - accepted;
    }
}
