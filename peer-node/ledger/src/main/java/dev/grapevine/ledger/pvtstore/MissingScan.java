package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Finds the sets of old blocks that this peer should have and has neither stored nor noted: after its organisation has become a member of a
 * collection, after joining with a snapshot, and in a ledger of a version that noted nothing. The scan goes through the blocks from the newest
 * down, so that it meets each purge before the sets concerned, and then through the hashes that a snapshot brought. Its position is a row, so
 * it goes on after a restart.
 */
final class MissingScan {
    private static final byte[] POSITION = "missing-scan".getBytes(StandardCharsets.UTF_8);
    private static final byte[] DONE = new byte[0];
    private static final String UNFINISHED = "the search reads its old blocks";
    private static final int BLOCKS_A_STEP = 100;
    private static final int KEYS_A_STEP = 500;

    private final PrivateTables tables;
    private final Supplier<CurrentState> state;

    MissingScan(PrivateTables tables, Supplier<CurrentState> state) {
        this.tables = tables;
        this.state = state;
    }

    /** Has the scan begin anew. */
    static void order(PrivateBatch changes, Conditions conditions) throws RocksDBException {
        changes.batch.delete(changes.open.of(Table.NOTES), POSITION);
        ImportRecord.delete(changes);
        conditions.raise(Condition.SCANNING, UNFINISHED);
    }

    /** Sets the channel's condition from the stored position, while nothing is committed. */
    static void report(PrivateTables tables) {
        tables.chain
                .conditions()
                .set(Condition.SCANNING, isDone(tables.chain) ? Optional.empty() : Optional.of(UNFINISHED));
    }

    /** The number of the lowest block that is scanned, followed by the next key of the state; null before the first step. */
    private byte @Nullable [] position() {
        return tables.chain.get(Table.NOTES, POSITION).orElse(null);
    }

    /** Whether the note of a set is complete. Those of a snapshot gather their keys until the scan ends. */
    Predicate<SetId> complete() {
        boolean done = isDone(tables.chain);
        return set -> done || set.place().block() >= tables.chain.base().height();
    }

    /** Whether the scan is over, so that every set which this peer lacks has its note. */
    static boolean isDone(BlockStore chain) {
        return Arrays.equals(chain.get(Table.NOTES, POSITION).orElse(null), DONE);
    }

    static boolean isDone(StateSnapshot snapshot) {
        return Arrays.equals(snapshot.get(Table.NOTES, POSITION).orElse(null), DONE);
    }

    /** Whether the missing sets of a committed block have their notes by now. */
    boolean hasPassed(long block) {
        byte[] position = position();
        return position != null && (Arrays.equals(position, DONE) || block >= Keys.number(position));
    }

    /** Does a piece of the scan; false if nothing was left to do. */
    boolean step() {
        CurrentState now = state.get();
        byte[] position = now.store()
                .betweenCommits(() -> Optional.ofNullable(position()))
                .orElse(null);
        if (Arrays.equals(position, DONE)) {
            return false;
        }
        // Blocks that are not worked into the state yet will note their own sets.
        long end = position == null ? now.height() : Math.min(Keys.number(position), now.height());
        if (position == null) {
            advance(null, changes -> Keys.number(now.height()));
        } else if (end > Math.max(1, tables.chain.base().height())) {
            scanBlocks(now, position, end);
        } else {
            advance(position, changes -> scanState(changes, now, position));
        }
        return true;
    }

    private interface Step {
        /** Returns the next position. */
        byte[] add(PrivateBatch changes) throws RocksDBException;
    }

    /** Writes a step, unless the scan has been ordered anew meanwhile. */
    private void advance(byte @Nullable [] from, Step step) {
        tables.state.exclusively(() -> {
            if (Arrays.equals(position(), from)) {
                tables.write(changes -> changes.batch.put(changes.open.of(Table.NOTES), POSITION, step.add(changes)));
                report(tables);
            }
        });
    }

    /** Goes down to the next block that has sets. Parsing happens outside the lock, so commits go on. */
    private void scanBlocks(CurrentState now, byte[] position, long end) {
        long lowest =
                Math.max(end - BLOCKS_A_STEP, Math.max(1, tables.chain.base().height()));
        long number = end;
        List<HashedSet> sets = List.of();
        while (sets.isEmpty() && number > lowest) {
            number--;
            sets = validSets(number);
        }
        long block = number;
        List<HashedSet> found = sets;
        advance(position, changes -> {
            noteBlock(changes, now, block, found);
            return Keys.number(block);
        });
    }

