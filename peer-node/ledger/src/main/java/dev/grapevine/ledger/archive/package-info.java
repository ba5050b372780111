/** The archive holds pruned blocks in immutable segments, in a directory or an object store, and gives them back after checking them. */
@NullMarked
package dev.grapevine.ledger.archive;

import org.jspecify.annotations.NullMarked;
