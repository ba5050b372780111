package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The write sets of the last block that did not fit into its batch. A small block can name any amount of private data. The batch has a row for each
 * of these write sets, and their bytes stay where they are, so the work resumes after a crash.
 */
final class DeferredSets {
    private static final Logger LOG = LoggerFactory.getLogger(DeferredSets.class);
    private static final byte[] ROWS = "deferred-set/".getBytes(StandardCharsets.UTF_8);

    private final PrivateTables tables;

    /** Whether there may be rows, which spares most commits the search. */
    private volatile boolean isPending = true;

    private record Claim(boolean isValid, ByteString hash, MissingNote note) {
        byte[] toBytes() {
            ByteBuffer start = ByteBuffer.allocate(1 + Integer.BYTES + hash.size())
                    .put((byte) (isValid ? 1 : 0))
                    .putInt(hash.size())
                    .put(hash.toByteArray());
            return PrivateRows.join(start.array(), note.toBytes());
        }

        static Claim parse(byte[] row) {
            ByteBuffer fields = ByteBuffer.wrap(row);
            return new Claim(
                    fields.get() == 1,
                    ByteString.copyFrom(fields, fields.getInt()),
                    MissingNote.parse(Arrays.copyOfRange(row, fields.position(), row.length)));
        }
    }

    DeferredSets(PrivateTables tables) {
        this.tables = tables;
    }

    static byte[] row(SetId id) {
        return PrivateRows.join(ROWS, PrivateRows.set(id));
    }

    private static SetId setOf(byte[] row) {
        return PrivateRows.set(Arrays.copyOfRange(row, ROWS.length, row.length));
    }

    /** Defers a write set that is in the transient store, or the values of a stored one. */
    void add(PrivateBatch changes, SetId id, HashedSet hashed, MissingNote note) throws RocksDBException {
        isPending = true;
        changes.batch.put(
                changes.open.of(Table.NOTES),
                row(id),
                new Claim(hashed.valid(), hashed.hashes().privateHash(), note).toBytes());
    }

    void reopened() {
        isPending = true;
    }

    /** As {@link #finish}, for a caller that must not fail, because its block is committed or its ledger is opening. */
    void tryFinish() {
        try {
            finish();
        } catch (RuntimeException e) {
            LOG.warn(
                    "Cannot store all private data of the last block; retrying before the next block: channel={} reason={}",
                    tables.channel,
                    Printable.reason(e));
        }
    }

    /** Stores the deferred write sets, each in a batch of its own. */
    void finish() {
        if (isPending) {
            tables.state.exclusively(this::storeAll);
        }
    }

    private void storeAll() {
        long last = tables.chain.use(StateNotes::savepoint).height() - 1;
        List<byte[]> rows = tables.chain.use(open -> TableRows.keys(open, Table.NOTES, ROWS));
        Map<ByteString, SetId> lastOfTransaction = new HashMap<>();
        rows.forEach(row -> lastOfTransaction.put(claim(row).note().transaction(), setOf(row)));
        for (byte[] row : rows) {
            SetId id = setOf(row);
            Claim claim = claim(row);
            ByteString transaction = claim.note().transaction();
            tables.write(changes -> {
                // If the state has been dropped since, the block claims the write set again.
                if (id.block() == last) {
                    store(changes, id, claim);
                    if (id.equals(lastOfTransaction.get(transaction))) {
                        tables.pushed.remove(changes.open, changes.batch, transaction);
                    }
                }
                changes.batch.delete(changes.open.of(Table.NOTES), row);
            });
        }
        isPending = false;
    }

    private Claim claim(byte[] row) {
        return Claim.parse(tables.chain.get(Table.NOTES, row).orElseThrow());
    }

    private void store(PrivateBatch changes, SetId id, Claim claim) throws RocksDBException {
        MissingNote note = claim.note();
        Optional<PrivateSet> set = changes.stored(id);
        if (set.isEmpty()) {
            set = tables.pushed
                    .find(changes.open, note.transaction(), id.collection(), claim.hash())
                    .flatMap(note.expected()::match);
            if (set.isPresent()) {
                changes.store(id, set.get(), note.expiry());
            }
        }
        if (set.isPresent() && claim.isValid()) {
            changes.putValues(id.collection(), set.get(), key -> tables.state.get(id.collection(), key));
        }
    }
}
