/**
 * What a chaincode reads and writes before its transaction is ordered: answers from the ledger as it was after one block, and the record of
 * all accesses that becomes the transaction's read-write set. Every byte of that set must be the one that a Go peer would give.
 */
@NullMarked
package dev.grapevine.ledger.simulator;

import org.jspecify.annotations.NullMarked;
