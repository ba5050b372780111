package dev.grapevine.services.gateway;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the peers of a channel that can be asked to run chaincodes. */
record EndorserDirectory(VisiblePeers peers, LocalEndorser own, RecentFailures failures) {

    /**
     * The endorsers in the order in which they are to be asked: this peer, then the highest, but last the peers that have just failed.
     *
     * @param executor goes on with the endorsers, which the loop must not
     */
    CompletableFuture<List<VisiblePeer>> of(ServedChannel channel, Executor executor) {
        return peers.inChannel(channel.id()).thenApplyAsync(visible -> sort(visible, channel), executor);
    }

    private List<VisiblePeer> sort(List<VisiblePeer> visible, ServedChannel channel) {
        List<VisiblePeer> endorsers = new ArrayList<>(visible);
        endorsers.removeIf(peer -> own.is(peer) || !canBeAsked(peer, channel.config()));
        Collections.shuffle(endorsers);
        endorsers.sort(
                Comparator.comparing(VisiblePeer::height, Long::compareUnsigned).reversed());
        VisiblePeer self = own.in(channel);
        if (!self.chaincodes().isEmpty()) {
            endorsers.add(0, self);
        }
        return failures.last(endorsers, VisiblePeer::address);
    }

    /** A peer of Grapevine that announces no chaincode is of a release that runs none. */
    private static boolean canBeAsked(VisiblePeer peer, ChannelConfig config) {
        return !peer.address().isEmpty()
                && config.application().organisation(peer.organisation()).isPresent()
                && (!peer.member().isExtended() || !peer.chaincodes().isEmpty());
    }
}
