package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_VERDICT_DIFFERENCES;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.DisputedException;
import dev.grapevine.ledger.ExaminedBlock;
import dev.grapevine.ledger.ValidationRun;
import dev.grapevine.ledger.archive.ArchiveUnavailableException;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.blockstore.ReasonRows;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.export.SnapshotExport;
import dev.grapevine.ledger.export.SnapshotRequests;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.prune.Pruner;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.CurrentState;
import dev.grapevine.ledger.pvtstore.PrivateTables;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates the blocks of a chain on the thread that writes it. As long as blocks before them have not been validated, those of an
 * earlier version for example, new ones are only stored: their turn comes when there is nothing else to write.
 */
final class Validation {
    private static final Logger LOG = LoggerFactory.getLogger(Validation.class);

    /** Stored blocks that are validated between two messages about it. */
    private static final int PROGRESS = 1000;

    private final ChannelId channel;
    private final BlockStore chain;
    private final Conditions conditions;
    private final ValidationSettings settings;
    private final @Nullable PrivateTables privateTables;
    private final RuleHistory history;
    private final ChannelStores stores;
    private final RocksStateStore state;
    private final ChannelIndexes indexes;
    private final RollbackRecovery recovery;
    private final TakenOverBlocks takenOver;
    private final ClaimComparison claims;
    private final TransactionCounts counts;
    private final Consumer<List<ValidatedBlock>> listener;
    private final List<ValidatedBlock> decided = new ArrayList<>();
    private final boolean beganWithSnapshot;
    private final BlockReader archived;
    private volatile long judged;
    private volatile BlockValidator validator;
    private ValidationRun backlog;
    /** From which block on verdicts are wanted anew; null if the state is not to be rebuilt. */
    private volatile @Nullable Long rebuildFrom;

    /** @param listener told by {@link #publish} which blocks have been validated; of none also when there will be no more */
    Validation(
            ChannelId channel,
            BlockStore chain,
            ServedBlocks served,
            ValidationSettings settings,
            RuleHistory history,
            Meters meters,
            Supplier<Instant> clock,
            Consumer<List<ValidatedBlock>> listener) {
        this.claims = new ClaimComparison(channel, LEDGER_VERDICT_DIFFERENCES.in(meters, channel.name()));
        this.counts = new TransactionCounts(channel, meters);
        this.channel = channel;
        this.chain = chain;
        this.archived = served.streamReader(BlockMemory.LEDGER);
        this.conditions = chain.conditions();
        this.settings = settings;
        this.history = history;
        this.stores = ChannelStores.open(channel, chain, settings, meters, clock);
        this.state = stores.state();
        this.privateTables = stores.privateTables();
        this.indexes = stores.indexes();
        this.listener = listener;
        this.takenOver = new TakenOverBlocks(channel, chain, settings);
        // A pruned chain begins later too, but it has kept the validation codes of its first blocks.
        this.beganWithSnapshot = chain.base().height() > 0
                && chain.get(Table.VERDICTS, Keys.number(0)).isEmpty();
        this.judged = storedJudgedHeight();
        this.rebuildFrom = chain.get(Table.NOTES, ChainKeys.REBUILD_ORDERED)
                .map(Keys::number)
                .orElse(null);
        this.validator = begin();
        this.backlog = new ValidationRun(validator, settings.workers());
        this.recovery = new RollbackRecovery(channel, chain);
        recovery.begin(judged);
    }

    /** Reopens the database after a disk error, and resumes with what is on the disk. */
    void recover(Runnable reopening) {
        state.reopen(reopening);
        judged = storedJudgedHeight();
        // The listener has yet to hear of the blocks that have reached the disk despite the failure.
        decided.removeIf(block -> block.number() >= state.savepoint().height());
        validator = begin();
        backlog = new ValidationRun(validator, settings.workers());
    }

    /** The validation codes that an unfinished rebuild will replace do not count, because a doubt about them is the reason for a rebuild. */
    private long storedJudgedHeight() {
        long trusted = chain.get(Table.NOTES, ChainKeys.JUDGED_ANEW_FROM)
                .map(Keys::number)
                .orElse(Long.MAX_VALUE);
        return Math.max(state.savepoint().height(), Math.min(chain.judgedHeight(), trusted));
    }

    private BlockValidator begin() {
        return stores.validator(channel, settings, history);
    }

    ChannelIndexes indexes() {
        return indexes;
    }

    Optional<String> senderDifference() {
        return claims.first();
    }

    ChannelState channelState() {
        return new ChannelState(state);
    }

    /**
     * The private data of the channel; null if none is kept.
     *
     * @param height number of blocks that are durable
     * @param clock runs the upkeep
     * @param readers may wait for the disk
     */
    @Nullable
    ChannelPrivateData privateData(LongSupplier height, Scheduler clock, Executor readers) {
        return privateTables == null
                ? null
                : new ChannelPrivateData(privateTables, this::current, height, clock, readers);
    }

