package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.pvtstore.rows.MissingIndex;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateWrite;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Changes of private data on their way into the database. A set is either stored or noted as missing; both kinds have a mention for each of
 * their keys, by which a purge finds them, and a row that makes them expire.
 */
final class PrivateBatch {
    private static final byte[] NOTHING = new byte[0];

    final RocksTables open;
    final WriteBatch batch;
    final MissingCounts.Tally counts;
    final StateWrite stateWrite;
    /** The notes that this batch has changed, which the database does not show yet. */
    private final Map<SetId, Optional<MissingNote>> notes = new HashMap<>();

    private final Set<SetId> removed = new HashSet<>();
    private final Set<ByteString> removedValues = new TreeSet<>(KeyOrder.BYTES);

    PrivateBatch(StateWrite stateWrite, MissingCounts counts) {
        this.stateWrite = stateWrite;
        this.open = stateWrite.open();
        this.batch = stateWrite.batch();
        this.counts = counts.tally(open);
    }

    Optional<PrivateSet> stored(SetId set) throws RocksDBException {
        return storedBytes(set).flatMap(PrivateSet::read);
    }

    Optional<ByteString> storedBytes(SetId set) throws RocksDBException {
        byte[] bytes = removed.contains(set) ? null : TableRows.get(open, Table.PRIVATE_SETS, PrivateRows.set(set));
        return Optional.ofNullable(bytes).map(UnsafeByteOperations::unsafeWrap);
    }

    /** Returns the size of a write set's row, or else of its note; -1 if it has neither. */
    static int size(RocksTables open, SetId set) throws RocksDBException {
        int stored = open.db().get(open.of(Table.PRIVATE_SETS), PrivateRows.set(set), NOTHING);
        return stored >= 0 ? stored : open.db().get(open.of(Table.PRIVATE_MISSING), PrivateRows.set(set), NOTHING);
    }

    boolean isStored(SetId set) {
        return open.db().keyExists(open.of(Table.PRIVATE_SETS), PrivateRows.set(set));
    }

    Optional<MissingNote> note(SetId set) throws RocksDBException {
        Optional<MissingNote> changed = notes.get(set);
        return changed != null
                ? changed
                : Optional.ofNullable(TableRows.get(open, Table.PRIVATE_MISSING, PrivateRows.set(set)))
                        .map(MissingNote::parse);
    }

    /** Stores a set in place of its note, if it has one. */
    void store(SetId id, PrivateSet set, long expiry) throws RocksDBException {
        removeNote(id);
        batch.put(open.of(Table.PRIVATE_SETS), PrivateRows.set(id), set.bytes().toByteArray());
        index(id, set.keyHashes(), expiry);
    }

    /** Replaces a stored write set by a part of it. Its expiry and the mentions of the remaining keys are there already. */
    void shorten(SetId id, ByteString rest) throws RocksDBException {
        if (note(id).isPresent()) {
            // The note goes, and takes the mentions with it.
            store(id, PrivateSet.read(rest).orElseThrow(), 0);
        } else {
            batch.put(open.of(Table.PRIVATE_SETS), PrivateRows.set(id), rest.toByteArray());
        }
    }

    /** As {@link #store}, for a write set that has its row. The row is written only if the write set has lost keys since. */
    void storeAgain(SetId id, PrivateSet set, long expiry) throws RocksDBException {
        if (open.db().get(open.of(Table.PRIVATE_SETS), PrivateRows.set(id), NOTHING)
                == set.bytes().size()) {
            removeNote(id);
            index(id, set.keyHashes(), expiry);
        } else {
            remove(id);
            store(id, set, expiry);
        }
    }

    /** Notes a set as missing. A set of which every key is purged is known without asking anybody, and is stored as an empty set. */
    void noteMissing(SetId id, MissingNote note) throws RocksDBException {
        Set<ByteString> keys = note.expected().keys();
        if (keys.isEmpty()) {
            store(id, PrivateSet.EMPTY, note.expiry());
            return;
        }
        removeNote(id);
        counts.add(id, note.since(), 1);
        MissingIndex.add(open, batch, id);
        putNote(id, note, keys);
    }

    /**
     * Adds the value hashes of some keys to a missing write set whose block is not here. A note that was made from the block stays as it is,
     * because the state does not show whether a transaction wrote a key's value or only its metadata.
     */
    void noteHashes(SetId id, Map<ByteString, ByteString> hashes, long expiry, Instant now) throws RocksDBException {
        MissingNote note = note(id).orElse(null);
        if (note == null) {
            noteMissing(
                    id,
                    new MissingNote(ByteString.EMPTY, now.getEpochSecond(), expiry, ExpectedSet.NOTHING.with(hashes)));
        } else if (note.transaction().isEmpty()) {
            putNote(id, note.expecting(note.expected().with(hashes)), hashes.keySet());
        }
    }

