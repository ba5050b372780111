/** Where the world state, the indexes and the verdicts of a channel are kept: on disk, or in memory for short chains. */
@NullMarked
package dev.grapevine.ledger.store;

import org.jspecify.annotations.NullMarked;
