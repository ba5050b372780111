package dev.grapevine.ledger.statedb;

import dev.grapevine.ledger.simulator.DocumentState;
import java.util.Optional;

/**
 * The readers of what participants have derived from the state, for one snapshot.
 *
 * @param documents empty unless the channel's Go peers use CouchDB
 */
public record SnapshotReaders(PrivateValues privateValues, Optional<DocumentState> documents) {}
