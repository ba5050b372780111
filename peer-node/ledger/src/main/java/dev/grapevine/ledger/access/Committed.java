package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;

/** An element of a stream of a channel: a block, a transaction or an event. */
@PublicApi
public sealed interface Committed permits CommittedBlock, CommittedTransaction, ChaincodeEvent {
    /** Returns the position at which a stream resumes after this element. */
    Height next();
}
