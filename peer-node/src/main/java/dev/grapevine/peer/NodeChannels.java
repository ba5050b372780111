package dev.grapevine.peer;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.snapshot.InvalidSnapshotException;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.takeover.PrivateDataTakeover;
import dev.grapevine.ledger.takeover.Takeover;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.agreement.DisagreementFile;
import dev.grapevine.peer.health.ChannelFaults;
import dev.grapevine.peer.replication.ChannelSettings;
import dev.grapevine.peer.replication.JoinedChannel;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.peer.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.Leadership;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.state.CatchUpProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins, opens and leaves channels, one at a time. That waits for the disk and for the loop, so it runs on control threads. */
final class NodeChannels implements ChannelAdministration {
    private static final Logger log = LoggerFactory.getLogger(NodeChannels.class);
    /** Channels that are opened at once: most of the time goes to waiting for the disk. */
    private static final int LANES = 8;

    private final LedgerDirectory ledgers;
    private final ValidationSettings validation;
    private final ConfiguredTrust trust;
    private final PeerOptions options;
    private final AccessControl access;
    private final PeerNode node;
    private final Scheduler loop;
    private final LoopCalls calls;
    private final Executor services;
    private final Executor control;
    /** Runs joins and leaves in turn, so that a burst of them takes one thread. */
    private final Executor changes;

    private final ServedChannels open;
    /** The channel that an administrator wanted to join last, if this node failed. */
    private volatile Map<ChannelId, String> unjoined = Map.of();
    /** The channels of a Go peer in this folder that could not be taken over, until they are joined or left. */
    private final Map<ChannelId, String> notTakenOver = new ConcurrentHashMap<>();

    private final SnapshotJoining snapshots = new SnapshotJoining(this::joinWith);
    private final AtomicBoolean opening = new AtomicBoolean();
    private boolean frozen;

    /** The channels that are closed for a repair, and are neither opened, joined nor left meanwhile. */
    private final Set<ChannelId> inRepair = new HashSet<>();

    private Consumer<ServedChannel> whenOpened = channel -> {};

    NodeChannels(
            LedgerDirectory ledgers,
            ValidationSettings validation,
            ConfiguredTrust trust,
            PeerOptions options,
            AccessControl access,
            PeerNode node,
            Scheduler loop,
            LoopCalls calls,
            NodeResources resources) {
        this.ledgers = ledgers;
        this.validation = validation;
        this.trust = trust;
        this.options = options;
        this.access = access;
        this.node = node;
        this.loop = loop;
        this.calls = calls;
        this.services = resources.services();
        this.control = resources.control();
        this.changes = MoreExecutors.newSequentialExecutor(control);
        this.open = new ServedChannels(options.node().storage());
    }

    /** Sets who is told of every channel that is open from now on. */
    void whenOpened(Consumer<ServedChannel> listener) {
        whenOpened = listener;
    }

    /** Opens every channel that this node, or a Go peer before it, had joined; one that cannot be opened is reported and left out. */
    synchronized void openAll() throws IOException {
        notTakenOver.putAll(
                new Takeover(options.node().storage(), options.snapshots(), ledgers, validation).copyChains());
        Queue<ChannelId> left = new ConcurrentLinkedQueue<>(ledgers.joined());
        CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(() -> openEach(left), control))
                        .limit(LANES)
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private void openEach(Queue<ChannelId> left) {
        for (ChannelId next = left.poll(); next != null; next = left.poll()) {
            if (ledgers.marks().has(next, Mark.PAUSED)) {
                log.info("Skipping a paused channel: channel={}", next);
            } else {
                open(next);
            }
        }
    }

    /** Tries again those that could not be opened: the disk or the file handles that they lacked may be there now. */
    void openMissing() {
        if (!open.unopened().isEmpty() && !opening.getAndSet(true)) {
            changes.execute(() -> {
                try {
                    openUnopened();
                } finally {
                    opening.set(false);
                }
            });
        }
    }

    private synchronized void openUnopened() {
        if (!frozen) {
            open.unopened().keySet().stream()
                    .filter(channel -> !inRepair.contains(channel))
                    .forEach(this::open);
        }
    }

    /** Begins to replicate a channel that there is a ledger of. One that cannot be opened is remembered with the reason. */
    private Verdict<ChannelId> open(ChannelId channel) {
        Verdict<ChannelId> opened = openLedger(channel);
        if (!opened.isAccepted() && open.fail(channel, opened.rejection().toString())) {
            log.error("Cannot open a channel; retrying: channel={} reason={}", channel, opened.rejection());
        }
        return opened;
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Block configBlock) {
        return CompletableFuture.supplyAsync(() -> joinNow(configBlock), changes);
    }

    private synchronized Verdict<ChannelId> joinNow(Block configBlock) {
        Optional<Rejection> busy = snapshots.obstacle();
        return busy.<Verdict<ChannelId>>map(Verdict::rejected)
                .orElseGet(
                        () -> ChannelConfig.ofBlock(configBlock, options.node().provider())
                                .then(config -> unlessJoined(config.channel()))
                                .then(channel -> create(channel, configBlock))
                                .then(this::open));
    }

