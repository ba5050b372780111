package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.data.watch.StateChange;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.assembly.ChannelParts;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.replication.Listeners;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.Mailbox;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A member that replicates the blocks of channels. {@link GossipService} stores them in an application's ledgers, and {@code
 * GossipPeer} validates them into its own. Applications do not extend this class.
 */
@PublicApi
public abstract class ChannelMember extends GossipMember {
    private final NodeRuntime<? extends ChannelParts> runtime;
    private final PeerMessaging messaging;

    @Internal
    protected ChannelMember(NodeRuntime<? extends ChannelParts> runtime) {
        super(runtime);
        this.runtime = runtime;
        this.messaging = new PeerMessaging(runtime);
    }

    /** Returns the open channels, sorted by name. */
    public final List<ChannelId> channels() {
        return runtime.parts().channelIds();
    }

    /** Returns the other live peers of a channel, or none if the channel is not joined. */
    public final CompletableFuture<List<ChannelPeer>> peers(ChannelId channel) {
        return inChannel(channel, JoinedChannel::peers).thenApply(peers -> peers.orElse(List.of()));
    }

    /** Returns the other live peers of a channel that satisfy a condition. */
    public final CompletableFuture<List<ChannelPeer>> peers(ChannelId channel, Predicate<ChannelPeer> condition) {
        return peers(channel)
                .thenApply(peers -> peers.stream().filter(condition).toList());
    }

    /** Returns the members that have failed or left, until they return or are forgotten. After a restart, the known members begin as dead. */
    public final CompletableFuture<List<NetworkMember>> deadPeers() {
        return runtime.ask(parts -> List.copyOf(parts.member().membership().dead()));
    }

    /** Sends at most 64 KiB to another Grapevine member's application, with best effort. Use {@link #ask} to confirm the delivery. */
    public final void tell(PkiId to, String topic, ByteString value) {
        messaging.tell(to, Messages.message(topic, value));
    }

    /**
     * Sends a request of at most 64 KiB to another Grapevine member's application.
     *
     * @return the response. The future fails with the reason if no response arrives in time, and at once for a Go peer
     */
    public final CompletableFuture<ByteString> ask(PkiId whom, String topic, ByteString value, Duration timeout) {
        return messaging.ask(whom, Messages.message(topic, value), timeout);
    }

    /** Sets the listener of a topic, and replaces any earlier one. A request gets an empty response when the listener returns. */
    public final Subscription onMessage(String topic, Executor executor, Consumer<PeerMessage> listener) {
        return onQuestion(topic, executor, message -> {
            listener.accept(message);
            return ByteString.EMPTY;
        });
    }

    /** Sets the request handler of a topic, and replaces any earlier one. If the handler throws an exception, the sender's request fails. */
    public final Subscription onQuestion(String topic, Executor executor, Function<PeerMessage, ByteString> handler) {
        return messaging.listen(topic, executor, handler);
    }

    /** Returns the number of durably stored blocks of a channel, or nothing if the channel is not joined. */
    public final CompletableFuture<Optional<Long>> height(ChannelId id) {
        return inChannel(id, channel -> channel.ledger().height());
    }

    /**
     * Returns the leader of this organisation in a channel, which may be this member. The result is empty during an
     * election, if another peer is a static leader, or if the channel is not joined.
     */
    public final CompletableFuture<Optional<PkiId>> leader(ChannelId id) {
        return runtime.ask(parts -> parts.member()
                .channel(id)
                .flatMap(channel -> channel.isLeader() ? Optional.of(pkiId()) : channel.leader()));
    }

    /**
     * Adds a block that the application has obtained elsewhere. The peer verifies, commits and disseminates it like a
     * block from another peer.
     *
     * @param block a serialised {@code common.Block}
     * @return completes when the block is verified and waits for its turn. A block that is too far ahead of the ledger is
     *     refused, so add a long chain at the ledger's pace. So is a block that differs from the one with its number
     */
    public final CompletableFuture<Verdict<Long>> addBlock(ChannelId id, long number, ByteString block) {
        return runtime.begin((parts, verdict) -> parts.member()
                .channel(id)
                .ifPresentOrElse(
                        channel -> channel.blocks().addFromProgram(number, block, verdict::complete),
                        () -> verdict.complete(Verdict.rejected("unknown-channel", id + " is not joined"))));
    }

    /**
     * Tells the listener whether this peer leads its organisation in a channel, now and after each change. A peer that
     * is not in the channel does not lead. The subscription may begin before the join, and continues after a leave.
     */
    public final Subscription onLeadership(ChannelId id, Executor executor, Consumer<Boolean> listener) {
        return watch(
                id,
                executor,
                listener,
                JoinedChannel::leadership,
                channel -> Optional.of(channel.filter(JoinedChannel::isLeader).isPresent()));
    }

    /**
     * Calls the listener with the sequence number of the current channel configuration, and then of each new one. The
     * subscription may begin before the join, and continues after a leave.
     */
    public final Subscription onConfiguration(ChannelId id, Executor executor, Consumer<Long> listener) {
        return this.<ChannelSettings>watch(
                id,
                executor,
                settings -> listener.accept(settings.sequence()),
                JoinedChannel::configurations,
                channel -> channel.map(JoinedChannel::settings));
    }

    @Internal
    protected final <T> CompletableFuture<Optional<T>> inChannel(ChannelId id, Function<JoinedChannel, T> question) {
        return runtime.ask(parts -> parts.member().channel(id).map(question));
    }

    private <V> Subscription watch(
            ChannelId id,
            Executor executor,
            Consumer<V> listener,
            Function<JoinedChannel, Listeners<V>> changes,
            Function<Optional<JoinedChannel>, Optional<V>> current) {

        Subscriptions<? extends ChannelParts> subscriptions = new Subscriptions<>(runtime);
        Mailbox<StateChange<V>> mailbox =
                subscriptions.stateMailbox(executor, change -> listener.accept(change.value()));
        ChannelValueWatch<V> watch =
                new ChannelValueWatch<>(id, changes, current, value -> mailbox.offer(StateChange.to(value)));
        return subscriptions.subscribe(mailbox, watch::attach, watch::detach);
    }
}
