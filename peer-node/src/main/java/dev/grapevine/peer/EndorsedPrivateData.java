package dev.grapevine.peer;

import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.PushedSet;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.privdata.PrivateDataExchange;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.time.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;

/**
 * Stores the private writes of an endorsed transaction here, and on as many other members as its collections demand, before the endorsement is
 * given away.
 *
 * @param loop the node's
 * @param self who endorses
 */
record EndorsedPrivateData(NodeChannels channels, PeerNode node, Scheduler loop, PkiId self) {

    /** Completes when all copies exist; fails with an {@link EndorsementException} if they cannot be made. */
    CompletableFuture<Void> secure(ChannelId id, List<PrivateWriteSet> sets) {
        ChannelPrivateData own = channels.open()
                .find(id)
                .flatMap(channel -> channel.ledger().privateData())
                .orElseThrow(() -> new EndorsementException("this peer keeps no private data"));

        // Distributed first, so that an endorsement that fails for want of copies leaves nothing here.
        return distribute(id, sets)
                .thenCompose(done -> CompletableFuture.allOf(sets.stream()
                        .map(writes -> keep(own, writes.toPayload()))
                        .toArray(CompletableFuture[]::new)));
    }

    private CompletableFuture<Void> keep(ChannelPrivateData own, PrivatePayload set) {
        CompletableFuture<Void> kept = new CompletableFuture<>();
        PushedSet pushed = new PushedSet(
                set.getTxIdBytes(),
                new Space(set.getNamespaceBytes(), set.getCollectionNameBytes()),
                set.getPrivateRwset(),
                set.getPrivateSimHeight(),
                self.bytes(),
                loop.wallTime());
        own.keepEndorsed(pushed, (verdict, failure) -> {
            if (verdict == null) {
                kept.completeExceptionally(new EndorsementException("it could not be stored: " + failure));
            } else if (verdict.isAccepted()) {
                kept.complete(null);
            } else {
                kept.completeExceptionally(
                        new EndorsementException(verdict.rejection().detail()));
            }
        });
        return kept;
    }

    private CompletableFuture<Void> distribute(ChannelId channel, List<PrivateWriteSet> sets) {
        CompletableFuture<Void> distributed = new CompletableFuture<>();
        loop.execute(() -> {
            Optional<PrivateDataExchange> exchange = node.privateData(channel);
            if (exchange.isEmpty()) {
                distributed.completeExceptionally(new EndorsementException("this peer keeps no private data"));
            } else {
                exchange.get().distribution().distribute(sets, fault -> conclude(fault, distributed));
            }
        });
        return distributed;
    }

    private static void conclude(Optional<Rejection> fault, CompletableFuture<Void> distributed) {
        fault.ifPresentOrElse(
                why -> distributed.completeExceptionally(new EndorsementException(why.detail())),
                () -> distributed.complete(null));
    }
}
