package dev.grapevine.ledger.pvtstore;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.SalvagedRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Brings the private data of a damaged ledger into a new one. The new ledger first validates its blocks without any, and so lists what it
 * should have. Only that is taken, and only if it matches its hashes, so purged and expired data stays gone.
 */
public final class PrivateSalvage {
    /** A report names this many missing write sets at most. */
    public static final int MAX_LISTED = 1000;

    private static final byte[] ALL = new byte[0];

    private final PrivateTables tables;
    private final SalvagedRows rows;
    private final List<SetId> someMissing = new ArrayList<>();
    private long restored;
    private long missing;

    /**
     * The write sets of committed transactions.
     *
     * @param someMissing up to {@link #MAX_LISTED} of the missing ones
     * @param audit the comparison of the restored values with the new state
     */
    public record Result(long restored, long missing, List<SetId> someMissing, PrivateStateAudit audit) {}

    public PrivateSalvage(PrivateTables tables, SalvagedRows rows) {
        this.tables = tables;
        this.rows = rows;
    }

    /**
     * Call this before the blocks are validated. A purge in a block that the ledger no longer has must keep its keys out of earlier blocks. If
     * the history has changed since, only the moved mark of that purge counts. It comes before the outdated one, since the rows are sorted.
     */
    public void keepLaterPurges() {
        AtomicReference<byte[]> lastMoved = new AtomicReference<>(ALL);
        rows.each(Table.PRIVATE_KEYS, ALL, (key, value) -> {
            if (!Arrays.equals(value, PrivateRows.purged())) {
                return;
            }
            Height place = PrivateRows.placeOfMention(key);
            byte[] ofKey = Arrays.copyOf(key, key.length - PrivateRows.PLACE_BYTES);
            boolean isMoved = place.transaction() == EarlierCommit.END_OF_BLOCK;
            if (isMoved) {
                lastMoved.set(ofKey);
            }
            if (isMoved || (place.block() >= tables.chain.height() && !Arrays.equals(ofKey, lastMoved.get()))) {
                tables.chain.write((open, batch) -> batch.put(open.of(Table.PRIVATE_KEYS), key, value));
            }
        });
    }

    /** Call this after the blocks are validated. {@code fullHeight} includes the blocks that have yet to return. */
    public Result restore(CurrentState now, long fullHeight, Progress progress) {
        MissingScan scan = new MissingScan(tables, () -> now);
        while (scan.step()) {
            progress.report("listing the private data");
        }
        tables.chain.run(open -> TableRows.each(open, Table.PRIVATE_MISSING, ALL, (key, note) -> {
            progress.report("restored " + restored + " private write sets");
            restore(now, PrivateRows.set(key), MissingNote.parse(note));
        }));
        recoverValues(progress);
        keepSetsOfLaterBlocks(now);
        keepPushes(now);
        tables.write(Erasure::order);
        return new Result(
                restored,
                missing,
                someMissing,
                ValueAudit.of(tables, now)
                        .expecting(fullHeight)
                        .run(bytes -> progress.report("auditing the private state")));
    }

    /**
     * Returns the collection of one of the write sets that this organisation cannot have had, which shows that the ledger is another
     * organisation's. A ledger that lacks its newest blocks may have yet to admit the organisation, except to an implicit collection.
     */
    public Optional<Space> foreignCollection(CurrentState now, Collection<SetId> former, boolean hasAllBlocks) {
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        return former.stream()
                .filter(set -> Definitions.isOfOrganisation(set.collection())
                        || (hasAllBlocks && now.isCommitted(set.block())))
                .filter(set -> collections.today(set.collection()).isPresent()
                        && collections.since(set).noneMatch(tables::keeps))
                .map(SetId::collection)
                .findFirst();
    }

    /** A change of its metadata renews a key, whose value then outlives its write set, or belongs to an earlier one than a snapshot says. */
    private void recoverValues(Progress progress) {
        rows.each(Table.PRIVATE_KEYS, ALL, (key, row) -> {
            progress.report("restoring the private values");
            if (PrivateRows.isValue(row) && Bytes.contains(key, (byte) 0)) {
                Space collection = Space.ofQualifiedName(StateKeys.space(key));
                new PlainValue(collection, PrivateRows.keyOf(row), PrivateRows.valueOf(row)).recover(tables);
            }
        });
        rows.each(Table.PRIVATE_SETS, ALL, (key, set) -> {
            progress.report("restoring the private values");
            if (key.length > PrivateRows.PLACE_BYTES) {
                PlainValue.in(PrivateRows.set(key).collection(), ByteString.copyFrom(set))
                        .forEach(value -> value.recover(tables));
            }
        });
    }

