/**
 * What takes the place of CouchDB in a channel's RocksDB: the indexes of JSON queries, the order of private keys, and the record of which keys a
 * Go peer would have in its cache. Index entries are written in the batch that changes the state, so a complete index is never behind.
 */
@NullMarked
package dev.grapevine.ledger.index;

import org.jspecify.annotations.NullMarked;
