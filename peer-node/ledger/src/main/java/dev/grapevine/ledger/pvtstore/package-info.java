/**
 * The private data store: the transient store, the private write sets of committed blocks, the private values, the list of missing
 * private data, and the removal of expired and purged data.
 */
@NullMarked
package dev.grapevine.ledger.pvtstore;

import org.jspecify.annotations.NullMarked;
