package dev.grapevine.ledger.pvtstore;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.store.Expiry;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.RocksDBException;

/**
 * The effects of one block on private data, in the block's own batch: expired sets and purged keys go, and each transaction claims the sets
 * that were pushed for it. A set that is not at hand is noted as missing; nothing waits. Work that grows with the stored data is done
 * {@linkplain #prepare ahead of} that batch, and write sets that do not fit {@linkplain DeferredSets follow it}.
 *
 * <p>The peer stores the write sets of invalid transactions if it has them, but does not pull them after the commit.
 */
final class PrivateCommit {
    /** The block's batch takes so many bytes of write sets, or one larger write set. It also has their values. */
    private static final int MAX_SET_BYTES = 8 << 20;

    private final PrivateTables tables;
    private final PrivateBatch changes;
    private final ValidatedBlock block;
    private final Purges purges;
    private final EarlierCommit earlier;
    /** The stored write sets of an earlier commit that match this block. */
    private final Map<SetId, PrivateSet> retained = new HashMap<>();

    private final List<MissingSet> missing = new ArrayList<>();

    private final Map<SetId, HashedSet> deferred = new HashMap<>();
    private long setBytes;

    PrivateCommit(PrivateTables tables, PrivateBatch changes, ValidatedBlock block, Purges purges)
            throws RocksDBException {
        this.tables = tables;
        this.changes = changes;
        this.block = block;
        this.purges = purges;
        this.earlier = new EarlierCommit(tables, changes, block);
    }

    /** Does the work that comes ahead of a block's batch, and returns the purges that the batch has to complete. */
    static Purges prepare(PrivateTables tables, ValidatedBlock block) {
        tables.deferred.finish();
        RemovedBlocks.abandonIfReplaced(tables, block);
        int retention = tables.settings.retention();
        if (block.number() % retention == 0 && block.number() >= 2L * retention) {
            Set<ByteString> claiming = transactions(block.privateSets());
            tables.pushed.removeIf(push -> Long.compareUnsigned(push.height(), block.number() - retention) < 0
                    && !claiming.contains(
                            PrivateRows.transactionOfNote(push.row().toByteArray())));
        }
        Purges purges = new Purges(tables, block.number(), block.privateSets());
        purges.trimAhead();
        return purges;
    }

    private static Set<ByteString> transactions(Collection<HashedSet> sets) {
        return sets.stream().map(HashedSet::id).collect(Collectors.toSet());
    }

    /** Adds everything to the batch. */
    void add() throws RocksDBException {
        reviewEarlierCommit();
        removeValues();
        removeExpiredSets();
        purges.add(changes);
        for (HashedSet set : block.privateSets()) {
            if (!deferred.containsKey(set.in(block.number()))) {
                claim(set);
            }
        }
        new RenewedHashes(tables, changes, block).add();
        if (earlier.isRepeated()) {
            new OutlivedValues(tables.chain, changes, block, deferredValues()).add();
        }
        removePushes();
        for (CollectionHistory.Change change : block.collections()) {
            followMembers(change);
        }
        if (!deferred.isEmpty()) {
            changes.stateWrite.continueWith(tables.deferred::tryFinish);
        }
        if (!missing.isEmpty()) {
            tables.tell(listener -> listener.missing(missing));
        }
    }

    /** Keeps the rows of an earlier commit that belong to this block's write sets, and discards all others. */
    private void reviewEarlierCommit() throws RocksDBException {
        Set<SetId> stale = new HashSet<>(earlier.sets());
        for (HashedSet hashed : block.privateSets()) {
            SetId id = hashed.in(block.number());
            if (stale.contains(id) && retain(hashed, id)) {
                stale.remove(id);
            }
        }
        for (SetId id : stale) {
            earlier.discard(id);
        }
    }

    private boolean retain(HashedSet hashed, SetId id) throws RocksDBException {
        ExpectedSet expected = expected(hashed, id);
        Definition.Collection collection = hashed.collection();
        long expiry = collection == null ? 0 : collection.expiry(block.number());
        Optional<PrivateSet> set = earlier.matching(id, expected);
        if (set.isPresent()) {
            if (takeRoom(set.get())) {
                retained.put(id, set.get());
            } else {
                defer(hashed, note(hashed, expiry, expected));
            }
            changes.storeAgain(id, set.get(), expiry);
            return true;
        }
        Optional<MissingNote> note = changes.note(id)
                .filter(found -> hashed.valid() && found.transaction().equals(hashed.id()) && !changes.isStored(id));
        if (note.isPresent()) {
            changes.noteMissing(id, new MissingNote(hashed.id(), note.get().since(), expiry, expected));
        }
        return note.isPresent();
    }

    /** A plain value goes with its hash. */
    private void removeValues() throws RocksDBException {
        for (var space : block.updates().spaces().entrySet()) {
            if (!space.getKey().isPublic()) {
                for (var change : space.getValue().entrySet()) {
                    if (change.getValue().isDeletion()) {
                        changes.removeValue(space.getKey(), change.getKey());
                    }
                }
            }
        }
        for (Expiry expired : block.expired()) {
            changes.removeValue(expired.space(), expired.key());
        }
    }

