package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.CopyProof.Removed;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Compares the private data of an {@link OldCopy} with the open ledger once, and imports what matches the ledger's hashes. A row that
 * contradicts its block needs no proof: either the copy's blocks differ, which keeps the copy anyway, or the row was deleted with its block.
 */
final class CopySurvey implements OldCopy.Reader {
    /** So many write sets are counted, which bounds the memory. */
    private static final int MAX_COUNTED = 10_000;

    private final PrivateTables tables;
    private final CurrentState now;
    private final PrivateIntake intake;
    private final Predicate<PrivateWriteSet> pushes;
    private final Task task;
    private final CollectionLookup collections;
    private final long historyStart;
    private final boolean hasMissing;

    private final SortedSet<SetId> lacking = new TreeSet<>();
    private final SortedSet<SetId> trimmed = new TreeSet<>();
    private final Set<ByteString> lackingPushes = new HashSet<>();
    private Removed removed = Removed.NOTHING;
    private boolean isPartial;
    private boolean predatesSnapshot;
    private boolean hasPushes;
    private long imported;
    private long validUntil = Long.MAX_VALUE;
    private long nextExpiry = Long.MAX_VALUE;
    private long loadedBlock = -1;
    private Optional<List<HashedSet>> loadedSets = Optional.empty();

    /**
     * What to compare.
     *
     * @param height that of the copy
     * @param purgedHeight that of the ledger, before the survey began
     * @param precedesDeletion whether uncommitted write sets are imported too. At each start, that would undo their removal
     */
    record Task(long height, long purgedHeight, boolean precedesDeletion, boolean isWayBack) {}

    /**
     * What the copy holds.
     *
     * @param isPartial whether a part was unreadable
     * @param predatesSnapshot whether it has values that were overwritten, deleted or purged before the ledger's snapshot
     * @param losses what only the copy has
     * @param validUntil the commit of this block may change the result
     * @param missing the ledger's missing write sets, if a change of them may change the result
     */
    record Result(
            Removed removed,
            boolean isPartial,
            boolean predatesSnapshot,
            List<String> losses,
            long imported,
            long purgedHeight,
            long validUntil,
            Optional<List<MissingCount>> missing) {
        boolean holds(long purgedNow, long height, List<MissingCount> missingNow) {
            return purgedHeight == purgedNow
                    && height <= validUntil
                    && missing.map(missingNow::equals).orElse(true);
        }
    }

    /** @param pushes adds a write set to the transient store, and returns whether it has succeeded */
    CopySurvey(
            PrivateTables tables,
            CurrentState now,
            PrivateIntake intake,
            Predicate<PrivateWriteSet> pushes,
            Task task) {
        this.tables = tables;
        this.now = now;
        this.intake = intake;
        this.pushes = pushes;
        this.task = task;
        this.collections = new CollectionLookup(tables.chain, now);
        this.historyStart = tables.chain.historyStart();
        this.hasMissing = tables.counts.list().stream().anyMatch(count -> count.sets() > 0);
    }

    @Override
    public void committed(SetId id, ByteString bytes) {
        PrivateSet.read(bytes).ifPresent(set -> compare(id, set, true));
    }

    /** @param wasStored false for a push, which a ledger stores only if it is a member and the hash is right */
    private void compare(SetId id, PrivateSet set, boolean wasStored) {
        Set<ByteString> purged = notePurges(id.collection(), set.keyHashes(), id.place());
        // A renewal lets a value outlive its write set.
        set.writes().forEach(write -> recover(new PlainValue(id.collection(), write.key(), write.value())));
        if (hasExpired(id)) {
            return;
        }
        if (!now.isCommitted(id.block())) {
            validUntil = Math.min(validUntil, id.block());
        } else if (tables.note(id).isPresent()) {
            imported += intake.applyLate(now, id, List.of(set.bytes())) == Receipt.TAKEN ? 1 : 0;
        } else if (wasStored && tables.set(id).isEmpty()) {
            importUnlisted(id, set);
        }
        Optional<PrivateSet> ours = tables.set(id).flatMap(PrivateSet::read);
        Set<PrivateSet.Write> kept = new HashSet<>(ours.orElse(PrivateSet.EMPTY).writes());
        for (PrivateSet.Write write : set.writes()) {
            if (!purged.contains(write.keyHash()) && !kept.contains(write)) {
                // In another history, the order of this write and a purge is not known.
                var unused = notePurges(id.collection(), Set.of(write.keyHash()), Height.ofBlock(0));
                predatesSnapshot |= id.block() < historyStart && !isCurrent(id.collection(), write);
                if (isNeeded(id, write, ours.isPresent(), wasStored)) {
                    count(lacking, id);
                }
            }
        }
        if (wasStored && ours.isPresent() && endsWayBack(id, ours.get(), !purged.isEmpty())) {
            count(trimmed, id);
        }
    }