    /** A write set has up to three copies: its own row, the row in which it was pushed, and the rows of its values. */
    private void restore(CurrentState now, SetId id, MissingNote note) {
        List<byte[]> copies = rows.of(Table.PRIVATE_SETS, PrivateRows.set(id));
        byte[] pushed = PrivateRows.pushed(PrivateRows.note(note.transaction(), id.collection(), ByteString.EMPTY));
        rows.each(Table.TRANSIENT, pushed, (key, set) -> copies.add(set));
        Optional<PrivateSet> whole = copies.stream()
                .flatMap(copy -> note.expected().match(ByteString.copyFrom(copy)).stream())
                .findFirst();
        PrivateSet set = whole.orElseGet(() -> ofValues(id, note));
        boolean isComplete =
                whole.isPresent() || note.expected().match(set.bytes()).isPresent();
        tables.write(changes -> {
            if (isComplete) {
                changes.store(id, set, note.expiry());
            }
            changes.putValues(id.collection(), set, key -> now.store().get(id.collection(), key));
        });
        if (isComplete) {
            restored++;
        } else if (missing++ < MAX_LISTED) {
            someMissing.add(id);
        }
    }

    /** Serialises the values that are left of a write set as an endorser does, so that the hash matches if they are all there. */
    private PrivateSet ofValues(SetId id, MissingNote note) {
        Map<ByteString, ByteString> writes = new TreeMap<>(ByteString.unsignedLexicographicalComparator());
        note.expected().writes().forEach((keyHash, valueHash) -> {
            for (byte[] row : rows.of(Table.PRIVATE_KEYS, StateKeys.entry(id.collection(), keyHash))) {
                if (PrivateRows.isValue(row)
                        && Sha256.of(PrivateRows.keyOf(row)).equals(keyHash)
                        && Sha256.of(PrivateRows.valueOf(row)).equals(valueHash)) {
                    PlainValue value =
                            new PlainValue(id.collection(), PrivateRows.keyOf(row), PrivateRows.valueOf(row));
                    writes.put(value.key(), value.asWrite());
                }
            }
        });
        return PrivateSet.read(ByteString.copyFrom(writes.values())).orElse(PrivateSet.EMPTY);
    }

    /** These wait for their blocks as after a rollback, and are compared with the hashes then. */
    private void keepSetsOfLaterBlocks(CurrentState now) {
        rows.each(Table.PRIVATE_SETS, ALL, (key, bytes) -> {
            Optional<PrivateSet> set = PrivateRows.isSet(key) && Keys.number(key) >= now.height()
                    ? PrivateSet.read(ByteString.copyFrom(bytes))
                    : Optional.empty();
            if (set.isPresent()
                    && tables.set(PrivateRows.set(key))
                            .filter(other -> other.size() >= bytes.length)
                            .isEmpty()) {
                tables.write(changes -> changes.store(PrivateRows.set(key), set.get(), 0));
            }
        });
    }

    /** Restores the transient store, without the write sets whose transactions are committed. */
    private void keepPushes(CurrentState now) {
        rows.each(Table.TRANSIENT, PrivateRows.pushed(PrivateRows.notes()), (key, bytes) -> {
            ByteString set = ByteString.copyFrom(bytes);
            if (!PrivateRows.isNote(key) || !ByteString.copyFrom(key).endsWith(Sha256.of(set))) {
                return;
            }
            ByteString transaction = PrivateRows.transactionOfNote(key);
            if (!now.store().hasTransaction(transaction)) {
                long height = rows.of(Table.TRANSIENT, PrivateRows.embargo(key)).stream()
                        .filter(row -> row.length == Long.BYTES)
                        .mapToLong(Keys::number)
                        .max()
                        .orElse(now.height());
                keepPush(key, set, height);
            }
        });
        long unused = Erasure.removePushes(tables, Erasure.recentPushes(tables));
    }

    /**
     * The files may have a push that an erasure has removed, so one with a purged key keeps its age and its endorser's height. Without its note, any
     * purge of its keys counts. Other pushes wait anew, because their transactions may have been held up with this ledger.
     */
    private void keepPush(byte[] key, ByteString set, long height) {
        ByteString transaction = PrivateRows.transactionOfNote(key);
        Space collection = PrivateRows.collectionOfNote(key);
        Optional<TransientStore.Note> note =
                rows.of(Table.TRANSIENT, PrivateRows.note(transaction, collection, Sha256.of(set))).stream()
                        .filter(row -> row.length >= TransientStore.Note.FIXED_BYTES)
                        .map(TransientStore.Note::parse)
                        .filter(found -> found.second() >= 0
                                && found.second() <= tables.now().getEpochSecond())
                        .max(Comparator.comparingLong(TransientStore.Note::second));
        long endorsedAt = note.map(TransientStore.Note::height).orElse(0L);
        Set<ByteString> keys = PrivateSet.read(set).orElse(PrivateSet.EMPTY).keyHashes();
        boolean isPurged =
                tables.chain.use(open -> !PrivateBatch.purgedSince(open, collection, keys, Height.ofBlock(endorsedAt))
                        .isEmpty());
        Instant arrival = note.filter(any -> isPurged)
                .map(found -> Instant.ofEpochSecond(found.second()))
                .orElseGet(tables::now);
        var push = new PrivateWriteSet(transaction, collection, set, endorsedAt, Optional.empty());
        var unused = tables.pushed.add(push, TransientStore.IMPORTED, arrival, height);
    }
}
