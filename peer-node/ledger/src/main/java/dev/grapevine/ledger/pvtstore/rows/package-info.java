/** The formats of the rows of private data, and the counts and indexes of missing write sets. */
@NullMarked
package dev.grapevine.ledger.pvtstore.rows;

import org.jspecify.annotations.NullMarked;