    private boolean isNeeded(SetId id, PrivateSet.Write write, boolean isStoredHere, boolean wasStored) {
        if (!now.isCommitted(id.block()) || id.block() < historyStart) {
            return wasStored;
        }
        Optional<ExpectedSet> expected = tables.note(id).map(MissingNote::expected);
        if (expected.isEmpty() && wasStored) {
            if (setsOf(id.block()).isEmpty()) {
                // The block is pruned. A stored write set has been checked against it.
                return !isStoredHere && isValid(id.place());
            }
            expected = hashes(id).map(hashed -> ExpectedSet.of(hashed.hashes()));
        }
        ByteString valueHash = write.value().isEmpty() ? ByteString.EMPTY : write.valueHash();
        return expected.filter(set -> valueHash.equals(set.writes().get(write.keyHash())))
                .isPresent();
    }

    /** The ledger does not list the write sets of invalid transactions as missing, but it stores those that it gets. */
    private void importUnlisted(SetId id, PrivateSet set) {
        ExpectedSet whole =
                hashes(id).map(hashed -> ExpectedSet.of(hashed.hashes())).orElse(null);
        if (whole == null) {
            return;
        }
        tables.write(changes -> {
            OptionalLong expiry = MissingScan.expiryIfOurs(tables, now, collections, id);
            Set<ByteString> purged = changes.purgedSince(id.collection(), whole.keys(), id.place());
            Optional<PrivateSet> rest = whole.without(purged::contains).match(set.bytes());
            if (expiry.isPresent() && rest.isPresent() && now.isCommitted(id.block()) && !changes.isStored(id)) {
                changes.store(id, rest.get(), expiry.getAsLong());
                imported++;
            }
        });
    }

    /** A Go peer that joins anew takes only whole write sets from a hand-back, so the rest of a trimmed one reaches it only in its own files. */
    private boolean endsWayBack(SetId id, PrivateSet ours, boolean hasPurgedKey) {
        return task.isWayBack()
                && task.purgedHeight() > id.block()
                && (hasPurgedKey || task.precedesDeletion())
                && ours.writes().stream().anyMatch(write -> isCurrent(id.collection(), write))
                && isValid(id.place())
                && hashes(id)
                        .map(hashed -> !HeldSets.isComplete(ours.bytes(), hashed))
                        .orElse(hasPurgedKey);
    }

    @Override
    public void uncommitted(PrivateWriteSet push) {
        PrivateSet set = PrivateSet.read(push.writes()).orElse(null);
        if (set == null) {
            return;
        }
        Optional<TransactionPosition> place =
                tables.chain.positionOf(push.transaction()).filter(found -> now.isCommitted(found.block()));
        if (place.isPresent()) {
            compare(new SetId(new Height(place.get().block(), place.get().index()), push.collection()), set, false);
        } else if (now.store().hasTransaction(push.transaction())) {
            // The transaction precedes the snapshot.
            for (PrivateSet.Write write : set.writes()) {
                value(push.collection(), write.key(), write.value());
                predatesSnapshot |= !isCurrent(push.collection(), write);
            }
        } else if (notePurges(push.collection(), set.keyHashes(), Height.ofBlock(push.height()))
                .isEmpty()) {
            keep(push);
        }
    }

    /** The transient store itself removes a write set that names a purged key, or that the chain has left behind. */
    private void keep(PrivateWriteSet push) {
        boolean isOutdated = push.height() > 0 && now.height() - push.height() > 2L * tables.settings.retention();
        if (isOutdated || tables.pushed.has(push.transaction(), push.collection(), Sha256.of(push.writes()))) {
            return;
        }
        hasPushes = true;
        boolean mayBePurged = push.height() < historyStart;
        predatesSnapshot |= mayBePurged;
        if ((mayBePurged || (task.precedesDeletion() && !pushes.test(push))) && lackingPushes.size() < MAX_COUNTED) {
            lackingPushes.add(push.transaction());
        }
    }

    @Override
    public void value(Space collection, ByteString key, ByteString bytes) {
        PlainValue value = new PlainValue(collection, key, bytes);
        recover(value);
        ByteString keyHash = Sha256.of(value.key());
        StateEntry entry = tables.state.get(value.collection(), keyHash);
        if (entry != null && entry.value().equals(Sha256.of(value.value()))) {
            var unused = hasExpired(new SetId(entry.version(), value.collection()));
        } else {
            // The row does not say when it was written, so it may be as old as the channel.
            var unusedKeys = notePurges(value.collection(), Set.of(keyHash), Height.ofBlock(0));
            var unused = hasExpired(new SetId(Height.ofBlock(0), value.collection()));
        }
        if (hasMissing) {
            offerAlone(value, keyHash);
        }
    }

