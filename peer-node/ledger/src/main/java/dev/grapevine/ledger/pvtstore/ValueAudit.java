package dev.grapevine.ledger.pvtstore;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Compares a ledger's private values with the hashes in its state, in both directions. Each hash that the peer is entitled to must have its value,
 * or a write set that is listed as missing. Each value must have a hash. The audit reads in slices with a snapshot each, so commits go on.
 *
 * <p>A value is lost if no write set can bring it, which happens only after a change of its key's endorsement policy.
 * With {@code blockToLive}, the change extends the key's life, and the value outlives the write set that wrote it. A
 * peer that never had the value, or whose only copy is damaged, cannot get it. After a join from a snapshot, the value
 * counts as missing until its key expires. A takeover, a rebuild and a rollback keep such a value, and so does a repair
 * that has the newest blocks.
 *
 * <p>Without {@code blockToLive}, a peer cannot get the value if it lacks the block that wrote it, and the policy was
 * changed before the peer's snapshot or before its organisation joined the collection.
 *
 * <p>The reason is that a change of policy gives the key a new version without writing the value again. Peers exchange
 * only write sets, so a peer that lacks the value needs the older write set that contains it.
 */
public final class ValueAudit {
    private static final int SLICE_ROWS = 1000;
    private static final int SLICE_BYTES = 4 << 20;
    private static final int REMEMBERED_KEYS = 30_000;
    private static final byte[] NO_BYTES = new byte[0];

    private final RocksStateStore state;
    private final BlockStore chain;
    private final Predicate<SetId> entitled;
    private final @Nullable PrivateTables tables;
    private final PrivateStateAudit.Builder result = PrivateStateAudit.newBuilder();
    private final List<byte[]> withoutHash = new ArrayList<>();

    /** The keys of a write set are scattered over the state, and its note must not be parsed for each of them. */
    private final Cache<SetId, Set<ByteString>> renewedKeys = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(REMEMBERED_KEYS)
            .weigher((SetId set, Set<ByteString> keys) -> 1 + keys.size())
            .build();

    private long fullHeight;
    private long bytes;

    private ValueAudit(RocksStateStore state, Predicate<SetId> entitled, @Nullable PrivateTables tables) {
        this.state = state;
        this.chain = state.chain();
        this.entitled = entitled;
        this.tables = tables;
    }

    /** Audits a ledger that follows its blocks, and erases the values without a hash. */
    static ValueAudit of(PrivateTables tables, CurrentState now) {
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        return new ValueAudit(tables.state, set -> collections.since(set).anyMatch(tables::keeps), tables);
    }

    /** Audits a closed ledger without knowing its organisation, which is entitled to the write sets that the ledger stores or lists. */
    public static ValueAudit ofClosed(RocksStateStore state) {
        return new ValueAudit(state, set -> false, null);
    }

    /** Sets the height of a new ledger's predecessor, which its own files do not record yet. */
    ValueAudit expecting(long height) {
        fullHeight = height;
        return this;
    }

    private record Slice(RocksTables open, ReadOptions options, RocksIterator rows, long height) {
        byte @Nullable [] get(Table table, byte[] key) throws RocksDBException {
            return open.db().get(open.of(table), options, key);
        }
    }

    private interface RowCheck {
        /** Checks the current row, and moves on. */
        void check(Slice slice) throws RocksDBException;
    }

    /** Runs the audit once. {@code read} gets the bytes of each slice, and may wait or throw. */
    public PrivateStateAudit run(LongConsumer read) {
        return walk(Table.STATE, this::checkHash, read)
                .or(() -> walk(Table.PRIVATE_KEYS, this::checkValue, read))
                .map(obstacle -> PrivateStateAudit.newBuilder().setObstacle(obstacle))
                .orElse(result)
                .build();
    }

    /** Returns the obstacle that has ended the walk, if there was one. */
    private Optional<String> walk(Table table, RowCheck check, LongConsumer read) {
        for (Optional<byte[]> next = Optional.of(NO_BYTES); next.isPresent(); ) {
            List<String> obstacle = new ArrayList<>(1);
            byte[] start = next.get();
            bytes = 0;
            try (StateSnapshot snapshot = state.betweenCommits(() -> {
                obstacle().ifPresent(obstacle::add);
                return state.snapshot();
            })) {
                if (!obstacle.isEmpty()) {
                    return Optional.of(obstacle.get(0));
                }
                next = slice(snapshot, table, start, check);
            }
            eraseValuesWithoutHash();
            read.accept(bytes);
        }
        return Optional.empty();
    }

    /** Until the state has caught up, it lacks the hashes of later values. Call this between two commits. */
    private Optional<String> obstacle() {
        long needed = Math.max(fullHeight, Math.max(chain.height(), chain.preResetHeight()));
        if (state.savepoint().height() < needed) {
            return Optional.of("only " + state.savepoint().height() + " of " + needed + " blocks are validated");
        }
        return MissingScan.isDone(chain)
                ? Optional.empty()
                : Optional.of("the search for missing private data has not ended");
    }

    /** Returns the key at which the next slice begins. */
    private Optional<byte[]> slice(StateSnapshot snapshot, Table table, byte[] start, RowCheck check) {
        long height = snapshot.height();
        return snapshot.read((open, options) -> {
            try (RocksIterator rows = open.db().newIterator(open.of(table), options.setFillCache(false))) {
                Slice slice = new Slice(open, options, rows, height);
                rows.seek(start);
                for (int seen = 0; seen < SLICE_ROWS && bytes < SLICE_BYTES && rows.isValid(); seen++) {
                    bytes += rows.key().length;
                    check.check(slice);
                }
                rows.status();
                return rows.isValid() ? Optional.of(rows.key()) : Optional.empty();
            }
        });
    }

