package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.compression.CompressedBytes;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The changes to one public key in a snapshot, the newest first, read in chunks.
 *
 * <p>RocksDB reads a block only as a whole, so the row of a change holds the change itself. The row is empty if the value is large, or if
 * an earlier version wrote it; then the change is looked up in its transaction. {@link DetachedHistory} fills such rows when their block is pruned.
 */
final class KeyHistory implements Iterator<KeyModification> {
    /** A larger value is not stored a second time. */
    private static final int MAX_VALUE_BYTES = 2048;

    private final BlockStore chain;
    private final StateSnapshot snapshot;
    private final Space space;
    private final ByteString key;
    private final Deque<KeyModification> chunk = new ArrayDeque<>();

    /** The row at which the next chunk begins; null after the oldest change. */
    private byte @Nullable [] rest;

    private long lastBlock = -1;

    /** Consecutive changes share one read of their block, also across chunks. The reference is weak since nobody is charged for the block. */
    private WeakReference<List<ByteString>> lastTransactions = new WeakReference<>(List.of());

    /** Fails as {@link HistoryIndex#require} does. */
    KeyHistory(HistoryIndex index, StateSnapshot snapshot, Space space, ByteString key) {
        index.require(snapshot, space);
        this.chain = index.chain();
        this.snapshot = snapshot;
        this.space = space;
        this.key = key;
        this.rest = StateKeys.history(space, key, new Height(-1, -1));
    }

    /** Begins at a transaction's position instead of the newest change. */
    KeyHistory from(Height newest) {
        rest = StateKeys.history(space, key, newest);
        return this;
    }

    /** Finds the position of a key's newest change, without reading the change. */
    static Optional<Height> newest(RocksTables open, Space space, ByteString key) throws RocksDBException {
        byte[] last = StateKeys.history(space, key, new Height(-1, -1));
        try (RocksIterator rows = open.db().newIterator(open.of(Table.HISTORY))) {
            rows.seekForPrev(last);
            rows.status();
            return isAt(rows, last) ? Optional.of(StateKeys.place(rows.key())) : Optional.empty();
        }
    }

    /** Adds the rows of a block. If a transaction writes a key twice, the first write counts, as in Fabric, so it is put last. */
    static void add(
            RocksTables open,
            WriteBatch batch,
            long block,
            List<ByteString> ids,
            List<ValidatedBlock.HistoryEntry> history,
            boolean isPruned)
            throws RocksDBException {
        for (int index = history.size() - 1; index >= 0; index--) {
            ValidatedBlock.HistoryEntry entry = history.get(index);
            int transaction = entry.transaction();
            batch.put(
                    open.of(Table.HISTORY),
                    StateKeys.history(entry.space(), entry.write().key(), new Height(block, transaction)),
                    entry.write().value().size() > MAX_VALUE_BYTES && !isPruned
                            ? new byte[0]
                            : row(ids.get(transaction), entry.time(), entry.write()));
        }
    }

    /** Seconds (8 bytes), nanoseconds (4), whether it is a deletion (1), the length of the transaction's id (4), the id and the value. */
    static byte[] row(ByteString id, Instant time, KeyAccess.Write write) {
        return ByteBuffer.allocate(Long.BYTES
                        + 2 * Integer.BYTES
                        + 1
                        + id.size()
                        + write.value().size())
                .putLong(time.getEpochSecond())
                .putInt(time.getNano())
                .put((byte) (write.isDeletion() ? 1 : 0))
                .putInt(id.size())
                .put(id.asReadOnlyByteBuffer())
                .put(write.value().asReadOnlyByteBuffer())
                .array();
    }

    private static KeyModification parse(Height place, byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        Instant time = Instant.ofEpochSecond(row.getLong(), row.getInt());
        boolean isDeletion = row.get() != 0;
        String id = ByteString.copyFrom(row, row.getInt()).toStringUtf8();
        return new KeyModification(place, id, time, ByteString.copyFrom(row), isDeletion);
    }

