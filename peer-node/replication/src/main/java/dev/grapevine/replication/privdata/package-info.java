/**
 * Private data among the peers of a channel. {@link dev.grapevine.replication.privdata.PrivateDataExchange} takes pushed sets, fetches missing ones and serves other
 * members; the {@link dev.grapevine.ledger.privatedata.PrivateLedger} stores the sets and knows the collections.
 *
 * <p>Everything runs on the node's loop. Private data passes through as bytes; no text made here holds a key or a value.
 */
@NullMarked
package dev.grapevine.replication.privdata;

import org.jspecify.annotations.NullMarked;
