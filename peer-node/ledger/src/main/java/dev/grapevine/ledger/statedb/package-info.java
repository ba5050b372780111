/**
 * The state database: the world state, the history of its keys, and the snapshots that simulations read. It shares one RocksDB with the
 * block store, so that a block and its effects are written in one batch.
 */
@NullMarked
package dev.grapevine.ledger.statedb;

import org.jspecify.annotations.NullMarked;