    private void removeExpiredSets() throws RocksDBException {
        // An endorser from outside the collection has no set, and has had the bytes in its transient store.
        Set<Space> collections =
                block.expired().stream().map(Expiry::space).collect(Collectors.toCollection(HashSet::new));
        for (byte[] expiry : TableRows.keys(changes.open, Table.PRIVATE_EXPIRIES, Keys.number(block.number()))) {
            SetId set = PrivateRows.expiring(expiry);
            changes.batch.delete(changes.open.of(Table.PRIVATE_EXPIRIES), expiry);
            if (changes.note(set).isPresent()) {
                tables.surveyed.remove(set.collection());
            }
            changes.remove(set);
            collections.add(set.collection());
        }
        for (Space collection : collections) {
            Erasure.orderAfterExpiry(changes, collection, tables.now());
        }
    }

    private void claim(HashedSet hashed) throws RocksDBException {
        SetId id = hashed.in(block.number());
        Definition.Collection collection = hashed.collection();
        Optional<PrivateSet> set = Optional.ofNullable(retained.get(id));
        if (set.isEmpty() && collection != null && tables.keeps(collection)) {
            ExpectedSet expected = expected(hashed, id);
            set = tables.pushed
                    .find(
                            changes.open,
                            hashed.id(),
                            id.collection(),
                            hashed.hashes().privateHash())
                    .flatMap(expected::match);
            if (set.isPresent() && !takeRoom(set.get())) {
                MissingNote note = note(hashed, collection.expiry(block.number()), expected);
                defer(hashed, note);
                if (hashed.valid()) {
                    changes.noteMissing(id, note);
                }
                return;
            }
            if (set.isPresent()) {
                changes.store(id, set.get(), collection.expiry(block.number()));
            } else if (hashed.valid()) {
                noteMissing(hashed, collection, expected);
            }
        }
        if (set.isPresent() && hashed.valid()) {
            changes.putValues(id.collection(), set.get(), key -> block.updates().get(id.collection(), key));
        }
    }

    private boolean takeRoom(PrivateSet set) {
        int size = set.bytes().size();
        boolean fits = size == 0 || setBytes == 0 || setBytes + size <= MAX_SET_BYTES;
        setBytes += fits ? size : 0;
        return fits;
    }

    private MissingNote note(HashedSet hashed, long expiry, ExpectedSet expected) {
        return new MissingNote(hashed.id(), tables.now().getEpochSecond(), expiry, expected);
    }

    private void defer(HashedSet hashed, MissingNote note) throws RocksDBException {
        SetId id = hashed.in(block.number());
        deferred.put(id, hashed);
        tables.deferred.add(changes, id, hashed, note);
    }

    /** Returns the values that deferred write sets will bring. */
    private Set<OutlivedValues.Value> deferredValues() {
        return deferred.values().stream()
                .filter(HashedSet::valid)
                .map(HashedSet::hashes)
                .flatMap(hashes -> hashes.writes().stream()
                        .map(write -> new OutlivedValues.Value(hashes.space(), write.key(), write.value())))
                .collect(Collectors.toSet());
    }

    /** After a rebuild or a rollback, the marks of later purges are there already, and their keys must not come back with an expired set. */
    private ExpectedSet expected(HashedSet hashed, SetId id) throws RocksDBException {
        ExpectedSet whole = ExpectedSet.of(hashed.hashes());
        Set<ByteString> later =
                earlier.isRepeated() ? changes.purgedSince(id.collection(), whole.keys(), id.place()) : Set.of();
        return whole.without(key -> purges.isPurged(id, key) || later.contains(key));
    }

    /** An earlier commit's note keeps its time. The listeners are told of it too, because the list shows no block beyond the state. */
    private void noteMissing(HashedSet hashed, Definition.Collection collection, ExpectedSet expected)
            throws RocksDBException {
        MissingSet set = hashed.missingIn(block.number(), collection, tables.now());
        if (changes.note(set.id()).isEmpty()) {
            changes.noteMissing(
                    set.id(), new MissingNote(hashed.id(), set.since().getEpochSecond(), set.expiry(), expected));
        }
        if (!expected.keys().isEmpty()) {
            missing.add(set);
        }
    }

    private void removePushes() throws RocksDBException {
        for (ByteString transaction :
                Sets.difference(transactions(block.privateSets()), transactions(deferred.values()))) {
            tables.pushed.remove(changes.open, changes.batch, transaction);
        }
    }

    /** An organisation that becomes a member of a collection is entitled to all its old sets. */
    private void followMembers(CollectionHistory.Change change) throws RocksDBException {
        Map<ByteString, Definition.Collection> before =
                CollectionVersions.read(changes.open, change.chaincode()).newest();
        boolean admitted = CollectionVersions.parse(change.definition(), change.chaincode()).entrySet().stream()
                .filter(collection -> before.containsKey(collection.getKey()) && tables.keeps(collection.getValue()))
                .anyMatch(collection -> !tables.keeps(Objects.requireNonNull(before.get(collection.getKey()))));
        if (admitted) {
            tables.surveyed.clear();
            MissingScan.order(changes, tables.chain.conditions());
        }
        tables.tell(PrivateDataListener::listChanged);
    }
}
