package dev.grapevine.peer;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.ChannelLifecycle;
import dev.grapevine.ledger.lifecycle.ChannelLifecycles;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.snapshot.InvalidSnapshotException;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.migration.takeover.Takeover;
import dev.grapevine.peer.config.UnnamedRelease;
import dev.grapevine.peer.maintenance.RunningChannels;
import dev.grapevine.peer.maintenance.StoredForks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins, opens and leaves channels, one at a time. That waits for the disk and for the loop, so it runs on control threads. */
final class NodeChannels implements ChannelAdministration, RunningChannels {
    private static final Logger log = LoggerFactory.getLogger(NodeChannels.class);
    /** Channels that are opened at once: most of the time goes to waiting for the disk. */
    private static final int LANES = 8;

    private static final Rejection STOPPING = new Rejection("stopping", "the node is stopping");

    private final LedgerDirectory ledgers;
    private final ChannelWiring wiring;
    private final PeerOptions options;
    private final Executor control;
    /** Runs joins and leaves in turn, so that a burst of them takes one thread. */
    private final Executor changes;

    private final ServedChannels open;
    private final ChannelLifecycles lifecycles;
    private final SnapshotJoining snapshots = new SnapshotJoining(this::joinWith);
    private final AtomicBoolean opening = new AtomicBoolean();
    private boolean frozen;

    private Consumer<ServedChannel> whenOpened = channel -> {};

    NodeChannels(ChannelWiring wiring, PeerOptions options, Executor control) {
        this.ledgers = wiring.ledgers();
        this.wiring = wiring;
        this.options = options;
        this.control = control;
        this.changes = MoreExecutors.newSequentialExecutor(control);
        this.lifecycles = ledgers.lifecycles();
        this.open = new ServedChannels(options.nodeOptions().storage(), lifecycles);
    }

    /** Sets who is told of every channel that is open from now on. */
    void whenOpened(Consumer<ServedChannel> listener) {
        whenOpened = listener;
    }

    Takeover takeover() {
        return new Takeover(
                options.nodeOptions().storage(), options.loaded().snapshots(), ledgers, wiring.validation());
    }

    /** Opens every channel that this node, or a Go peer before it, had joined; one that cannot be opened is reported and left out. */
    synchronized void openAll() throws IOException {
        UnnamedRelease.in(options.settings())
                .ifPresent(
                        request -> log.warn("{} is not set: {}. {}", request.key(), request.what(), request.remedy()));
        takeover()
                .copyChains()
                .forEach((channel, why) -> lifecycles.of(channel).conditions().raise(Condition.JOIN_FAILED, why));
        Queue<ChannelId> left = new ConcurrentLinkedQueue<>(ledgers.joined());
        RocksTables.whileOpening(left.size(), () -> openInLanes(left));
    }

    private void openInLanes(Queue<ChannelId> left) {
        CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(() -> openEach(left), control))
                        .limit(LANES)
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    private void openEach(Queue<ChannelId> left) {
        for (ChannelId next = left.poll(); next != null; next = left.poll()) {
            if (lifecycles.of(next).phase() == Phase.PAUSED) {
                log.info("Skipping a paused channel: channel={}", next);
                StoredForks.report(
                        ledgers, next, options.nodeOptions().identity().mspId());
            } else {
                open(next);
            }
        }
    }

    /** Tries again those that could not be opened: the disk or the file handles that they lacked may be there now. */
    void openMissing() {
        if (!lifecycles.with(Condition.CLOSED).isEmpty() && !opening.getAndSet(true)) {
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
            lifecycles.with(Condition.CLOSED).stream()
                    .map(ActiveCondition::channel)
                    .filter(channel -> lifecycles.of(channel).phase() == Phase.UNOPENED)
                    .forEach(this::open);
        }
    }

