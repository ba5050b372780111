/**
 * A channel's RocksDB: its directory, its column families, the encodings of keys that several stores share, and the memory and file
 * descriptors that all channels divide among themselves.
 *
 * <p>Each channel has a database of its own, so that a channel can be saved, moved or deleted as one directory, and damage to one channel
 * does not affect the others.
 */
@NullMarked
package dev.grapevine.ledger.rocks;

import org.jspecify.annotations.NullMarked;