    private void checkHash(Slice slice) throws RocksDBException {
        byte[] key = slice.rows().key();
        Space collection = Space.ofQualifiedName(StateKeys.space(key));
        if (collection.isPublic()) {
            slice.rows().seek(StateKeys.end(StateKeys.space(key)));
            return;
        }
        StateEntry hashed = StateKeys.entry(slice.rows().value());
        byte[] value = slice.get(Table.PRIVATE_KEYS, key);
        bytes += value == null ? 0 : value.length;
        ByteString keyHash = StateKeys.key(key);
        SetId set = new SetId(hashed.version(), collection);
        if (PrivateRows.matches(value, hashed)) {
            result.setPresent(result.getPresent() + 1);
        } else if (slice.get(Table.PRIVATE_KEYS, PrivateRows.mention(collection, keyHash, set.place())) != null
                || entitled.test(set)) {
            addLacking(slice, set, keyHash, hashed);
        }
        slice.rows().next();
    }

    private void addLacking(Slice slice, SetId set, ByteString keyHash, StateEntry hashed) throws RocksDBException {
        if (isListed(slice, set, keyHash, hashed) || slice.get(Table.NOTES, DeferredSets.row(set)) != null) {
            result.setMissing(result.getMissing() + 1);
            return;
        }
        result.setLost(result.getLost() + 1);
        if (result.getLostValuesCount() < PrivateSalvage.MAX_LISTED) {
            result.addLostValuesBuilder()
                    .setChaincode(set.collection().namespace().toStringUtf8())
                    .setCollection(set.collection().collection().toStringUtf8())
                    .setKeyHash(keyHash)
                    .setBlock(set.block())
                    .setTransaction(set.place().transaction());
        }
    }

    /** The value belongs to the write set of the key's version or, after a change of metadata, to an earlier one. */
    private boolean isListed(Slice slice, SetId set, ByteString keyHash, StateEntry hashed) throws RocksDBException {
        if (renewedKeys(slice, set).filter(keys -> !keys.contains(keyHash)).isPresent()) {
            return true;
        }
        byte[] ofValue = StateKeys.entry(set.collection(), keyHash);
        return TableRows.any(slice.open(), slice.options(), Table.PRIVATE_KEYS, ofValue, ofValue, mention -> {
            if (!PrivateRows.isMention(mention, ofValue)
                    || PrivateRows.placeOfMention(mention).compareTo(set.place()) >= 0) {
                return false;
            }
            SetId earlier = new SetId(PrivateRows.placeOfMention(mention), set.collection());
            byte[] note = slice.get(Table.PRIVATE_MISSING, PrivateRows.set(earlier));
            return note != null
                    && hashed.value()
                            .equals(MissingNote.parse(note).expected().writes().get(keyHash));
        });
    }

    /** Returns the keys of which a missing write set has only the metadata, and not the value; empty if the write set is not listed. */
    private Optional<Set<ByteString>> renewedKeys(Slice slice, SetId set) throws RocksDBException {
        Set<ByteString> keys = renewedKeys.getIfPresent(set);
        if (keys == null) {
            byte[] note = slice.get(Table.PRIVATE_MISSING, PrivateRows.set(set));
            if (note == null) {
                return Optional.empty();
            }
            ExpectedSet expected = MissingNote.parse(note).expected();
            keys = Sets.difference(expected.metadata(), expected.writes().keySet())
                    .immutableCopy();
            renewedKeys.put(set, keys);
        }
        return Optional.of(keys);
    }

    private void checkValue(Slice slice) throws RocksDBException {
        byte[] key = slice.rows().key();
        // An invalid transaction can name a shorter key hash, whose empty mention is as long as the key of a value.
        boolean isValue =
                StateKeys.key(key).size() == Sha256.LENGTH && slice.rows().value(new byte[1]) > Integer.BYTES;
        if (isValue && slice.get(Table.STATE, key) == null && !awaitsItsBlock(slice, key)) {
            withoutHash.add(key);
        }
        slice.rows().next();
    }

    /** The write sets of removed blocks stay after a rollback that the operator has ended early, and so do their values. */
    private static boolean awaitsItsBlock(Slice slice, byte[] ofValue) throws RocksDBException {
        byte[] from = PrivateRows.join(ofValue, PrivateRows.place(Height.ofBlock(slice.height())));
        return TableRows.any(
                slice.open(),
                slice.options(),
                Table.PRIVATE_KEYS,
                ofValue,
                from,
                row -> PrivateRows.isMention(row, ofValue));
    }

    private void eraseValuesWithoutHash() {
        if (tables == null) {
            result.setWithoutHash(result.getWithoutHash() + withoutHash.size());
        } else if (!withoutHash.isEmpty()) {
            tables.write(this::erase);
        }
        withoutHash.clear();
    }

    /** A commit or a rebuild may have come between the slice and this write. */
    private void erase(PrivateBatch changes) throws RocksDBException {
        for (byte[] row : withoutHash) {
            Space collection = Space.ofQualifiedName(StateKeys.space(row));
            if (obstacle().isEmpty() && state.get(collection, StateKeys.key(row)) == null) {
                changes.removeValue(collection, StateKeys.key(row));
                Erasure.orderForKey(changes, collection, StateKeys.key(row));
                result.setErased(result.getErased() + 1);
            }
        }
    }
}