    private void putNote(SetId id, MissingNote note, Set<ByteString> newKeys) throws RocksDBException {
        notes.put(id, Optional.of(note));
        batch.put(open.of(Table.PRIVATE_MISSING), PrivateRows.set(id), note.toBytes());
        index(id, newKeys, note.expiry());
    }

    private void index(SetId id, Set<ByteString> keys, long expiry) throws RocksDBException {
        for (ByteString key : keys) {
            batch.put(open.of(Table.PRIVATE_KEYS), PrivateRows.mention(id.collection(), key, id.place()), NOTHING);
        }
        if (expiry != 0) {
            batch.put(open.of(Table.PRIVATE_EXPIRIES), PrivateRows.expiry(expiry, id), NOTHING);
        }
    }

    private void removeNote(SetId id) throws RocksDBException {
        Optional<MissingNote> note = note(id);
        if (note.isPresent()) {
            notes.put(id, Optional.empty());
            counts.add(id, note.get().since(), -1);
            MissingIndex.remove(open, batch, id);
            batch.delete(open.of(Table.PRIVATE_MISSING), PrivateRows.set(id));
            removeMentions(id, note.get().expected().keys());
        }
    }

    void removeMentions(SetId id, Set<ByteString> keys) throws RocksDBException {
        for (ByteString key : keys) {
            batch.delete(open.of(Table.PRIVATE_KEYS), PrivateRows.mention(id.collection(), key, id.place()));
        }
    }

    /** Removes a set, stored or missing. */
    void remove(SetId id) throws RocksDBException {
        removeNote(id);
        removeMentions(id, stored(id).map(PrivateSet::keyHashes).orElse(Set.of()));
        batch.delete(open.of(Table.PRIVATE_SETS), PrivateRows.set(id));
        removed.add(id);
        Erasure.include(this, id);
    }

    /**
     * Makes those values of a set readable whose hashes the state has. Older values leave the state alone.
     *
     * @param hashed the entry of a key hash in the state; null for none
     * @return the plain keys of these values
     */
    List<ByteString> putValues(Space collection, PrivateSet set, Function<ByteString, @Nullable StateEntry> hashed)
            throws RocksDBException {
        List<ByteString> keys = new ArrayList<>();
        for (PrivateSet.Write write : set.writes()) {
            StateEntry entry = hashed.apply(write.keyHash());
            if (entry != null && !write.value().isEmpty() && write.valueHash().equals(entry.value())) {
                putValue(collection, write.keyHash(), write.key(), write.value());
                keys.add(write.key());
            }
        }
        return keys;
    }

    void putValue(Space collection, ByteString keyHash, ByteString key, ByteString value) throws RocksDBException {
        batch.put(open.of(Table.PRIVATE_KEYS), StateKeys.entry(collection, keyHash), PrivateRows.value(key, value));
        stateWrite.reportPrivate(collection, key, value);
    }

    /** Removes the value of a key hash. Few hashes have a value here, and a tombstone takes space too. */
    void removeValue(Space collection, ByteString keyHash) throws RocksDBException {
        byte[] key = StateKeys.entry(collection, keyHash);
        byte[] row = TableRows.get(open, Table.PRIVATE_KEYS, key);
        if (row != null) {
            batch.delete(open.of(Table.PRIVATE_KEYS), key);
            removedValues.add(UnsafeByteOperations.unsafeWrap(key));
            stateWrite.reportPrivate(collection, PrivateRows.keyOf(row), ByteString.EMPTY);
        }
    }

    /** Returns whether the database has this row of a value, and this batch has not removed it. */
    boolean keepsValue(byte[] key, byte[] row) throws RocksDBException {
        return !removedValues.contains(UnsafeByteOperations.unsafeWrap(key))
                && Arrays.equals(row, TableRows.get(open, Table.PRIVATE_KEYS, key));
    }

    void markPurged(Space collection, ByteString keyHash, Height place) throws RocksDBException {
        batch.put(open.of(Table.PRIVATE_KEYS), PrivateRows.mention(collection, keyHash, place), PrivateRows.purged());
    }

    /** Those of some key hashes that were purged at a place or later. A purge leaves no earlier mention, so its mark is the next row. */
    Set<ByteString> purgedSince(Space collection, Set<ByteString> keyHashes, Height place) throws RocksDBException {
        return purgedSince(open, collection, keyHashes, place);
    }

    static Set<ByteString> purgedSince(RocksTables open, Space collection, Set<ByteString> keyHashes, Height place)
            throws RocksDBException {
        Set<ByteString> purged = new HashSet<>();
        for (ByteString keyHash : keyHashes) {
            byte[] from = PrivateRows.mention(collection, keyHash, place);
            if (TableRows.first(open, Table.PRIVATE_KEYS, StateKeys.entry(collection, keyHash), from)
                    .filter(PrivateRows::isPurgeMark)
                    .isPresent()) {
                purged.add(keyHash);
            }
        }
        return purged;
    }
}
