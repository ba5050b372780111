package dev.grapevine.peer;

import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.gossipservice.ChannelMember;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.health.WarmUpHold;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.peer.setup.BackupSetup;
import dev.grapevine.peer.setup.PeerSetup;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.replication.page.NetworkPage;
import dev.grapevine.replication.page.NetworkView;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.admin.PeerAdmin;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * A Hyperledger Fabric peer that runs inside an application. It discovers other peers, fetches and validates the blocks
 * of its channels, and stores them with the world state.
 *
 * <pre>{@code
 * PeerOptions options = PeerOptions.embedded(msp, new MspId("Org1MSP"), "peer3.org1.example.com:7051", storage)
 *         .withTls(tls);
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
 *   <li>Call {@link #join(Block)} once for each channel. The peer reopens its {@link #channels} after a restart.
 *   <li>{@link #ledger} reads keys and their history, and streams blocks, transactions and events from any position.
 *   <li>{@link #admin} backs up, prunes, verifies and repairs the ledgers, and takes snapshots.
 *   <li>{@link #status} and {@link #findings} report the peer's condition. {@code NodeOperations} serves it over HTTP.
 *   <li>{@link #peers(ChannelId)} lists the other peers, and {@link #data} replicates data to them without a ledger.
 * </ul>
 *
 * <p>The rules of {@link GossipMember} for threads, futures and listeners apply here too.
 * The peer's files belong to the user of the process, and the peer changes neither that user nor a file's owner.
 */
@PublicApi
public final class GossipPeer extends ChannelMember {
    private final NodeRuntime<PeerParts> runtime;

    private GossipPeer(NodeRuntime<PeerParts> runtime) {
        super(runtime);
        this.runtime = runtime;
    }

    /**
     * Creates a peer, which does nothing until {@link #start} is called.
     *
     * @param resources the threads that the peers of this process share; the caller closes them
     * @param meters receives the metrics; {@link Meters#NONE} discards them
     * @throws IllegalArgumentException if the options neither enable nor disable TLS
     */
    public static GossipPeer create(PeerOptions options, NodeResources resources, Meters meters) {
        return create(options, resources, meters, UnaryOperator.identity());
    }

    /** Creates a peer whose clients reach its chaincodes through a decorator, which is applied once during the start. */
    @Internal
    public static GossipPeer create(
            PeerOptions options,
            NodeResources resources,
            Meters meters,
            UnaryOperator<ApplicationChaincodes> decorator) {
        return create(options, resources, meters, decorator, PeerSetup.Remaining.ALL);
    }

    /** Creates a peer that continues the setup of the one that it replaces. */
    @Internal
    public static GossipPeer create(
            PeerOptions options,
            NodeResources resources,
            Meters meters,
            UnaryOperator<ApplicationChaincodes> decorator,
            PeerSetup.Remaining setup) {
        options.requireTlsChoice();
        NodeRuntime<PeerParts> node = Replication.runtime(
                options.nodeOptions(),
                options.settings(),
                resources,
                meters,
                (runtime, replication) ->
                        new PeerParts(options, resources, meters, runtime, replication, decorator, setup));
        node.prepareWith(new BackupSetup(options.loaded()));
        return new GossipPeer(node);
    }

    /** Sets the action with which an administrator drops the remembered revocations. It returns whether the peer restarts. */
    @Internal
    public void onDropRevocations(Supplier<Verdict<Boolean>> action) {
        parts().dropRevocations = action;
    }

    /** Joins a channel with its genesis block. The result is the channel's ID or the reason for a refusal. */
    public CompletableFuture<Verdict<ChannelId>> join(Block genesis) {
        return runtime.onServices(this::parts)
                .thenCompose(parts -> parts.channels().join(genesis));
    }

    /**
     * Joins a channel from a snapshot of a Grapevine or Go peer. The ledger then begins after the snapshot's last
     * block. A snapshot is not signed, so compare its {@code snapshot_hash} with that of another organisation.
     *
     * @param snapshot the snapshot's directory, which may be deleted afterwards
     * @return completes when the channel is open or refused, which takes minutes for a large snapshot
     */
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        return parts().channels().join(snapshot);
    }

    /** Leaves a channel; its ledger stays on disk. */
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return runtime.onServices(this::parts)
                .thenCompose(parts -> parts.admin().leave(channel));
    }

    @Internal
    public PeerSetup.Remaining remainingSetup() {
        return parts().setup().remaining();
    }

    /** Returns whether this peer is the only ready one among several of its organisation. */
    @Internal
    public CompletableFuture<Boolean> isLastReady() {
        return runtime.ask(parts -> parts.readiness().isLastReady());
    }

    /** Returns the means to keep this peer unready during a warm-up of its process. */
    @Internal
    public WarmUpHold warmUpHold() {
        return parts().readiness().warmUp();
    }

    /** Returns the present configuration of each open channel. */
    @Internal
    public List<ChannelConfig> configurations() {
        return parts().channels().open().all().stream()
                .map(ServedChannel::config)
                .toList();
    }

    /** Returns this peer's height and role in a channel, or nothing if the channel is not joined. */
    public CompletableFuture<Optional<ChannelStatus>> status(ChannelId id) {
        return inChannel(id, ChannelStatus::of);
    }

    /**
     * Reads a stored block. The result is empty if the channel is not joined, or if the block is not committed yet. The future fails if
     * the block was pruned without an archive, precedes the snapshot from which the peer joined, or has no validation codes that it can serve.
     */
    public CompletableFuture<Optional<Block>> block(ChannelId channel, long number) {
        return runtime.onServices(() -> runtime.parts().channels().open().find(channel))
                .thenCompose(found -> found.isPresent()
                        ? found.get().block(number)
                        : CompletableFuture.completedFuture(Optional.empty()));
    }

    /**
     * Returns a channel's ledger, for reading and following its keys, transactions and events.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public ChannelLedger ledger(ChannelId channel) {
        return runtime.parts()
                .channels()
                .open()
                .find(channel)
                .map(served -> new ChannelLedger(served.readable(), new MailboxDelivery(new Subscriptions<>(runtime))))
                .orElseThrow(() -> new IllegalStateException(
                        "channel " + channel + " is not joined: join it before its ledger is read"));
    }

    /**
     * Returns the administration of this peer's ledgers. It checks no permissions.
     *
     * @throws IllegalStateException if the peer is not running
     */
    public PeerAdmin admin() {
        return parts().admin();
    }

    /**
     * Sends a gossip message to peers of a channel and collects their acknowledgements.
     *
     * @return for each chosen peer, an empty string if it has acknowledged, or else the error. The future fails if
     *     fewer than {@link SendCriteria#minimumAcknowledgements} peers are eligible
     */
    public CompletableFuture<Map<RemotePeer, String>> send(GossipMessage message, SendCriteria criteria) {
        return runtime.sends()
                .add(
                        inChannel(criteria.channel(), JoinedChannel::peers).thenApply(criteria::choose),
                        chosen -> runtime.begin(
                                (parts, acknowledged) -> criteria.send(parts.member(), message, chosen, acknowledged)));
    }

    /** Announces the chaincodes that this peer can run in a channel. It does nothing if the channel is not joined. */
    public CompletableFuture<Void> updateChaincodes(ChannelId channel, List<Chaincode> chaincodes) {
        List<Chaincode> installed = List.copyOf(chaincodes);
        return inChannel(channel, joined -> {
                    joined.updateChaincodes(installed);
                    return true;
                })
                .thenApply(done -> null);
    }

    /**
     * Calls the listener with each block that is committed from now on, in order, until the channel is left. Use {@link
     * #ledger} to begin at an earlier block. The blocks are read from the stored chain at the listener's pace, and have this
     * peer's validation codes.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public Subscription onCommit(ChannelId id, Executor executor, Consumer<Block> listener) {
        return CommitFeed.start(ledger(id), new Subscriptions<>(runtime), executor, listener);
    }

    /**
     * Adds this peer's view of the network to an operations endpoint, as a web page at {@code /} and as JSON at {@code
     * /network}. The view shows heights, hashes, IDs and validation codes, but no transaction contents.
     */
    public void addPagesTo(Pages pages) {
        NetworkPage.addTo(
                pages,
                () -> runtime.ask(parts -> NetworkView.of(parts.member())),
                channel -> parts().channels().open().find(channel).map(ServedChannel::readable),
                this::findings);
    }

    /** @throws IllegalStateException if the peer does not run */
    PeerParts parts() {
        return runtime.parts();
    }

    /**
     * Takes this peer out of service, so that its clients do not notice the {@link #close} that must follow. The peer
     * fails {@link #readiness}, hands over its leadership, closes its port and finishes its calls. The keys
     * {@code peer.shutdown.delay} and {@code peer.shutdown.timeout} bound the time. The future never fails.
     */
    public CompletableFuture<Void> drain() {
        try {
            return runtime.parts().drain();
        } catch (IllegalStateException notRunning) {
            return CompletableFuture.completedFuture(null);
        }
    }
}
