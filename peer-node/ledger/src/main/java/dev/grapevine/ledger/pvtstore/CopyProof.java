package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.OldCopies.Order;
import dev.grapevine.ledger.privatedata.OldCopies.Purges;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one proof that an {@link OldCopy} may be deleted: the open ledger has the copy's last block with the same hash, and everything else of it
 * that is neither purged, expired nor pruned. The private data that only the copy has is imported first. The methods block, and all but
 * {@link #doubt} require that there is no doubt.
 */
public final class CopyProof {
    private static final Logger LOG = LoggerFactory.getLogger(CopyProof.class);

    private final PrivateTables tables;
    private final Function<CopySurvey.Task, CopySurvey> surveys;

    /** Reading a copy may take minutes, so scheduled erasures do not repeat it without a reason. */
    private final Map<OldCopy, Reading> known = new ConcurrentHashMap<>();

    private record Reading(Optional<OldCopy.Blocks> blocks, CopySurvey.Result result) {}

    /** The removed private data that a copy may hold. A later constant is more urgent. */
    public enum Removed {
        NOTHING,
        EXPIRED,
        /** The purge was in one of the copy's own blocks, or before the ledger's snapshot. */
        PURGED_EARLIER,
        PURGED_SINCE;

        public boolean isPurged() {
            return compareTo(EXPIRED) > 0;
        }

        public Removed or(Removed other) {
            return compareTo(other) < 0 ? other : this;
        }

        /** Names the data in a message. */
        public String text() {
            return isPurged() ? "purged data" : "expired data";
        }
    }

    CopyProof(PrivateTables tables, Function<CopySurvey.Task, CopySurvey> surveys) {
        this.tables = tables;
        this.surveys = surveys;
    }

    /** Returns the proof of a ledger that no peer has open, and whose blocks are validated. */
    public static CopyProof ofClosed(PrivateTables tables, CurrentState now) {
        PrivateIntake intake =
                new PrivateIntake(tables, () -> now, tables.chain::height, new MissingScan(tables, () -> now));
        Predicate<PrivateWriteSet> pushes =
                set -> intake.push(set, TransientStore.IMPORTED, true).isAccepted();
        return new CopyProof(tables, task -> new CopySurvey(tables, now, intake, pushes, task));
    }

    /** Says why the ledger cannot be compared with a copy now. */
    public Optional<String> doubt() {
        return Stream.of(
                        Condition.DAMAGED,
                        Condition.UNWRITABLE,
                        Condition.FORKED,
                        Condition.VALIDATING,
                        Condition.VALIDATION_STOPPED,
                        Condition.ROLLED_BACK,
                        Condition.RESTORED,
                        Condition.IMPORTING,
                        Condition.LACKS_ARCHIVE,
                        Condition.SCANNING)
                .filter(tables.chain.conditions()::has)
                .map(Condition::phrase)
                .findFirst();
    }

    /** Whether a collection of the channel has ever had a {@code blockToLive}. */
    public boolean hasExpiries() {
        List<byte[]> definitions = new ArrayList<>();
        tables.chain.run(
                open -> TableRows.each(open, Table.COLLECTIONS, new byte[0], (key, row) -> definitions.add(row)));
        return definitions.stream()
                .flatMap(row -> CollectionVersions.parse(ByteString.copyFrom(row), ByteString.EMPTY).values().stream())
                .anyMatch(collection -> collection.blocksToLive() != 0);
    }

    /** Imports the committed private data that the ledger lacks, and returns why the copy should go. */
    public Removed search(OldCopy copy, Purges purges) throws IOException {
        CopySurvey.Result result = recent(copy, purges.order()).orElse(null);
        if (result == null) {
            result = survey(copy, blocksOf(copy, purges.order()), false);
        }
        boolean hasPurges = purges.height() > 0;
        if (hasPurges && (result.isPartial() || copy.mayHidePurges(purges.height()))) {
            return Removed.PURGED_SINCE;
        }
        // A snapshot does not tell a purge from a deletion, which is no reason for a warning as long as nobody erases.
        if (result.predatesSnapshot() && (hasPurges || purges.isRequested())) {
            return result.removed().or(Removed.PURGED_EARLIER);
        }
        return result.removed().or(result.isPartial() && hasExpiries() ? Removed.EXPIRED : Removed.NOTHING);
    }

    /** Imports all that it can, durably, and names what the deletion of the copy would then lose; empty if that is nothing. */
    public Optional<String> loss(OldCopy copy, Order order) throws IOException {
        Optional<String> knownLoss = knownLoss(copy, order);
        if (knownLoss.isPresent()) {
            return knownLoss;
        }
        Optional<OldCopy.Blocks> blocks = copy.blocks();
        List<String> losses = new ArrayList<>(blocks.map(this::lacking).orElse(List.of()));
        losses.addAll(survey(copy, blocks, losses.isEmpty() || order == Order.LOSS_ACCEPTED)
                .losses());
        doubt().ifPresent(doubt -> losses.add("unchecked data, since the channel " + doubt));
        return text(losses);
    }

    /** Names the loss that an earlier reading of the copy shows, if the order allows for that. It reads no file, so an empty result proves nothing. */
    public Optional<String> knownLoss(OldCopy copy, Order order) {
        List<String> losses = new ArrayList<>();
        reading(copy, order).flatMap(Reading::blocks).map(this::lacking).ifPresent(losses::addAll);
        recent(copy, order).map(CopySurvey.Result::losses).ifPresent(losses::addAll);
        return text(losses);
    }

    private static Optional<String> text(List<String> losses) {
        return losses.isEmpty() ? Optional.empty() : Optional.of(String.join(" and ", losses));
    }

    /** Says that a copy stays, and how to get rid of it. */
    public static String obstacle(Object copy, Removed removed, String loss) {
        return "there may be " + removed.text() + " in " + copy + ", but deleting that would lose " + loss
                + "; 'grapevine ledger erase --accept-loss' accepts that";
    }

    private List<String> lacking(OldCopy.Blocks blocks) {
        BlockStore chain = tables.chain;
        long start = chain.historyStart();
        long height = tables.state.savepoint().height();
        List<String> lacking = new ArrayList<>();
        if (blocks.first() < start) {
            lacking.add("blocks " + blocks.first() + " to " + Math.min(blocks.last(), start - 1));
        }
        if (blocks.last() >= height) {
            lacking.add("blocks " + height + " to " + blocks.last());
        } else if (blocks.last() >= start && !blocks.lastHashes().stream().allMatch(hash -> has(blocks.last(), hash))) {
            lacking.add("blocks up to " + blocks.last() + " that differ from the channel's");
        }
        return lacking;
    }

    /** The index of hashes outlasts a pruning. */
    private boolean has(long number, ByteString hash) {
        return tables.chain
                .headerHash(number)
                .map(hash::equals)
                .orElseGet(() -> number < tables.chain.base().height()
                        && tables.chain.numberOf(hash).equals(Optional.of(number)));
    }

    private long purgedHeight() {
        return tables.chain
                .use(open -> PurgeHeights.read(open.db()))
                .map(PurgeHeights::purged)
                .orElse(Long.MAX_VALUE);
    }

    private Optional<Reading> reading(OldCopy copy, Order order) {
        return Optional.ofNullable(known.get(copy)).filter(any -> order == Order.SCHEDULED);
    }

    private Optional<OldCopy.Blocks> blocksOf(OldCopy copy, Order order) throws IOException {
        Optional<Reading> earlier = reading(copy, order);
        return earlier.isPresent() ? earlier.get().blocks() : copy.blocks();
    }

    private Optional<CopySurvey.Result> recent(OldCopy copy, Order order) {
        return reading(copy, order)
                .map(Reading::result)
                .filter(result ->
                        result.holds(purgedHeight(), tables.state.savepoint().height(), tables.counts.list()));
    }

    /** A row that seems to be lacking may be imported from a later row, so the copy is then read again. */
    private CopySurvey.Result survey(OldCopy copy, Optional<OldCopy.Blocks> blocks, boolean precedesDeletion)
            throws IOException {
        long height = blocks.map(stored -> stored.last() + 1).orElse(0L);
        CopySurvey.Result result;
        long imported = 0;
        do {
            Runnable sync = tables.chain.laterSync();
            CopySurvey survey =
                    surveys.apply(new CopySurvey.Task(height, purgedHeight(), precedesDeletion, copy.isWayBack()));
            copy.read(survey);
            sync.run();
            result = survey.result();
            imported += result.imported();
        } while (result.imported() > 0 && !result.losses().isEmpty());
        if (imported > 0) {
            LOG.info(
                    "Imported private data from an old copy: channel={} copy={} items={}",
                    tables.channel,
                    copy,
                    imported);
            tables.tell(listener -> listener.listChanged());
        }
        known.put(copy, new Reading(blocks, result));
        return result;
    }
}
