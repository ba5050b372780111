package dev.grapevine.bank.operations;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.PruneRequest;
import java.util.random.RandomGenerator;

/**
 * Prunes the blocks that a peer's listeners have passed. The checks expect the same of a pruned peer as of any other, including the whole
 * history. The first founder only makes dry runs, because peers that join from a snapshot need its blocks.
 */
public final class Prune implements Operation {
    /** Other operations start their streams a few blocks back. */
    private static final int MARGIN = 5;

    @Override
    public void run(Peer peer, RandomGenerator random) {
        boolean dryRun = peer.equals(peer.network().peers().get(0));
        long below = Math.max(0, peer.listeners().checkpoint() - MARGIN);
        if (!dryRun) {
            peer.mayPruneBelow(below);
        }
        long first = new AdminClient(peer.admin())
                .operate(
                        LedgerOperation.newBuilder()
                                .setPrune(PruneRequest.newBuilder()
                                        .setChannel(Network.CHANNEL.name())
                                        .setBelow(below)
                                        .setDryRun(dryRun)),
                        progress -> {})
                .getPrune()
                .getFirstAfter();
        if (first < below) {
            throw new IllegalStateException(peer + " has pruned only the blocks below " + first + ", not " + below);
        }
    }
}
