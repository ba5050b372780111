package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKCHAIN_HEIGHT;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_VALIDATED_HEIGHT;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.time.Pool;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.audit.LedgerAudit;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.blockstore.DisputedBlocks;
import dev.grapevine.ledger.blockstore.TrustedBlocks;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.explain.InvalidTransactionLog;
import dev.grapevine.ledger.export.SnapshotExport;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.prune.Pruner;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.rocks.LedgerFaults;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.statedb.HistoryUpkeep;
import dev.grapevine.ledger.statedb.PrivateValues;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.state.Ledger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One channel's chain in RocksDB. As a {@link Ledger} it belongs to the loop; {@link #chain} is for readers on other threads.
 *
 * <p>After an error of the disk every write fails until the disk works again, which is tried once a second. A block that does not follow
 * ends the chain until the ledger is opened anew.
 */
public final class RocksLedger implements Ledger, AutoCloseable {
    /** A read waits this long for the validation of its block, which after a join or a start is often imminent. */
    private static final int VALIDATION_WAIT_SECONDS = 5;

    private final ChannelId channel;
    private final Scheduler loop;
    private final Executor readers;
    private final BlockStore store;
    private final Chain chain;
    private final ServedBlocks blocks;
    private final ValidationSettings settings;
    private final Validation validation;
    private final DisputedBlocks disputed;
    private final SnapshotRequests snapshots;
    private final @Nullable ChannelPrivateData privateData;
    private final Pruner pruner;
    private final Committer committer;
    private final InvalidTransactionLog invalid;
    private final Meters.Gauge heightGauge;
    private final Meters.Gauge validatedHeight;
    private final List<Consumer<ValidatedBlock>> validationListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> changeListeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile ChainInfo tip;
    private volatile Optional<TrustedBlocks> trusted;

    private RocksLedger(
            ChannelId channel,
            BlockStore store,
            ValidationSettings settings,
            SnapshotExport export,
            Optional<ArchiveAccess> archive,
            Runnable sync,
            Scheduler loop,
            Executor readers,
            Meters meters)
            throws IOException {
        this.channel = channel;
        this.store = store;
        this.loop = loop;
        this.readers = readers;
        this.chain = new Chain(store);
        this.tip = chain.info();
        this.trusted = chain.trusted();
        this.heightGauge = LEDGER_BLOCKCHAIN_HEIGHT.in(meters, channel.name());
        this.validatedHeight = LEDGER_VALIDATED_HEIGHT.in(meters, channel.name());
        this.invalid = new InvalidTransactionLog(channel, chain, readers, System::nanoTime);
        this.blocks = new ServedBlocks(channel, store, chain, archive, meters, this::changed, this::admit);
        this.settings = settings;
        this.disputed = new DisputedBlocks(channel, store);
        RuleHistory history = RuleHistory.resume(store, settings.releases().named(channel));
        this.validation =
                new Validation(channel, store, blocks, settings, history, meters, loop::wallTime, this::validated);
        // The chain's height is read first, since a block may be committed between the two reads.
        conditions().derive(Condition.VALIDATING, () -> validation.progress(chain.height()));
        this.privateData = validation.privateData(chain::height, loop, readers);
        this.snapshots = validation.snapshots(export, store.requestedSnapshots());
        this.pruner = validation.pruner(chain, blocks, this::changed);
        this.committer = new Committer(channel.name(), store, chain, validation, sync, loop, meters, this::report);
        conditions().derive(Condition.UNWRITABLE, () -> committer.failure().map(Printable::reason));
        new HistoryUpkeep(channel, validation.current().store(), Pool.LEDGER_INDEXES.ofChannel(channel.name())).start();
        heightGauge.set((double) tip.height());
        validatedHeight.set((double) validatedHeight());
    }