    /** Looks a change up in its transaction. */
    private KeyModification find(Height place) {
        ByteString entry = transactions(place.block()).get((int) place.transaction());
        snapshot.turns().admit(entry.size());
        KeyAccess.Write write = TransactionParser.changes(entry).stream()
                .flatMap(changes -> changes.namespaces().stream())
                .filter(namespace -> namespace.publicKeys().space().equals(space))
                .flatMap(namespace -> namespace.publicKeys().writes().stream())
                .filter(next -> next.key().equals(key))
                .findFirst()
                .orElseThrow(() -> chain.damaged(
                        "its history names transaction " + place + " for a key that it does not write", null));
        // The value is copied, or it would keep the whole block in memory.
        ByteString value = ByteString.copyFrom(write.value().asReadOnlyByteBuffer());
        return new KeyModification(
                place,
                TransactionParser.id(entry).toStringUtf8(),
                TransactionParser.time(entry),
                value,
                write.isDeletion());
    }

    /** Whether a transaction is small, and its block has just been read. */
    private boolean isAtHand(Height place) {
        List<ByteString> transactions = place.block() == lastBlock ? lastTransactions.get() : null;
        return transactions != null
                && transactions.get((int) place.transaction()).size() <= ReadTurns.SMALL_VALUE;
    }

    private List<ByteString> transactions(long block) {
        List<ByteString> transactions = block == lastBlock ? lastTransactions.get() : null;
        if (transactions == null) {
            // The snapshot that shows the empty row also shows its block, even if that has been pruned since.
            byte[] row = snapshot.read((open, options) -> TableRows.at(
                            open,
                            options,
                            Table.BLOCKS,
                            Keys.number(block),
                            new SizedRows(snapshot.turns()::admit)::value))
                    .orElseThrow(() -> chain.damaged("block " + block + " is missing", null));
            try {
                snapshot.turns().admit(CompressedBytes.expandedSize(ByteBuffer.wrap(row)));
            } catch (InvalidProtocolBufferException e) {
                throw chain.damaged("block " + block + " does not decompress", e);
            }
            transactions = chain.transactions(block, row);
            lastBlock = block;
            lastTransactions = new WeakReference<>(transactions);
        }
        return transactions;
    }

    /**
     * Reads the next changes.
     *
     * @param maxBytes no change is added once the values have this size
     */
    List<KeyModification> take(int limit, long maxBytes) {
        return take(limit, maxBytes, false);
    }

    /** @param readsAhead whether the changes are kept for later, so that only the first one may be large */
    private List<KeyModification> take(int limit, long maxBytes, boolean readsAhead) {
        byte[] from = rest;
        if (from == null) {
            return List.of();
        }
        return snapshot.read((open, options) -> {
            List<KeyModification> changes = new ArrayList<>();
            try (RocksIterator rows = open.db().newIterator(open.of(Table.HISTORY), options)) {
                long bytes = 0;
                for (rows.seekForPrev(from);
                        isAt(rows, from) && changes.size() < limit && bytes < maxBytes;
                        rows.prev()) {
                    Height place = StateKeys.place(rows.key());
                    int size = rows.value(new byte[1]);
                    if (readsAhead
                            && !changes.isEmpty()
                            && (size == 0 ? !isAtHand(place) : size > ReadTurns.SMALL_VALUE)) {
                        break;
                    }
                    snapshot.turns().admit(size);
                    byte[] row = rows.value();
                    KeyModification change = row.length == 0 ? find(place) : parse(place, row);
                    bytes += change.value().size();
                    changes.add(change);
                }
                rows.status();
                rest = isAt(rows, from) ? rows.key() : null;
            }
            return changes;
        });
    }

    private static boolean isAt(RocksIterator rows, byte[] ofKey) {
        return rows.isValid() && StateKeys.areOfOneKey(rows.key(), ofKey);
    }

    @Override
    public boolean hasNext() {
        if (chunk.isEmpty()) {
            chunk.addAll(take(StateSnapshot.CHUNK, StateSnapshot.CHUNK_BYTES, true));
        }
        return !chunk.isEmpty();
    }

    @Override
    public KeyModification next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return chunk.remove();
    }
}
