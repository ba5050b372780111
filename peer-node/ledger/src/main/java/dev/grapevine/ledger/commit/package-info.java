/**
 * A channel's ledger as a whole: it opens the stores, validates blocks and commits them.
 *
 * <p>{@link dev.grapevine.ledger.commit.RocksLedger} is called on the node's loop and answers there. It writes on one thread per channel, and
 * reads on a pool that all channels share. A block counts as stored (listeners are notified, the height grows, the block can be read) only
 * after a sync of the write-ahead log that covers it.
 */
@NullMarked
package dev.grapevine.ledger.commit;

import org.jspecify.annotations.NullMarked;