    CurrentState current() {
        return new CurrentState(
                state,
                validator.rules().config(),
                conditions.detail(Condition.VALIDATION_STOPPED).orElse(null));
    }

    PrivateTables privateTables() {
        return Objects.requireNonNull(privateTables, "the ledger keeps no private data");
    }

    /**
     * The snapshots that are asked for.
     *
     * @param folder where requests are kept
     */
    SnapshotRequests snapshots(SnapshotExport export, Path folder) {
        return new SnapshotRequests(
                channel, settings.database(), settings.rules(channel), chain, state, export, folder);
    }

    /**
     * Has everything computed anew when there is nothing else to write. From any thread.
     *
     * @param from number of the first block whose verdict is not taken over
     * @param appliesRelease whether the blocks from there on get the rules that are named now, instead of those that they had
     */
    void restart(long from, boolean appliesRelease) {
        Runnable sync = chain.laterSync();
        // The lock keeps a pruning from starting between the check and the order.
        state.exclusively(() -> {
            conditions.require(Operation.REBUILD);
            if (appliesRelease) {
                applyRelease(from);
            }
            // The order must survive a stop that comes before the commit thread has time for it.
            chain.write((open, batch) -> batch.put(open.of(Table.NOTES), ChainKeys.REBUILD_ORDERED, Keys.number(from)));
            rebuildFrom = from;
        });
        sync.run();
    }

    private void applyRelease(long from) {
        try {
            history.apply(settings.releases().named(channel), Math.min(from, chain.height()));
            history.copyInto(chain);
        } catch (IOException e) {
            throw new UncheckedIOException("the rules of channel " + channel + " cannot be stored", e);
        }
    }

    /** The pruning of the channel, with the arguments of {@link Pruner}. */
    Pruner pruner(Chain durable, ServedBlocks served, Runnable onPruned) {
        return new Pruner(channel, state, durable, served, onPruned);
    }

    /** Begins with the part of a block's validation that needs no state; null if the workers refuse it. On any thread. */
    @Nullable
    CompletableFuture<ExaminedBlock> examine(Block block) {
        try {
            return validator.rules().examine(block, settings.workers());
        } catch (RejectedExecutionException busy) {
            return null;
        }
    }

    /**
     * Writes the next block without a sync, and validates it if all earlier blocks are validated.
     *
     * @param validated runs between the validation and the write; not at all if the block is only stored
     */
    void write(Append next, Runnable validated) {
        Block block = next.block().block();
        if (hasStopped() || state.savepoint().height() != block.getHeader().getNumber()) {
            chain.write(block);
            return;
        }
        Supplier<ValidatedBlock> commit = () -> {
            BlockValidator.Decision decision = takenOver.decide(validator, block, () -> examined(next));
            validated.run();
            return validator.commit(decision);
        };
        if (attempt(commit) == null) {
            chain.write(block);
        }
    }

    /** Decides the next block; null if that is impossible, for whatever reason. Then blocks are only stored from there on. */
    private @Nullable ValidatedBlock attempt(Supplier<ValidatedBlock> decision) {
        try {
            ValidatedBlock block = decision.get();
            decided.add(block);
            return block;
        } catch (LedgerException | BlockPendingException | ArchiveUnavailableException e) {
            throw e;
        } catch (DisputedException e) {
            stop(
                    e.getMessage() + ". Set " + LedgerKeys.FABRIC_RELEASE
                            + " to the release that the channel's Go peers run," + " and restart the peer",
                    null);
        } catch (UndecidableException e) {
            stop(String.valueOf(e.getMessage()), null);
        } catch (RuntimeException e) {
            stop("internal error, please report this bug: " + e, e);
        }
        return null;
    }

