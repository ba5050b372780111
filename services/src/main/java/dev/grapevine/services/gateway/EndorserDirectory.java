package dev.grapevine.services.gateway;

import dev.grapevine.channel.ChannelPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the peers of a channel that can run chaincodes. */
record EndorserDirectory(GatewayPorts.Peers peers, OwnChaincodes own, RecentFailures failures) {
    /**
     * In the order in which they are to be asked: the highest first, but those that have just failed last.
     *
     * @param executor goes on with them, as the loop must not
     */
    CompletableFuture<List<RemoteEndorser>> of(GatewayChannel channel, Executor executor) {
        return peers.of(channel.config().channel())
                .thenApplyAsync(all -> failures.last(all(all, channel), RemoteEndorser::node), executor);
    }

    private List<RemoteEndorser> all(List<ChannelPeer> peers, GatewayChannel channel) {
        List<RemoteEndorser> all = new ArrayList<>();
        RemoteEndorser self = own.among(channel.config().channel().name());
        if (!self.chaincodes().isEmpty()) {
            all.add(self);
        }
        all.addAll(RemoteEndorser.of(peers, channel.config()));
        return all;
    }
}
