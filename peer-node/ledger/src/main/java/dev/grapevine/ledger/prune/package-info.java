/**
 * Pruning removes the oldest blocks of an open ledger and frees their disk space. The state, the history of keys, transaction IDs, validation
 * codes, the last configuration block and the private data stay.
 */
@NullMarked
package dev.grapevine.ledger.prune;

import org.jspecify.annotations.NullMarked;
