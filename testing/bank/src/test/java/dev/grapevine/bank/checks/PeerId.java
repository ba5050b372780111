package dev.grapevine.bank.checks;

/**
 * The peer at which something was observed.
 *
 * @param firstBlock the first block that the peer has, which is above 0 if the peer has joined from a snapshot
 */
public record PeerId(String name, long firstBlock) {
    @Override
    public String toString() {
        return firstBlock == 0 ? name : name + " (joined from the snapshot of block " + (firstBlock - 1) + ")";
    }
}
