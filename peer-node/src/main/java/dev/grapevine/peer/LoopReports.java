package dev.grapevine.peer;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.services.ChannelReports;
import dev.grapevine.services.Leadership;
import dev.grapevine.state.CatchUpProgress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks the event loop about the channels of a peer of the organisation {@code own}. */
record LoopReports(PeerNode node, LoopCalls calls, MspId own) implements ChannelReports {
    /** The addresses of the channel's live peers, or of all live peers if the channel is not open. */
    List<String> addressesOfPeers(ChannelId channel) {
        return calls.await(() -> node.channel(channel)
                .map(joined -> joined.gossip().wholePeers().stream().map(ChannelPeer::member))
                .orElseGet(
                        () -> node.membership().alive().stream().filter(member -> !node.isBlocksOnly(member.pkiId())))
                .map(NetworkMember::preferredEndpoint)
                .toList());
    }

    @Override
    public CompletableFuture<Optional<Leadership>> leadership(ChannelId channel) {
        return calls.ask(
                () -> node.channel(channel).map(joined -> new Leadership(own, joined.leader(), joined.isLeader())));
    }

    @Override
    public CompletableFuture<Optional<CatchUpProgress>> catchUp(ChannelId channel) {
        return calls.ask(
                () -> node.channel(channel).flatMap(joined -> joined.state().catchUp()));
    }

    @Override
    public CompletableFuture<Optional<ChannelAgreement>> agreement(ChannelId channel) {
        return calls.ask(() -> node.channel(channel)
                .map(joined -> ValidatingChannel.of(joined).agreement().report()));
    }

    @Override
    public CompletableFuture<Optional<MissingPrivateData>> missingPrivateData(
            ChannelId channel, boolean reconcile, int limit) {
        return calls.ask(() -> node.channel(channel)
                        .flatMap(joined -> ValidatingChannel.of(joined).privateData())
                        .map(exchange -> {
                            if (reconcile) {
                                exchange.reconcile();
                            }
                            // A stop discards the pending reads of the ledgers, so it must fail this future.
                            return calls.<MissingPrivateData>begin(listed ->
                                    exchange.list(limit, (missing, failure) -> {
                                        if (missing == null) {
                                            listed.completeExceptionally(failure);
                                        } else {
                                            listed.complete(missing);
                                        }
                                    }));
                        }))
                .thenCompose(listed -> listed.map(missing -> missing.thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }
}