    private synchronized Verdict<ChannelId> unlessJoined(ChannelId channel) {
        if (frozen) {
            return Verdict.rejected("stopping", "the node is stopping");
        }
        if (inRepair.contains(channel)) {
            return beingRepaired(channel);
        }
        if (ledgers.marks().has(channel, Mark.PAUSED)) {
            return Verdict.rejected("paused", "ledger [" + channel + "] already exists with state [INACTIVE]");
        }
        return open.find(channel).isPresent()
                ? Verdict.rejected("joined-already", "channel " + channel + " is joined already")
                : Verdict.accepted(channel);
    }

    private Verdict<ChannelId> create(ChannelId channel, Block genesis) {
        if (genesis.getHeader().getNumber() != 0) {
            return Verdict.rejected(
                    "not-genesis",
                    "joining a channel needs its genesis block or a snapshot, but this is block "
                            + Long.toUnsignedString(genesis.getHeader().getNumber()));
        }
        return create(channel, () -> {
            if (ledgers.contains(channel)) {
                ledgers.rejoin(channel, genesis.toByteString());
            } else {
                ledgers.create(channel, genesis.toByteString());
            }
        });
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        return snapshots.begin(snapshot);
    }

    @Override
    public Optional<Path> joiningWith() {
        return snapshots.underway();
    }

    private Verdict<ChannelId> joinWith(Path folder) {
        Snapshot snapshot;
        try {
            snapshot = Snapshot.open(folder);
        } catch (IOException e) {
            return Verdict.rejected("bad-snapshot", String.valueOf(e.getMessage()));
        }
        return unlessJoined(snapshot.metadata().channel())
                .then(channel -> create(channel, () -> {
                    if (ledgers.contains(channel)) {
                        ledgers.rejoin(channel, snapshot.metadata().last());
                    } else {
                        ledgers.create(snapshot, validation);
                    }
                }))
                .then(this::openJoined);
    }

    private synchronized Verdict<ChannelId> openJoined(ChannelId channel) {
        return unlessJoined(channel).then(this::open);
    }

    /** Makes a ledger, or takes one back. */
    private interface Creation {
        void run() throws IOException;
    }