    /** The value may be all that is left of a write set. */
    private void offerAlone(PlainValue value, ByteString keyHash) {
        byte[] row = StateKeys.entry(value.collection(), keyHash);
        ByteString valueHash = Sha256.of(value.value());
        for (byte[] mention : tables.chain.use(open -> TableRows.keys(open, Table.PRIVATE_KEYS, row))) {
            if (PrivateRows.isMention(mention, row)) {
                SetId id = new SetId(PrivateRows.placeOfMention(mention), value.collection());
                if (tables.note(id)
                        .filter(note ->
                                valueHash.equals(note.expected().writes().get(keyHash)))
                        .isPresent()) {
                    committed(id, value.asWrite());
                }
            }
        }
    }

    @Override
    public void unreadable() {
        isPartial = true;
    }

    private void recover(PlainValue value) {
        imported += value.recover(tables) ? 1 : 0;
    }

    private boolean isCurrent(Space collection, PrivateSet.Write write) {
        StateEntry entry = tables.state.get(collection, write.keyHash());
        return entry != null && !write.value().isEmpty() && entry.value().equals(write.valueHash());
    }

    /** Returns the keys that were purged at a place or later, and notes that the copy has them. */
    private Set<ByteString> notePurges(Space collection, Set<ByteString> keys, Height place) {
        return tables.chain.use(open -> {
            Set<ByteString> purged = PrivateBatch.purgedSince(open, collection, keys, place);
            if (!purged.isEmpty()) {
                boolean isEarlier = PrivateBatch.purgedSince(open, collection, purged, Height.ofBlock(task.height()))
                        .isEmpty();
                removed = removed.or(isEarlier ? Removed.PURGED_EARLIER : Removed.PURGED_SINCE);
            }
            return purged;
        });
    }

    /** Also notes that the copy has expired data, or when it will have. */
    private boolean hasExpired(SetId id) {
        long expiry = collections
                .at(id)
                .map(collection -> collection.expiry(id.block()))
                .orElse(0L);
        boolean isExpired = expiry != 0 && now.isCommitted(expiry);
        if (isExpired) {
            removed = removed.or(Removed.EXPIRED);
        } else if (expiry > 0) {
            nextExpiry = Math.min(nextExpiry, expiry);
        }
        return isExpired;
    }

    private boolean isValid(Height place) {
        return tables.chain
                .get(Table.VERDICTS, Keys.number(place.block()))
                .map(row -> ValidationResult.parse(row).codes())
                .filter(codes -> place.transaction() >= 0 && place.transaction() < codes.size())
                .filter(codes -> codes.byteAt((int) place.transaction()) == TxValidationCode.VALID_VALUE)
                .isPresent();
    }

    private Optional<HashedSet> hashes(SetId id) {
        return setsOf(id.block()).orElse(List.of()).stream()
                .filter(hashed -> hashed.in(id.block()).equals(id))
                .findFirst();
    }

    /** Returns nothing if the block is not here. */
    private Optional<List<HashedSet>> setsOf(long number) {
        if (number != loadedBlock) {
            loadedBlock = number;
            loadedSets = tables.chain
                    .block(number)
                    .map(stored -> HashedSet.of(tables.chain.parse(number, stored), index -> true));
        }
        return loadedSets;
    }

    private static void count(Set<SetId> sets, SetId id) {
        if (sets.size() < MAX_COUNTED) {
            sets.add(id);
        }
    }

    Result result() {
        List<String> losses = new ArrayList<>();
        if (!lacking.isEmpty()) {
            losses.add("private data of " + describe(lacking));
        }
        if (!lackingPushes.isEmpty()) {
            losses.add("private data of " + number(lackingPushes.size(), "uncommitted transaction"));
        }
        if (!trimmed.isEmpty()) {
            losses.add("the Go peer's copy of current keys that share a write set with a purged key, which a hand-back"
                    + " cannot return: " + describe(trimmed));
        }
        boolean awaitsExpiry = removed == Removed.NOTHING || !losses.isEmpty();
        return new Result(
                removed,
                isPartial,
                predatesSnapshot,
                losses,
                imported,
                task.purgedHeight(),
                awaitsExpiry ? Math.min(validUntil, nextExpiry) : validUntil,
                Optional.of(tables.counts.list()).filter(any -> hasPushes || !lacking.isEmpty()));
    }

    private static String describe(SortedSet<SetId> sets) {
        SetId first = sets.first();
        return number(sets.size(), "write set") + " (first in block " + first.block() + ", collection "
                + Printable.of(first.collection().collection().toStringUtf8()) + ")";
    }

    private static String number(int count, String noun) {
        return (count == MAX_COUNTED ? "at least " : "") + count + " " + noun + (count == 1 ? "" : "s");
    }
}