    /** Begins to replicate a channel that there is a ledger of. One that cannot be opened is remembered with the reason. */
    private Verdict<ChannelId> open(ChannelId channel) {
        Verdict<ChannelId> opened = wiring.open(channel, open, served -> {
            open.add(served);
            whenOpened.accept(served);
        });
        if (!opened.isAccepted()
                && lifecycles
                        .of(channel)
                        .conditions()
                        .raise(Condition.CLOSED, opened.rejection().toString())) {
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
                .orElseGet(() -> configuration(configBlock)
                        .then(ChannelConfig::usable)
                        .then(config -> create(config.channel(), configBlock)));
    }

    /** Without a named release, the channel's first disputed transaction asks for one. */
    private Verdict<ChannelConfig> configuration(Block genesis) {
        return ChannelConfig.ofBlock(genesis, options.nodeOptions().provider())
                .then(config -> config.under(
                        wiring.validation().releases().named(config.channel()).orElse(config.rules())));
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
            return Verdict.rejected("bad-snapshot", Printable.reason(e));
        }
        ChannelId channel = snapshot.metadata().channel();
        return create(channel, () -> {
            if (ledgers.contains(channel)) {
                ledgers.rejoin(channel, snapshot.metadata().last());
            } else {
                ledgers.create(snapshot, wiring.validation());
            }
        });
    }

    /** Makes a ledger, or takes one back. */
    private interface Creation {
        void run() throws IOException;
    }

    /** The creation may take minutes and needs no lock, because its phase keeps other changes away from the channel. */
    private Verdict<ChannelId> create(ChannelId channel, Creation creation) {
        ChannelLifecycle lifecycle = lifecycles.of(channel);
        Optional<Rejection> refusal = beginCreation(lifecycle);
        if (refusal.isPresent()) {
            return Verdict.rejected(refusal.get());
        }
        try {
            return attempt(lifecycle, creation).then(this::openCreated);
        } finally {
            lifecycle.end(Phase.CREATING);
        }
    }

    private synchronized Optional<Rejection> beginCreation(ChannelLifecycle lifecycle) {
        return frozen ? Optional.of(STOPPING) : lifecycle.tryEnter(Phase.CREATING);
    }

    private static Verdict<ChannelId> attempt(ChannelLifecycle lifecycle, Creation creation) {
        try {
            creation.run();
            lifecycle.conditions().clear(Condition.JOIN_FAILED);
            return Verdict.accepted(lifecycle.channel());
        } catch (IllegalArgumentException | InvalidSnapshotException e) {
            return Verdict.rejected("wrong-beginning", String.valueOf(e.getMessage()));
        } catch (IOException | RuntimeException e) {
            String why = "the ledger of " + lifecycle.channel() + " cannot be created: " + Printable.reason(e);
            lifecycle.conditions().raise(Condition.JOIN_FAILED, why);
            return Verdict.rejected("no-ledger", why);
        }
    }

    private synchronized Verdict<ChannelId> openCreated(ChannelId channel) {
        return frozen ? Verdict.rejected(STOPPING) : open(channel);
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return CompletableFuture.supplyAsync(() -> leaveNow(channel), changes);
    }

    private synchronized Verdict<ChannelId> leaveNow(ChannelId channel) {
        Optional<ChannelLifecycle> joined = lifecycles.find(channel).filter(ChannelLifecycle::isExpectedToServe);
        if (joined.isEmpty()) {
            return Verdict.rejected(NOT_JOINED, "channel " + channel + " is not joined");
        }
        Optional<Rejection> refusal = joined.get().tryEnter(Phase.LEFT);
        if (refusal.isPresent()) {
            return Verdict.rejected(refusal.get());
        }
        open.remove(channel).ifPresent(wiring::close);
        joined.get().removeMetrics();
        try {
            ledgers.leave(channel);
            return Verdict.accepted(channel);
        } catch (IOException e) {
            return Verdict.rejected(
                    "not-noted", "left " + channel + ", but only until the next start: " + Printable.reason(e));
        }
    }

    @Override
    public <T> T whileClosed(ChannelId channel, Repair<T> repair) throws IOException {
        ChannelLifecycle lifecycle = lifecycles.of(channel);
        synchronized (this) {
            lifecycle.enter(Phase.REPAIRING);
        }
        try {
            synchronized (this) {
                open.remove(channel).ifPresent(wiring::close);
            }
            return repair.run();
        } finally {
            synchronized (this) {
                lifecycle.end(Phase.REPAIRING);
                if (lifecycle.phase() == Phase.UNOPENED && !frozen) {
                    open(channel);
                }
            }
        }
    }

    /** Those that are open, for whoever asks for something in them. */
    @Override
    public ServedChannels open() {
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
            lifecycles.of(channel.id()).end(Phase.OPEN);
            open.remove(channel.id());
            channel.ledger().close();
        }
    }
}
