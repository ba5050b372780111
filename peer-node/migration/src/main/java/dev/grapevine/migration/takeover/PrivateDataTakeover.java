package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.ImportRecord;
import dev.grapevine.ledger.pvtstore.PlainValue;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Imports the private data that a Go peer has left, once the blocks that were taken over are validated and the ledger has listed all sets that
 * it lacks. The ledger checks each set as it checks those of other peers, so overwritten, expired and purged entries of the Go peer's databases
 * do no harm. The import ends with an audit, and looks for each value that is then lacking in the Go peer's state database. Later
 * starts repeat it only if the Go peer has run again, or if the ledger has no {@link ImportRecord}.
 *
 * <p>So the import is also repeated if some of the Go peer's data was unreadable or a
 * value was lost, if the organisation has joined a collection, or if the ledger was rebuilt, rolled back or repaired.
 */
public final class PrivateDataTakeover {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateDataTakeover.class);
    private static final Duration LOOK = Duration.ofMillis(200);
    /** A full disk or an unreadable file may be mended later. Each attempt reads all files again. */
    private static final Backoff RETRY = Backoff.doubling(Duration.ofSeconds(10), Duration.ofMinutes(10));

    private static final String UNFINISHED = "queries of collections fail until it has the Go peer's values";
    private static final int BATCH_BYTES = 4 << 20;
    private static final int BATCH_SETS = 1000;

    private final GoPeerFolder goPeer;
    private final RocksLedger ledger;
    private final ChannelPrivateData privateData;
    private final Scheduler loop;
    private final Executor disk;
    /** Lists the Go peer's files as they were at the last import. Earlier versions left it empty. */
    private final DurableFile mark;

    private final CompletableFuture<Summary> result = new CompletableFuture<>();
    private final Map<SetId, List<ByteString>> committedBatch = new HashMap<>();
    private final List<PrivateWriteSet> uncommittedBatch = new ArrayList<>();
    private final List<PlainValue> valueBatch = new ArrayList<>();
    /** The height that covers all blocks of which the Go peer is known to have had private data. */
    private long neededHeight;

    /** Whether the Go peer has run since the last import. */
    private final boolean isNewTakeover;

    private long batchBytes;
    private long committed;
    private long uncommitted;
    private long recovered;
    private boolean tooEarly;
    /** Whether the attempt has left out damaged data or the write sets of absent blocks, which a later start may be able to import. */
    private boolean isPartial;

    private int failures;
    private volatile String unfinished = UNFINISHED;

    /**
     * Numbers of private write sets at the end of a takeover.
     *
     * @param committed imported for committed transactions
     * @param uncommitted imported into the transient store
     * @param missing still missing here, since the Go peer has no matching bytes either
     * @param lostValues the keys whose values are neither here nor in a missing write set
     */
    public record Summary(long committed, long uncommitted, long missing, long lostValues) {}

    private PrivateDataTakeover(GoPeerFolder goPeer, RocksLedger ledger, Scheduler loop, Executor disk) {
        this.goPeer = goPeer;
        this.ledger = ledger;
        this.privateData = ledger.privateData().orElseThrow();
        this.loop = loop;
        this.disk = disk;
        // The blocks that a rollback has removed may purge keys that the Go peer's files still contain.
        this.neededHeight = Math.max(ledger.chain().height(), ledger.preResetHeight());
        this.mark = mark(goPeer, ledger.channel());
        this.isNewTakeover = !isImported(goPeer, ledger.channel());
    }

    /**
     * Begins in the background, if a Go peer has had the channel in this directory, and logs how the import ends.
     *
     * @param disk runs tasks that wait for the disk and for the ledger
     * @return fails if the ledger is closed first
     */
    public static CompletableFuture<Summary> start(Path folder, RocksLedger ledger, Scheduler loop, Executor disk) {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        if (!goPeer.has(ledger.channel()) || ledger.privateData().isEmpty()) {
            return CompletableFuture.completedFuture(new Summary(0, 0, 0, 0));
        }
        PrivateDataTakeover takeover = new PrivateDataTakeover(goPeer, ledger, loop, disk);
        ledger.conditions().derive(Condition.IMPORTING, takeover::progress);
        takeover.attemptAfter(Duration.ZERO);
        return takeover.result;
    }

    /** A channel whose validation has stopped may never get to the import, which must not restrict its backups meanwhile. */
    private Optional<String> progress() {
        return isNewTakeover && !result.isDone() && !ledger.conditions().has(Condition.VALIDATION_STOPPED)
                ? Optional.of(unfinished)
                : Optional.empty();
    }

    /** Raises {@link Condition#IMPORTING} for a closed ledger, if the Go peer's private data has yet to be imported. */
    public static void reportPending(Path folder, ChannelId channel, Conditions conditions) {
        GoPeerFolder goPeer = new GoPeerFolder(folder);
        if (goPeer.has(channel) && !isImported(goPeer, channel)) {
            conditions.raise(Condition.IMPORTING, UNFINISHED);
        }
    }

    private static DurableFile mark(GoPeerFolder goPeer, ChannelId channel) {
        return new DurableFile(LedgerFile.IMPORTED_PRIVATE_FILES.in(goPeer.root(), channel));
    }

    private static boolean isImported(GoPeerFolder goPeer, ChannelId channel) {
        try {
            return Arrays.equals(mark(goPeer, channel).read().orElse(null), privateFiles(goPeer));
        } catch (IOException e) {
            // The import reports the files that it cannot read.
            return false;
        }
    }

    private static byte[] privateFiles(GoPeerFolder goPeer) throws IOException {
        return goPeer.privateFiles().getBytes(StandardCharsets.UTF_8);
    }

    private void attemptAfter(Duration pause) {
        loop.execute(() -> loop.schedule(pause, () -> disk.execute(this::attempt)));
    }

    private void attempt() {
        try {
            ledger.requireOpen();
            // A rebuild resumes a validation that has stopped.
            if (ledger.obstacle().isPresent() || !isReady() || !complete()) {
                attemptAfter(LOOK);
            }
        } catch (IOException | RuntimeException e) {
            if (ledger.isClosed()) {
                result.completeExceptionally(e);
            } else {
                retry(Printable.reason(e));
            }
        }
    }

    /** Returns false if the import has to wait for the ledger. */
    private boolean complete() throws IOException {
        ImportRecord imported = privateData.importRecord();
        long lostValues = 0;
        if (isNewTakeover || !imported.isComplete()) {
            imported.begin();
            Optional<PrivateStateAudit> audit = importCommitted() ? recoverValues() : Optional.empty();
            if (audit.isEmpty()) {
                return false;
            }
            importUncommittedOnce();
            new AuditText(audit.get()).logFaults(LOG, ledger.channel());
            lostValues = audit.get().getLost();
            // The operator may yet restore the files that have a lost value.
            if (!isPartial && lostValues == 0) {
                imported.complete();
            }
        }
        finish(lostValues);
        return true;
    }

    /** The condition stays, since queries and listeners would otherwise miss private data without notice. */
    private void retry(String reason) {
        unfinished = "the last attempt has failed: " + reason;
        LOG.error(
                "Private data takeover failed: channel={} importedCommitted={} importedUncommitted={} reason={}. Keep the Go"
                        + " peer's files and fix that cause; the import is repeated, also at the next start",
                ledger.channel(),
                committed,
                uncommitted,
                reason);
        attemptAfter(RETRY.after(++failures));
    }

    private boolean isReady() {
        return ledger.validatedHeight() >= neededHeight
                && Stream.of(Condition.VALIDATING, Condition.SCANNING).noneMatch(ledger.conditions()::has);
    }

    /** Returns false if some sets cannot be taken yet: their blocks are not here, or a new block has started another scan. */
    private boolean importCommitted() throws IOException {
        tooEarly = false;
        isPartial = hasGivenUpRemovedBlocks();
        if (isNewTakeover || missing() > 0) {
            long end = isPartial ? ledger.chain().height() : Long.MAX_VALUE;
            goPeer.readCommittedSets(
                    ledger.channel(),
                    (id, set) -> {
                        if (id.block() < end) {
                            committedBatch
                                    .computeIfAbsent(id, first -> new ArrayList<>())
                                    .add(set);
                            neededHeight = Math.max(neededHeight, id.block() + 1);
                            added(set);
                        }
                    },
                    this::skip);
            writeBatch();
        }
        if (ledger.validatedHeight() < neededHeight) {
            LOG.info(
                    "Private data takeover waits for blocks: channel={} neededHeight={}",
                    ledger.channel(),
                    neededHeight);
        }
        return !tooEarly && isReady();
    }

    /**
     * Returns the final audit; empty if a rebuild or a scan has begun meanwhile. A change of its metadata renews a key, whose value then outlives
     * its write set. The Go peer deletes expired write sets only now and then, so they are searched too.
     */
    private Optional<PrivateStateAudit> recoverValues() throws IOException {
        PrivateStateAudit audit = audit();
        long before = recovered;
        long lacking = audit.getMissing() + audit.getLost();
        if (lacking > 0) {
            goPeer.readPrivateState(ledger.channel(), this::add, this::skip);
            writeBatch();
        }
        if (lacking > recovered - before && isNewTakeover) {
            goPeer.readCommittedSets(
                    ledger.channel(),
                    (id, set) -> PlainValue.in(id.collection(), set).forEach(this::add),
                    this::skip);
            writeBatch();
        }
        return Optional.of(recovered > before ? audit() : audit)
                .filter(last -> last.getObstacle().isEmpty());
    }

    private PrivateStateAudit audit() {
        return privateData.audit(bytes -> ledger.requireOpen());
    }

    private void add(PlainValue value) {
        valueBatch.add(value);
        added(value.key().concat(value.value()));
    }

    /** Whether the operator has ended a rollback before the Go peer's blocks had returned. They may then never come. */
    private boolean hasGivenUpRemovedBlocks() throws IOException {
        Path directory =
                LedgerFile.rootIn(goPeer.root()).resolve(ledger.channel().name());
        return ledger.preResetHeight() == 0 && ledger.chain().height() < new IgnoredBlocks(directory).height();
    }

    /**
     * Imported again at each start, a set that no transaction claims would never expire, and would outlive the purge of its key. This step
     * comes last, since its mark also tells the next start that the takeover has finished.
     */
    private void importUncommittedOnce() throws IOException {
        if (isNewTakeover) {
            goPeer.readUncommittedSets(
                    ledger.channel(),
                    set -> {
                        uncommittedBatch.add(set);
                        added(set.writes());
                    },
                    this::skip);
            writeBatch();
            mark.replace(privateFiles(goPeer));
        }
    }

    /** The ledger checks each write set against its block, so a skipped row can only leave a write set missing. */
    private void skip(IOException damage) {
        isPartial = true;
        LOG.warn(
                "Private data takeover skips damaged data: channel={} reason={}",
                ledger.channel(),
                Printable.reason(damage));
    }

    private void added(ByteString set) {
        batchBytes += set.size();
        if (batchBytes >= BATCH_BYTES
                || committedBatch.size() + uncommittedBatch.size() + valueBatch.size() >= BATCH_SETS) {
            writeBatch();
        }
    }

    private void writeBatch() {
        Map<SetId, List<ByteString>> offered = Map.copyOf(committedBatch);
        List<PrivateWriteSet> pushed = List.copyOf(uncommittedBatch);
        List<PlainValue> values = List.copyOf(valueBatch);
        valueBatch.clear();
        committedBatch.clear();
        uncommittedBatch.clear();
        batchBytes = 0;
        if (!offered.isEmpty()) {
            Map<SetId, Receipt> receipts = await(done -> privateData.offer(offered, ByteString.EMPTY, done));
            committed += Collections.frequency(receipts.values(), Receipt.TAKEN);
            tooEarly |= receipts.containsValue(Receipt.TOO_EARLY);
        }
        if (!values.isEmpty()) {
            recovered += PrivateDataTakeover.<Long>await(done -> privateData.recover(values, done));
        }
        if (!pushed.isEmpty()) {
            List<Verdict<Kept>> verdicts = await(done -> privateData.keepImported(pushed, done));
            uncommitted += verdicts.stream()
                    .filter(verdict -> verdict.isAccepted() && verdict.value().fresh())
                    .count();
        }
    }

    private long missing() {
        return privateData.missingCounts().stream()
                .mapToLong(MissingCount::sets)
                .sum();
    }

    private void finish(long lostValues) throws IOException {
        long goHeight = goPeer.height(ledger.channel());
        if (privateData.hasSetsFrom(goHeight)) {
            LOG.info(
                    "This peer holds private data that the Go peer has not committed: channel={} goHeight={}. Run 'grapevine"
                            + " ledger hand-back' before you start the Go peer again",
                    ledger.channel(),
                    goHeight);
        }
        Summary summary = new Summary(committed, uncommitted, missing(), lostValues);
        LOG.atLevel(summary.missing() == 0 && lostValues == 0 ? Level.INFO : Level.WARN)
                .log(
                        "Private data takeover finished: channel={} importedCommitted={} importedUncommitted={} missing={}"
                                + " recoveredValues={} lostValues={}",
                        ledger.channel(),
                        summary.committed(),
                        summary.uncommitted(),
                        summary.missing(),
                        recovered,
                        summary.lostValues());
        // The listeners must find the condition ended.
        result.complete(summary);
        privateData.announceImport();
    }

    private static <T> T await(Consumer<BiConsumer<@Nullable T, @Nullable Throwable>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        call.accept((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result.join();
    }
}