    private List<HashedSet> validSets(long number) {
        return tables.chain
                .block(number)
                .map(stored -> tables.chain.parse(number, stored))
                .map(MissingScan::validSets)
                .orElse(List.of());
    }

    static List<HashedSet> validSets(Block block) {
        ByteString codes = block.getMetadata().getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
        return HashedSet.of(
                block, index -> index < codes.size() && codes.byteAt(index) == TxValidationCode.VALID_VALUE);
    }

    private void noteBlock(PrivateBatch changes, CurrentState now, long block, List<HashedSet> sets)
            throws RocksDBException {
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        Purges purges = new Purges(tables, block, sets);
        purges.mark(changes);
        for (HashedSet set : sets) {
            SetId id = set.in(block);
            OptionalLong expiry = expiryIfLacking(changes, now, collections, id);
            if (expiry.isPresent() && changes.note(id).isEmpty()) {
                ExpectedSet whole = ExpectedSet.of(set.hashes());
                Set<ByteString> purged = changes.purgedSince(id.collection(), whole.keys(), id.place());
                changes.noteMissing(
                        id,
                        note(set.id(), expiry, whole.without(key -> purged.contains(key) || purges.isPurged(id, key))));
            }
        }
    }

    /** Each hash of a snapshot belongs to the set that its version names. */
    private byte[] scanState(PrivateBatch changes, CurrentState now, byte[] position) throws RocksDBException {
        long first = tables.chain.base().height();
        if (first == 0) {
            return DONE;
        }
        Map<SetId, Map<ByteString, ByteString>> sets = new HashMap<>();
        try (RocksIterator rows = changes.open.db().newIterator(changes.open.of(Table.STATE))) {
            rows.seek(Arrays.copyOfRange(position, Long.BYTES, position.length));
            for (int seen = 0; seen < KEYS_A_STEP && rows.isValid(); seen++) {
                ByteString name = StateKeys.space(rows.key());
                Space space = Space.ofQualifiedName(name);
                if (space.isPublic()) {
                    rows.seek(StateKeys.end(name));
                    continue;
                }
                StateEntry entry = StateKeys.entry(rows.value());
                if (entry.version().block() < first) {
                    sets.computeIfAbsent(new SetId(entry.version(), space), set -> new HashMap<>())
                            .put(StateKeys.key(rows.key()), entry.value());
                }
                rows.next();
            }
            rows.status();
            noteHashes(changes, now, sets);
            return rows.isValid() ? PrivateRows.join(Keys.number(first), rows.key()) : DONE;
        }
    }

    private void noteHashes(PrivateBatch changes, CurrentState now, Map<SetId, Map<ByteString, ByteString>> sets)
            throws RocksDBException {
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        for (var set : sets.entrySet()) {
            OptionalLong expiry = expiryIfLacking(changes, now, collections, set.getKey());
            if (expiry.isPresent()) {
                changes.noteHashes(set.getKey(), set.getValue(), expiry.getAsLong(), tables.now());
            }
        }
    }

    /** The expiry of a set that is ours, not stored and not expired; empty for any other set. */
    private OptionalLong expiryIfLacking(
            PrivateBatch changes, CurrentState now, CollectionLookup collections, SetId set) throws RocksDBException {
        OptionalLong expiry = expiryIfOurs(tables, now, collections, set);
        return expiry.isPresent() && !changes.isStored(set) ? expiry : OptionalLong.empty();
    }

    /** The expiry of a set that is ours and not expired; empty for any other set. */
    static OptionalLong expiryIfOurs(PrivateTables tables, CurrentState now, CollectionLookup collections, SetId set) {
        long expiry = collections
                .at(set)
                .map(collection -> collection.expiry(set.place().block()))
                .orElse(0L);
        boolean ours = (expiry == 0 || !now.isCommitted(expiry))
                && collections.since(set).anyMatch(tables::keeps);
        return ours ? OptionalLong.of(expiry) : OptionalLong.empty();
    }

    private MissingNote note(ByteString transaction, OptionalLong expiry, ExpectedSet expected) {
        return new MissingNote(transaction, tables.now().getEpochSecond(), expiry.orElseThrow(), expected);
    }
}
