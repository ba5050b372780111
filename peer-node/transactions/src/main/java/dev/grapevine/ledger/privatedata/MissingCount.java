package dev.grapevine.ledger.privatedata;

import dev.grapevine.ledger.state.Space;
import java.time.Instant;

/**
 * The missing sets of one collection.
 *
 * @param since when the lack of the oldest was noted, rounded up to a minute
 */
public record MissingCount(Space collection, long sets, Instant since) {}
