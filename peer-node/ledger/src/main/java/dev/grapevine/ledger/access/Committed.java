package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;

/** An element of a stream of a channel: a block, a transaction or an event. */
public sealed interface Committed permits CommittedBlock, CommittedTransaction, ChaincodeEvent {
    /** The place behind it, where a stream goes on for a program that has dealt with it. */
    Height next();
}
