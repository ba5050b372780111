package dev.grapevine.peer;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.peer.page.NetworkPage;
import dev.grapevine.peer.page.NetworkView;
import dev.grapevine.peer.replication.ChannelSettings;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.Listeners;
import dev.grapevine.peer.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ServedChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * A peer of a Hyperledger Fabric network, for a program to embed. It finds the other peers, fetches the blocks of its channels, verifies and
 * validates them, and keeps them with the world state.
 *
 * <pre>{@code
 * PeerOptions options = PeerOptions.embedded(msp, new MspId("Org1MSP"), "peer3.org1.example.com:7051", storage).withTls(tls);
 * try (NodeResources resources = NodeResources.create();
 *         GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
 *     peer.start().join();
 *     ChannelId channel = peer.join(genesisBlock).join().value();
 *     peer.onCommit(channel, executor, block -> print(block.getHeader().getNumber()));
 *     serve();
 * }
 * }</pre>
 *
 * <ul>
 *   <li>Channels: {@link #join(Block)} once. The peer remembers its {@link #channels} over restarts, until it is to {@link #leave} one.
 *   <li>What is in a channel: {@link #ledger} has the values of keys, their history, and streams of blocks, transactions and events from any place
 *       on. {@link #onCommit} tells of new blocks only.
 *   <li>How it goes: {@link #status} of a channel, {@link #onLeadership}, {@link #health}. {@code NodeOperations} serves that over HTTP, with the
 *       page of {@link #addPagesTo}.
 *   <li>The others: {@link #peers(ChannelId)} of a channel; {@link #onMembership}, and {@link #data} that peers share without a ledger.
 * </ul>
 *
 * <p>What {@link GossipMember} says of threads, futures and listeners holds here.
 */
public final class GossipPeer extends GossipMember {
    private final NodeRuntime<PeerParts> runtime;

    private GossipPeer(NodeRuntime<PeerParts> runtime) {
        super(runtime);
        this.runtime = runtime;
    }

    /**
     * A peer that does nothing before {@link #start}.
     *
     * @param resources shared with the other peers of this process; closed by whoever made them
     * @param meters where it reports its numbers; {@link Meters#NONE} for nowhere
     */
    public static GossipPeer create(PeerOptions options, NodeResources resources, Meters meters) {
        ConfiguredTrust trust =
                new ConfiguredTrust(options.node().msp(), options.node().provider());
        return new GossipPeer(new NodeRuntime<>(
                options.node(),
                options.settings().member(),
                trust.crypto(),
                resources,
                meters,
                (runtime, transport) -> new PeerParts(options, trust, resources, meters, runtime, transport)));
    }

    /** Joins a channel by its genesis block. */
    public CompletableFuture<Verdict<ChannelId>> join(Block genesis) {
        return runtime.onServices(this::parts)
                .thenCompose(parts -> parts.channels().join(genesis));
    }

    /**
     * Joins a channel with a snapshot that this or another peer, a Go peer for example, has taken of its ledger. Blocks up to the
     * snapshot's are not here afterwards. Who has made the files is not asked: compare their {@code snapshot_hash} with what another
     * organisation says.
     *
     * @param snapshot the folder with its files, which are no longer needed afterwards
     * @return done when the channel is open or refused; with a large snapshot that takes minutes
     */
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        return parts().channels().join(snapshot);
    }

    /** Leaves a channel; its ledger stays on disk. */
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return runtime.onServices(this::parts)
                .thenCompose(parts -> parts.channels().leave(channel));
    }

    /** The joined channels, by name. */
    public List<ChannelId> channels() {
        return parts().channels().open().names();
    }

    /** The other peers that are alive and in a channel; none if it is not joined. */
    public CompletableFuture<List<ChannelPeer>> peers(ChannelId channel) {
        return inChannel(channel, JoinedChannel::peers).thenApply(peers -> peers.orElse(List.of()));
    }

    /** This peer's place in a channel; empty if it is not joined. */
    public CompletableFuture<Optional<ChannelStatus>> status(ChannelId id) {
        return inChannel(id, ChannelStatus::of);
    }

    /**
     * A stored block; empty if there is none of that number, because the channel was joined with a snapshot of later ones for example,
     * or the channel is not joined.
     */
    public CompletableFuture<Optional<Block>> block(ChannelId channel, long number) {
        return runtime.onServices(
                () -> runtime.parts().channels().open().find(channel).flatMap(found -> found.block(number)));
    }

    /**
     * The ledger of a channel: its keys, transactions and events, as they are and as they come.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public ChannelLedger ledger(ChannelId channel) {
        return runtime.parts()
                .channels()
                .open()
                .find(channel)
                .map(ServedChannel::readable)
                .orElseThrow(() -> new IllegalStateException(
                        "channel " + channel + " is not joined: join it before its ledger is read"));
    }

    /**
     * Takes a block that came another way. It is verified as if a peer had sent it, stored when its turn comes, and spread.
     *
     * @param block a serialised common.Block
     */
    public CompletableFuture<Verdict<Long>> addBlock(ChannelId id, long number, ByteString block) {
        return runtime.begin((parts, verdict) -> parts.member()
                .channel(id)
                .ifPresentOrElse(
                        channel -> channel.blocks().addFromProgram(number, block, verdict::complete),
                        () -> verdict.complete(Verdict.rejected("unknown-channel", id + " is not joined"))));
    }

    /**
     * Sends to peers of a channel and waits for their acknowledgements.
     *
     * @return for each chosen peer an empty text if it acknowledged, else what went wrong; fails if fewer peers than {@link
     *     SendCriteria#minimumAcknowledgements} fit
     */
    public CompletableFuture<Map<RemotePeer, String>> send(GossipMessage message, SendCriteria criteria) {
        return runtime.begin((parts, acknowledged) -> criteria.send(parts.member(), message, acknowledged));
    }

    /** Says which committed chaincodes are installed here; nothing happens if the channel is not joined. */
    public CompletableFuture<Void> updateChaincodes(ChannelId channel, List<Chaincode> chaincodes) {
        List<Chaincode> installed = List.copyOf(chaincodes);
        return inChannel(channel, joined -> {
                    joined.updateChaincodes(installed);
                    return true;
                })
                .thenApply(done -> null);
    }

    /** The peers of a channel that a condition selects. */
    public CompletableFuture<List<ChannelPeer>> peers(ChannelId channel, Predicate<ChannelPeer> condition) {
        return peers(channel)
                .thenApply(peers -> peers.stream().filter(condition).toList());
    }

    /**
     * Tells when this peer begins (true) or ends (false) to lead its organisation in a channel, until the channel is left.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public Subscription onLeadership(ChannelId id, Executor executor, Consumer<Boolean> listener) {
        return events(id, executor, listener, JoinedChannel::leadership);
    }

    /**
     * Tells of every block of a channel that becomes durable here from now on, in order, until the channel is left. {@link
     * #block} has those before.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public Subscription onCommit(ChannelId id, Executor executor, Consumer<Block> listener) {
        return this.<VerifiedBlock>events(
                id, executor, block -> listener.accept(block.block()), JoinedChannel::commits);
    }

    /**
     * Tells the sequence of every configuration of a channel that takes effect, until the channel is left.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public Subscription onConfiguration(ChannelId id, Executor executor, Consumer<Long> listener) {
        return this.<ChannelSettings>events(
                id, executor, settings -> listener.accept(settings.sequence()), JoinedChannel::configurations);
    }

    /**
     * Adds a page to an operations endpoint that shows the network as this peer sees it: {@code /} in a browser, {@code /network} as JSON.
     * It tells numbers, hashes, ids and codes, never the content of a transaction.
     */
    public void addPagesTo(Pages pages) {
        NetworkPage.addTo(
                pages,
                () -> runtime.ask(parts -> NetworkView.of(parts.member())),
                channel -> parts().channels().open().find(channel).map(ServedChannel::readable),
                () -> health().thenCombine(
                                runtime.onServices(() -> parts().chaincodeFaults()),
                                (own, chaincodes) -> Stream.concat(own.stream(), chaincodes.stream())
                                        .toList()));
    }

    /**
     * What an operator should see to, by component.
     *
     * @deprecated use {@link #health}, which also says what to do
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    public CompletableFuture<Map<String, String>> failures() {
        return health().thenApply(checks -> checks.stream()
                .collect(Collectors.toMap(
                        FailedCheck::component, FailedCheck::reason, (one, other) -> one + "; " + other)));
    }

    /** @throws IllegalStateException if the peer does not run */
    PeerParts parts() {
        return runtime.parts();
    }

    private <T> CompletableFuture<Optional<T>> inChannel(ChannelId id, Function<JoinedChannel, T> question) {
        return runtime.ask(parts -> parts.member().channel(id).map(question));
    }

    private <T> Subscription events(
            ChannelId id, Executor executor, Consumer<T> listener, Function<JoinedChannel, Listeners<T>> events) {
        if (!channels().contains(id)) {
            throw new IllegalStateException("channel " + id + " is not joined: join it before listening to it");
        }
        return new Subscriptions<>(runtime)
                .events(
                        executor,
                        listener,
                        (parts, off) -> parts.member().channel(id).map(events).ifPresent(all -> all.add(off)),
                        (parts, off) -> parts.member().channel(id).map(events).ifPresent(all -> all.remove(off)));
    }
}