    private Verdict<ChannelId> create(ChannelId channel, Creation creation) {
        try {
            creation.run();
            notTakenOver.remove(channel);
            unjoined = Map.of();
            return Verdict.accepted(channel);
        } catch (IllegalArgumentException | InvalidSnapshotException e) {
            return Verdict.rejected("wrong-beginning", String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            String why = "the ledger of " + channel + " cannot be created: " + e.getMessage();
            unjoined = Map.of(channel, why);
            return Verdict.rejected("no-ledger", why);
        }
    }

    private Verdict<ChannelId> openLedger(ChannelId channel) {
        RocksLedger ledger;
        try {
            ledger = ledgers.open(channel, loop, validation);
        } catch (RuntimeException e) {
            return Verdict.rejected("no-ledger", String.valueOf(e.getMessage()));
        }
        try {
            return join(channel, ledger);
        } catch (RuntimeException e) {
            log.error("Cannot join a channel: channel={}", channel, e);
            ledger.close();
            return Verdict.rejected("joining-failed", e.toString());
        }
    }

    private Verdict<ChannelId> join(ChannelId channel, RocksLedger ledger) {
        Chain chain = ledger.chain();
        Verdict<ChannelSettings> settings = chain.configBlock()
                .map(block -> trust.open(channel, block))
                .orElseGet(() -> trust.open(channel, chain.firstConfiguration(), chain.first() - 1));
        if (!settings.isAccepted()) {
            ledger.close();
            return Verdict.rejected(settings.rejection());
        }
        ServedChannel served = new ServedChannel(ledger, services, trust.crypto(), access);
        DisagreementFile disagreements =
                DisagreementFile.in(options.node().storage().resolve("ledgers").resolve(channel.name()));
        calls.await(() -> {
            JoinedChannel joined =
                    node.join(settings.value(), ledger, ledger.privateData().orElseThrow(), disagreements);
            joined.lags().add(served::setLag);
            return joined;
        });
        Runnable unusedUntilClosed =
                ledger.onChange(() -> node.channel(channel).ifPresent(JoinedChannel::announceFirstBlock));
        open.add(served);
        whenOpened.accept(served);
        if (!ledgers.marks().has(channel, Mark.UNJOINED)) {
            var unused = PrivateDataTakeover.start(options.node().storage(), ledger, loop, control);
        }
        return Verdict.accepted(channel);
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return CompletableFuture.supplyAsync(() -> leaveNow(channel), changes);
    }

    private synchronized Verdict<ChannelId> leaveNow(ChannelId channel) {
        if (inRepair.contains(channel)) {
            return beingRepaired(channel);
        }
        boolean wanted = unjoined.containsKey(channel);
        if (wanted) {
            unjoined = Map.of();
        }
        wanted |= notTakenOver.remove(channel) != null;
        boolean unopened = open.unopened().containsKey(channel);
        Optional<ServedChannel> left = open.remove(channel);
        if (left.isPresent()) {
            close(left.get());
        } else if (!unopened && !wanted) {
            return Verdict.rejected(NOT_JOINED, "channel " + channel + " is not joined");
        }
        try {
            ledgers.leave(channel);
            return Verdict.accepted(channel);
        } catch (IOException e) {
            return Verdict.rejected(
                    "not-noted", "left " + channel + ", but only until the next start: " + e.getMessage());
        }
    }

    private void close(ServedChannel channel) {
        calls.await(() -> {
            node.leave(channel.id());
            trust.close(channel.id());
            node.revalidateIdentities();
            return channel;
        });
        channel.ledger().close();
    }

    private static Verdict<ChannelId> beingRepaired(ChannelId channel) {
        return Verdict.rejected("being-repaired", "the ledger of channel " + channel + " is being repaired");
    }

    /** Works on the files of a ledger. */
    interface Repair<T> {
        T run() throws IOException;
    }

    /** Closes a channel for a repair on the calling thread, and then opens it again unless it is paused. */
    <T> T whileClosed(ChannelId channel, Repair<T> repair) throws IOException {
        boolean paused = ledgers.marks().has(channel, Mark.PAUSED);
        try {
            synchronized (this) {
                inRepair.add(channel);
                Optional<ServedChannel> served = open.find(channel);
                if (!paused) {
                    open.suspend(channel, "its ledger is being repaired");
                }
                served.ifPresent(this::close);
            }
            return repair.run();
        } finally {
            synchronized (this) {
                inRepair.remove(channel);
                if (!paused && !frozen) {
                    open(channel);
                }
            }
        }
    }

    /** The addresses of the channel's live peers, or of all live peers if the channel is not open. */
    List<String> addressesOfPeers(ChannelId channel) {
        return calls.await(() -> node.channel(channel)
                .map(joined -> joined.peers().stream().map(ChannelPeer::member))
                .orElseGet(() -> node.discovery().alive().stream())
                .map(NetworkMember::preferredEndpoint)
                .toList());
    }

    @Override
    public CompletableFuture<Optional<Leadership>> leadership(ChannelId channel) {
        MspId own = options.node().identity().mspId();
        return calls.ask(
                () -> node.channel(channel).map(joined -> new Leadership(own, joined.leader(), joined.isLeader())));
    }

    @Override
    public CompletableFuture<Optional<CatchUpProgress>> catchUp(ChannelId channel) {
        return calls.ask(() -> node.channel(channel).flatMap(JoinedChannel::catchUp));
    }

    @Override
    public CompletableFuture<Optional<ChannelAgreement>> agreement(ChannelId channel) {
        return calls.ask(
                () -> node.channel(channel).map(joined -> joined.agreement().report()));
    }

    @Override
    public CompletableFuture<Optional<MissingPrivateData>> missingPrivateData(
            ChannelId channel, boolean reconcile, int limit) {
        return calls.ask(() -> node.privateData(channel).map(exchange -> {
                    CompletableFuture<MissingPrivateData> listed = new CompletableFuture<>();
                    if (reconcile) {
                        exchange.reconcile();
                    }
                    exchange.list(limit, (missing, failure) -> {
                        if (missing == null) {
                            listed.completeExceptionally(failure);
                        } else {
                            listed.complete(missing);
                        }
                    });
                    return listed;
                }))
                .thenCompose(listed -> listed.map(missing -> missing.thenApply(Optional::of))
                        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty())));
    }

    /** The reasons why channels do not run as they should. Takes some signature checks. */
    ChannelFaults faults() {
        Map<ChannelId, String> excluded = new TreeMap<>();
        open.names()
                .forEach(channel -> trust.exclusion(
                                channel, options.node().identity().serialized())
                        .ifPresent(why -> excluded.put(channel, why.toString())));
        Map<ChannelId, String> failed = new TreeMap<>(notTakenOver);
        failed.putAll(unjoined);
        Map<ChannelId, String> unwritable = new TreeMap<>();
        open.all()
                .forEach(
                        channel -> channel.ledger().writeFailure().ifPresent(why -> unwritable.put(channel.id(), why)));
        return new ChannelFaults(failed, open.unopened(), excluded, unwritable);
    }

    /** Those that are open, for whoever asks for something in them. */
    ServedChannels open() {
        return open;
    }

    /** Joins no more channels. */
    void freeze() {
        synchronized (this) {
            frozen = true;
        }
        snapshots.stop();
    }

    /** Closes all ledgers, after the node has stopped. */
    synchronized void close() {
        for (ServedChannel channel : open.all()) {
            open.remove(channel.id());
            channel.ledger().close();
        }
    }
}