    private ExaminedBlock examined(Append next) {
        CompletableFuture<ExaminedBlock> begun = next.examined();
        try {
            return begun == null ? validator.rules().examine(next.block().block()) : begun.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedExecutionException) {
                return validator.rules().examine(next.block().block());
            }
            throw e;
        }
    }

    private void stop(String why, @Nullable RuntimeException fault) {
        String obstacle = "block " + state.savepoint().height() + " cannot be validated: " + why;
        conditions.raise(Condition.VALIDATION_STOPPED, obstacle);
        LOG.error(
                "Validation stopped: channel={} reason={}. Blocks are still stored and forwarded",
                channel,
                obstacle,
                fault);
    }

    /** Describes a block that is written but not yet published, for the log. */
    String outcome(long number) {
        return decided.stream()
                .filter(block -> block.number() == number)
                .map(block -> "transactions=" + block.codes().size() + " invalid="
                        + IntStream.range(0, block.codes().size())
                                .filter(index -> block.codes().byteAt(index) != TxValidationCode.VALID_VALUE)
                                .count())
                .findFirst()
                .orElse("validated=false");
    }

    /** Notes that the blocks validated so far are durable. A reader must find that before it finds the chain's new height. */
    void synced() {
        judged = Math.max(judged, state.savepoint().height());
    }

    /** Notifies the listener of the blocks validated so far, which are durable now. */
    void publish() {
        synced();
        recovery.check(settledHeight());
        decided.forEach(block -> claims.compare(block, hasComparableHashes(0)));
        decided.forEach(counts::count);
        listener.accept(List.copyOf(decided));
        decided.clear();
    }

    /**
     * Whether healthy peers have equal commit hashes, as far as a state of at least this height can tell. With CouchDB, the hash of a transaction
     * that sets only a key's metadata depends on each peer's cache. The blocks before a snapshot may have had such a transaction.
     */
    boolean hasComparableHashes(long height) {
        return settings.database() != StateDatabase.COUCHDB
                || (validatedHeight() >= height && !beganWithSnapshot && !state.hasAnyMetadata());
    }

    /** Number of blocks that are worked into the state. */
    long validatedHeight() {
        return rebuildFrom == null ? state.savepoint().height() : 0;
    }

    private boolean hasStopped() {
        return conditions.has(Condition.VALIDATION_STOPPED);
    }

    /** Says how far the state is behind a chain of this height; empty if it is current, or will never catch up. From any thread. */
    Optional<String> progress(long height) {
        long validated = validatedHeight();
        return validated >= height || (hasStopped() && rebuildFrom == null)
                ? Optional.empty()
                : Optional.of(validated + " of " + height + " blocks are validated");
    }

    /** Number of blocks whose verdict is durable, or will never come. */
    long settledHeight() {
        return hasStopped() ? Long.MAX_VALUE : judgedHeight();
    }

    /** Number of blocks whose verdict is durable, and is not about to be replaced. */
    long judgedHeight() {
        Long from = rebuildFrom;
        return from == null ? judged : Math.min(judged, from);
    }

    /** Whether there are stored blocks that have not been validated and can be. */
    boolean isBehind() {
        return rebuildFrom != null || (!hasStopped() && state.savepoint().height() < chain.height());
    }

    /**
     * Validates the next of the stored blocks, and returns its size in bytes.
     *
     * @throws BlockPendingException if a block has yet to come from the archive
     * @throws ArchiveUnavailableException if it has not come; a later call tries again
     */
    int catchUp() {
        Long from = rebuildFrom;
        if (from != null && conditions.has(Condition.DAMAGED)) {
            // The state is intact, and the blocks may no longer be able to reproduce it.
            LOG.error("A rebuild is cancelled, because the ledger is damaged: channel={}", channel);
            chain.write((open, batch) -> batch.delete(open.of(Table.NOTES), ChainKeys.REBUILD_ORDERED));
            rebuildFrom = null;
            return 0;
        }
        if (from != null) {
            state.clear(from);
            // Otherwise a reopening after a disk error would bring back the old state, as if the rebuild had finished.
            chain.sync();
            validator = begin();
            backlog = new ValidationRun(validator, settings.workers());
            judged = storedJudgedHeight();
            conditions.clear(Condition.VALIDATION_STOPPED);
            rebuildFrom = null;
        }
        ValidatedBlock block = attempt(this::decideStored);
        if (block == null) {
            return 0;
        }
        if (block.number() % PROGRESS == 0) {
            LOG.info(
                    "Validated a stored block: block={} channel={} height={}", block.number(), channel, chain.height());
        }
        return block.block().getSerializedSize();
    }

    private Block load(long number) {
        if (number >= chain.base().height()) {
            return chain.load(number);
        }
        return chain.parse(
                number,
                archived.archived(number)
                        .orElseThrow(() -> new UndecidableException(
                                "it is pruned, and no configured archive has it; configure the archive again")));
    }

    /** Ends the background work, and releases the blocks that were read ahead. */
    void close() {
        indexes.close();
        archived.close();
    }

    private ValidatedBlock decideStored() {
        long next = state.savepoint().height() + backlog.size();
        Optional<ValidationResult> earlier = backlog.size() == 0 ? chain.earlierJudgement(next) : Optional.empty();
        if (earlier.isPresent()) {
            BlockValidator.Decision taken = validator.apply(
                    load(next), earlier.get().codes(), earlier.get().trusted());
            if (taken.outcome().commitHash().equals(earlier.get().commitHash())) {
                return validator.commit(taken);
            }
            LOG.warn(
                    "Stored validation codes do not match the commit hash, so validation restarts there:"
                            + " channel={} block={}",
                    channel,
                    next);
            chain.write((open, batch) -> {
                batch.put(open.of(Table.NOTES), ChainKeys.JUDGED_ANEW_FROM, Keys.number(next));
                ReasonRows.remove(open, batch, next, Long.MAX_VALUE);
            });
            judged = Math.min(judged, next);
        }
        for (long number = next;
                backlog.hasRoom() && number < chain.height() && !takenOver.isTrusted(number, validator.rules());
                number++) {
            backlog.add(load(number));
        }
        if (backlog.size() > 0) {
            return backlog.decide(examined -> takenOver.decide(validator, examined.block(), () -> examined));
        }
        Block block = load(next);
        return validator.commit(
                takenOver.decide(validator, block, () -> validator.rules().examine(block)));
    }
}
