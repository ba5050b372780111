package dev.grapevine.ledger.blockstore;

/** Where a transaction is: in which block, and at which position of it, from 0. */
public record TransactionPosition(long block, int index) {
    boolean isAfter(TransactionPosition other) {
        return block > other.block || (block == other.block && index > other.index);
    }
}
