package dev.grapevine.gossipservice;

import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.state.deliver.DeliverContext;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Holds the {@link CodeStream} of each follower of a channel, until either ends. It runs on the event loop. */
final class CodeStreams {
    private final ChannelId channel;
    private final Replication replication;
    private final IdentityHashMap<Object, CodeStream> byFollower = new IdentityHashMap<>();
    private boolean closed;

    CodeStreams(ChannelId channel, Replication replication) {
        this.channel = channel;
        this.replication = replication;
    }

    /** @param follower identifies the follower, and completes when it ends */
    void fetch(CompletableFuture<Void> follower, UnvalidatedBlock block, CompletableFuture<ValidatedBlock> result) {
        if (closed) {
            result.completeExceptionally(LedgerCalls.ended());
        } else {
            byFollower.computeIfAbsent(follower, absent -> open(follower)).fetch(block, result);
        }
    }

    private CodeStream open(CompletableFuture<Void> follower) {
        DeliverContext context = replication.peerStreams();
        PeerNode node = replication.node();
        var unused = follower.whenCompleteAsync(
                (done, failure) ->
                        Optional.ofNullable(byFollower.remove(follower)).ifPresent(CodeStream::close),
                context.scheduler()::execute);
        CodeSources sources = new CodeSources(
                node.channel(channel).orElseThrow().gossip()::wholePeers, node.organisation(), context.scheduler());
        return new CodeStream(channel, context, sources, () -> replication.ownTlsRoots(channel));
    }

    Optional<HealthFinding> finding() {
        return byFollower.values().stream()
                .flatMap(stream -> stream.finding().stream())
                .findFirst();
    }

    void close() {
        closed = true;
        byFollower.values().forEach(CodeStream::close);
        byFollower.clear();
    }
}
