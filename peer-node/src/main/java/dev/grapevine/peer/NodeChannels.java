package dev.grapevine.peer;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.ledger.snapshot.InvalidSnapshotException;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.takeover.Takeover;
import dev.grapevine.peer.health.ChannelFaults;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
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
    private final ChannelWiring wiring;
    private final PeerOptions options;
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

    NodeChannels(ChannelWiring wiring, PeerOptions options, Executor control) {
        this.ledgers = wiring.ledgers();
        this.wiring = wiring;
        this.options = options;
        this.control = control;
        this.changes = MoreExecutors.newSequentialExecutor(control);
        this.open = new ServedChannels(options.nodeOptions().storage());
    }

    /** Sets who is told of every channel that is open from now on. */
    void whenOpened(Consumer<ServedChannel> listener) {
        whenOpened = listener;
    }

    /** Opens every channel that this node, or a Go peer before it, had joined; one that cannot be opened is reported and left out. */
    synchronized void openAll() throws IOException {
        notTakenOver.putAll(
                new Takeover(options.nodeOptions().storage(), options.snapshots(), ledgers, wiring.validation())
                        .copyChains());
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
        Verdict<ChannelId> opened = wiring.open(channel, served -> {
            open.add(served);
            whenOpened.accept(served);
        });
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
                .orElseGet(() -> ChannelConfig.ofBlock(
                                configBlock, options.nodeOptions().provider())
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
                        ledgers.create(snapshot, wiring.validation());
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
            wiring.close(left.get());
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
        reserveForRepair(channel);
        try {
            synchronized (this) {
                Optional<ServedChannel> served = open.find(channel);
                if (!paused) {
                    open.suspend(channel, "its ledger is being repaired");
                }
                served.ifPresent(wiring::close);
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

    private synchronized void reserveForRepair(ChannelId channel) throws IOException {
        if (!ledgers.joined().contains(channel)) {
            throw new IOException("this peer has left channel " + channel + " since the repair began");
        }
        inRepair.add(channel);
    }

    /** The reasons why channels do not run as they should. Takes some signature checks. */
    ChannelFaults faults() {
        Map<ChannelId, String> excluded = new TreeMap<>();
        open.names()
                .forEach(channel -> wiring.trust()
                        .exclusion(channel, options.nodeOptions().identity().serialized())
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
