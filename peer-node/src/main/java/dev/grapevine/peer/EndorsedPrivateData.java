package dev.grapevine.peer;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.replication.validating.ValidatingChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Passes the private write sets of an endorsement to their channel, on the node's loop. */
record EndorsedPrivateData(PeerNode node, Scheduler loop) {

    /** Completes when all copies exist; fails with an {@link EndorsementException} if they cannot be made. */
    CompletableFuture<Void> secure(ChannelId channel, List<PrivateWriteSet> sets) {
        CompletableFuture<Void> secured = new CompletableFuture<>();
        loop.execute(() -> node.channel(channel)
                .flatMap(joined -> ValidatingChannel.of(joined).privateData())
                .ifPresentOrElse(
                        exchange -> exchange.endorsed(
                                sets,
                                fault -> fault.ifPresentOrElse(
                                        why -> secured.completeExceptionally(new EndorsementException(why.detail())),
                                        () -> secured.complete(null))),
                        () -> secured.completeExceptionally(
                                new EndorsementException("this peer stores no private data"))));
        return secured;
    }
}