    /**
     * Opens a chain and closes its store if that fails.
     *
     * @param export where snapshots go
     * @param sync makes written data durable: {@link BlockStore#sync}, except in tests of a missing sync
     */
    static RocksLedger open(
            ChannelId channel,
            BlockStore store,
            ValidationSettings settings,
            SnapshotExport export,
            Optional<ArchiveAccess> archive,
            Runnable sync,
            Scheduler loop,
            Executor readers,
            Meters meters) {
        RocksLedger ledger;
        try {
            ledger = new RocksLedger(channel, store, settings, export, archive, sync, loop, readers, meters);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        } catch (IOException e) {
            store.close();
            throw LedgerFaults.of(channel, store.directory(), e);
        }
        ledger.committer.start();
        ledger.indexes().resume();
        return ledger;
    }

    public ChannelId channel() {
        return channel;
    }

    /** The durable chain, for readers that may block. */
    public Chain chain() {
        return chain;
    }

    /** Returns the blocks that clients get, which include the archived ones. */
    public ServedBlocks blocks() {
        return blocks;
    }

    @Override
    public boolean isArchived(long number) {
        return blocks.isArchived(number);
    }

    @Override
    public long height() {
        return tip.height();
    }

    @Override
    public long first() {
        return blocks.offeredFirst();
    }

    @Override
    public ByteString lastHash() {
        return tip.currentHash();
    }

    @Override
    public boolean hasComparableCommitHashes() {
        return validation.hasComparableHashes(height());
    }

    @Override
    public NavigableSet<Long> disputedBlocks() {
        return disputed.numbers();
    }

