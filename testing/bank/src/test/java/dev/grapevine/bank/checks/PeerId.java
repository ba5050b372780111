package dev.grapevine.bank.checks;

/**
 * The peer at which something was observed.
 *
 * @param firstBlock the first block that the peer had when it was added, which is above 0 if it began with a snapshot or a pruned backup
 * @param historyFrom the first block in the history of keys, which pruning does not change
 */
public record PeerId(String name, long firstBlock, long historyFrom) {
    public PeerId(String name, long firstBlock) {
        this(name, firstBlock, firstBlock);
    }

    @Override
    public String toString() {
        return firstBlock == 0 ? name : name + " (began with block " + firstBlock + ")";
    }
}
