/**
 * Transactions that no chaincode has run for: read-write sets made by hand and endorsed with keys at hand. Peers cannot tell composed
 * transactions from real ones, which suits demonstrations, measurements and tests.
 */
@NullMarked
package dev.grapevine.ledger.compose;

import org.jspecify.annotations.NullMarked;