    @Override
    public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
        append(block, null, done);
    }

    @Override
    public void append(VerifiedBlock block, @Nullable Arrival arrival, Consumer<@Nullable Throwable> done) {
        if (closed.get()) {
            loop.execute(() -> done.accept(new IllegalStateException(obstacle().orElseThrow())));
        } else if (!committer.offer(new Append(block, arrival, validation.examine(block.block()), done))) {
            loop.execute(() -> done.accept(new IllegalStateException("more than " + Committer.MAX_QUEUED
                    + " blocks of channel " + channel + " are waiting for the disk")));
        }
    }

    private void report(Append append, @Nullable Throwable failure) {
        loop.execute(() -> {
            if (failure == null) {
                grow(append.tip());
            }
            append.done().accept(failure);
        });
    }

    private void grow(ChainInfo durable) {
        tip = durable;
        heightGauge.set((double) durable.height());
        changeListeners.forEach(Runnable::run);
    }

    private void validated(List<ValidatedBlock> decided) {
        decided.forEach(invalid::add);
        decided.forEach(disputed::remember);
        // A rebuild begins at block 0, and counts anew.
        if (decided.stream().anyMatch(block -> block.trusted() || block.number() == 0)) {
            trusted = chain.trusted();
        }
        loop.execute(() -> {
            for (ValidatedBlock block : decided) {
                validationListeners.forEach(listener -> listener.accept(block));
            }
            validatedHeight.set((double) validatedHeight());
            changeListeners.forEach(Runnable::run);
        });
    }

    /**
     * How many blocks are served as they will stay: with their codes and commit hash, or without where they will never have any. Behind
     * the chain's height while blocks of an earlier version are validated.
     */
    public long settledHeight() {
        return Math.min(chain.height(), validation.settledHeight());
    }

    /**
     * Whether clients may have a block and its validation codes now. Otherwise the block has yet to be committed or validated, and a
     * stream waits for {@link #onChange}.
     *
     * @param number unsigned
     * @throws NoStateException if waiting will not help, because the ledger has forked or its validation has stopped before the block
     */
    public boolean serves(long number) {
        conditions().require(Operation.BLOCKS);
        boolean isStored = Long.compareUnsigned(number, chain.height()) < 0;
        if (isStored && number < validation.judgedHeight()) {
            return true;
        }
        Optional<ActiveCondition> stopped = conditions()
                .find(Condition.VALIDATION_STOPPED)
                .filter(active -> Long.compareUnsigned(number, validation.validatedHeight()) >= 0);
        if (stopped.isPresent() && !stopped.get().isAccepted()) {
            throw stopped.get().refusal(Operation.BLOCKS);
        }
        return isStored && stopped.isPresent();
    }

    private Optional<CompletableFuture<?>> admit(long number) {
        if (Long.compareUnsigned(number, chain.height()) >= 0 || serves(number)) {
            return Optional.empty();
        }
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        Runnable check = () -> {
            if (number < settledHeight()) {
                settled.complete(true);
            }
        };
        Runnable unsubscribe = onChange(check);
        check.run();
        return Optional.of(settled.completeOnTimeout(false, VALIDATION_WAIT_SECONDS, TimeUnit.SECONDS)
                .whenComplete((done, failure) -> unsubscribe.run()));
    }

    /** Raises or clears {@link Condition#FORKED}, and wakes the streams that wait for a block. */
    public void reportFork(Optional<String> fork) {
        if (!fork.equals(conditions().detail(Condition.FORKED))) {
            conditions().set(Condition.FORKED, fork);
            changed();
        }
    }

    /** Ends {@link Condition#RESTORED}, because the channel has caught up. It blocks. */
    public void caughtUp() {
        store.formerHeight().caughtUp();
    }

    /**
     * Runs {@code listener} on the loop whenever the height, {@link #first} or {@link #settledHeight} may have changed, and when the ledger has been
     * closed.
     *
     * @return ends the subscription; may be called from any thread, as this method may
     */
    public Runnable onChange(Runnable listener) {
        changeListeners.add(listener);
        return () -> changeListeners.remove(listener);
    }

    /** Returns this ledger's conditions, which decide the operations that it refuses. */
    public Conditions conditions() {
        return store.conditions();
    }

    @Override
    public Optional<String> activity() {
        return Optional.of(committer.activity());
    }

    /** Records damage that was found in a copy of the ledger's files. */
    public void markDamaged(String what) {
        store.markDamaged(what);
    }

    /** Checks the whole ledger. */
    public LedgerAudit audit() {
        return new LedgerAudit(channel, chain, validation.current().store());
    }

    /** Whether it has been closed: then nothing can be read any more. */
    public boolean isClosed() {
        return closed.get();
    }

    /**
     * Tells {@code listener} on the loop what has come of each block, in their order, once that is durable.
     *
     * @return ends the subscription; may be called from any thread, as this method may
     */
    public Runnable onValidated(Consumer<ValidatedBlock> listener) {
        validationListeners.add(listener);
        return () -> validationListeners.remove(listener);
    }

    /** Number of blocks that have been validated: all of them, but for moments, unless there is an {@link #obstacle} or a rebuild. */
    @Override
    public long validatedHeight() {
        // The state takes a block before the sync, and the chain serves it only afterwards.
        return Math.min(chain.height(), validation.validatedHeight());
    }

    /** As {@link Chain#trusted}, without reading from disk. */
    public Optional<TrustedBlocks> trusted() {
        return trusted;
    }

    /** The height that the ledger has yet to reach again after a rollback; 0 if there is none. Until then it serves no state. */
    public long preResetHeight() {
        return store.preResetHeight();
    }

    /** Why no block from now on will be validated; empty while they are. */
    public Optional<String> obstacle() {
        if (closed.get()) {
            return Optional.of("the ledger of channel " + channel + " is closed");
        }
        return conditions().detail(Condition.VALIDATION_STOPPED);
    }

    /**
     * The world state after the last block, for readers that may block.
     *
     * @throws NoStateException if validation has stopped or is behind, or the ledger is closed
     */
    public ChannelState currentState() {
        requireOpen();
        conditions().require(Operation.ENDORSE);
        return state();
    }

    /** Throws a {@link NoStateException} if the ledger has been closed. */
    public void requireOpen() {
        if (closed.get()) {
            throw new NoStateException(obstacle().orElseThrow());
        }
    }

    /**
     * The state after the last block, with the private data that is here, to simulate transactions on. Close it.
     *
     * @throws NoStateException as {@link #currentState}
     */
    public LedgerMoment moment() {
        return currentState()
                .moment(snapshot -> indexes()
                        .readers(snapshot, privateData == null ? PrivateValues.NONE : privateData.values(snapshot)));
    }

    /** Describes the first block since the ledger was opened whose sender had other validation results. */
    public Optional<String> senderDifference() {
        return validation.senderDifference();
    }

    /** The configuration after the last validated block. */
    public ChannelConfig configuration() {
        return validation.current().config();
    }

    /** The indexes of the channel. */
    public ChannelIndexes indexes() {
        return validation.indexes();
    }

    /** The world state after the last validated block, for readers that may block. See {@link #currentState}. */
    public ChannelState state() {
        return validation.channelState();
    }

    /** The private data of the channel; empty if none is kept. */
    public Optional<ChannelPrivateData> privateData() {
        return Optional.ofNullable(privateData);
    }

    /** The snapshots that are asked for. */
    public SnapshotRequests snapshots() {
        return snapshots;
    }

    /** Removes old blocks. */
    public Pruner pruner() {
        return pruner;
    }

    private void changed() {
        loop.execute(() -> changeListeners.forEach(Runnable::run));
    }

    /**
     * Has codes, state and indexes computed anew from the stored blocks, from now on until {@link ChannelState#savepoint} has reached
     * the chain's height again. Blocks are appended meanwhile, and those before {@code from} are served. If the process ends before, the next one goes on. The state is
     * dropped only after an {@link #audit} and a read of all archived blocks, for which this method blocks.
     *
     * @param from number of the first block whose signatures and reads are checked again; the codes of those before are taken over as
     *     long as they lead to the stored commit hashes
     * @throws OperationRefusedException if a condition prevents the rebuild, such as damage that the audit has found
     */
    public void rebuild(long from, Progress progress) {
        rebuild(from, false, progress);
    }

    /** As {@link #rebuild(long, Progress)}, but the blocks from {@code from} on get the rules of the release that is named now. */
    public void rebuildUnderRelease(long from, Progress progress) {
        if (settings.releases().named(channel).isEmpty()) {
            throw new OperationRefusedException(LedgerKeys.FABRIC_RELEASE + " names no release for channel " + channel
                    + "; set it, and restart the peer");
        }
        rebuild(from, true, progress);
    }

    private void rebuild(long from, boolean appliesRelease, Progress progress) {
        // The remedy for a ledger without its first blocks would delete this one, which only lacks a setting.
        if (blocks.binding().note().first() == 0 && blocks.first() > 0) {
            throw withoutArchive(blocks.binding().note().unconfigured());
        }
        conditions().require(Operation.REBUILD);
        Progress whileOpen = status -> {
            requireOpen();
            progress.report(status);
        };
        try {
            blocks.readAll(whileOpen).ifPresent(store::keepGenesis);
        } catch (IOException e) {
            throw withoutArchive(Printable.reason(e));
        }
        try {
            // The audit records the damage that it finds, and the order is then refused.
            audit().run(new Pace(0, whileOpen));
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger of channel " + channel + " cannot be checked", e);
        }
        validation.restart(from, appliesRelease);
        committer.wake();
    }

    private OperationRefusedException withoutArchive(String cause) {
        return new OperationRefusedException(
                cause + ". The state of channel " + channel + " cannot be rebuilt without its archive");
    }

    /** As {@link #rebuild(long, Progress)}, without progress reports. */
    public void rebuild(long from) {
        rebuild(from, Progress.NONE);
    }

    @Override
    public void read(
            long first, long last, long maxBytes, BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
        CompletableFuture<?> unused = MemoryShortException.retrying(() -> blocks.isArchived(first)
                        ? readArchived(first, last, maxBytes)
                        : CompletableFuture.supplyAsync(() -> chain.blocks(first, last, maxBytes), readers))
                .whenComplete((found, failure) ->
                        loop.execute(() -> done.accept(found, failure == null ? null : failure.getCause())));
    }

    /** A failing archive gives no blocks, like a pruned ledger, so that the other peer asks elsewhere at once. */
    private CompletableFuture<List<ByteString>> readArchived(long first, long last, long maxBytes) {
        return blocks.fetch(first, last, maxBytes)
                .exceptionallyCompose(failure -> failure.getCause() instanceof ArchiveUnavailableException
                        ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.failedFuture(failure));
    }

    /** Writes what was appended, waits for readers and releases the files. Blocks; not for the loop. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        try {
            committer.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        validation.close();
        privateData().ifPresent(ChannelPrivateData::close);
        pruner.cancel();
        store.close();
        pruner.close();
        snapshots.close();
        changed();
    }
}
