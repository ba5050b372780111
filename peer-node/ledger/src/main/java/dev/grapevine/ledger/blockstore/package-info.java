/**
 * The block store: blocks, their validation codes, and the indexes by hash and by transaction ID.
 *
 * <p>A block and its index entries are written in one batch, and the blocks form one chain without a gap. {@link
 * dev.grapevine.ledger.blockstore.Chain} reads on the calling thread, and blocks it.
 */
@NullMarked
package dev.grapevine.ledger.blockstore;

import org.jspecify.annotations.NullMarked;
