package dev.grapevine.ledger.prune;

/**
 * The blocks that a pruning has removed, or that a dry run would remove.
 *
 * @param from the first block before the pruning
 * @param first the first block afterwards
 * @param transactions the number of transactions in the removed blocks
 * @param blockBytes the size of the removed blocks as they were stored, so after compression
 * @param historyBytes the size of the changes that were copied from these blocks into the history of their keys
 * @param remainingBytes the size of the files that hold the remaining blocks; 0 in a dry run
 */
public record PruneSummary(
        long from, long first, long transactions, long blockBytes, long historyBytes, long remainingBytes) {}
