package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.ManualCompaction;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Takes removed private data out of the database's files. RocksDB only marks a deletion: the bytes stay in logs and tables until those are
 * rewritten, which for old tables may be never. Each removal therefore notes the prefix of its rows in the same batch, and an erasure compacts
 * the files that overlap these prefixes. Notes and orders are rows, so they survive restarts.
 *
 * <p>Right after heavy writes an erasure costs more, because it also sets off their compactions. Values are stored by
 * the hashes of their keys, so the keys of many purges overlap most files.
 */
final class Erasure implements AutoCloseable {

    /** Expiries come with nearly every block, so their erasures are gathered. */
    private static final Duration AFTER_EXPIRY = Duration.ofHours(22);
    /** A push that names a purged key may belong to a transaction that writes the key anew, and gets this long to be ordered. */
    private static final Duration GRACE = Duration.ofMinutes(30);

    private static final int NOTES_AT_ONCE = 10_000;

    // These rows hold the database's sequence number, which tells whether they were written again while an erasure ran.
    private static final byte[] ORDER = utf8("erasure/order");
    private static final byte[] SETS = utf8("erasure/sets/");
    private static final byte[] KEYS = utf8("erasure/keys/");

    /** A collection in which data has expired follows this prefix. The row holds the time at which the erasure is due. */
    private static final byte[] EXPIRED = utf8("erasure/expired/");

    /** The opening of a ledger converts these old orders, but a backup can still have them. */
    private static final List<byte[]> WHOLE = List.of(utf8("erasure-ordered"), utf8("erasure-begun"));

    private final PrivateTables tables;
    private final ManualCompaction compaction;
    private volatile boolean isCancelled;

    Erasure(PrivateTables tables) {
        this.tables = tables;
        this.compaction = new ManualCompaction(tables.chain);
    }

    private static byte[] utf8(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    /** Orders an erasure for the next look. */
    static void order(PrivateBatch changes) throws RocksDBException {
        stamp(changes, ORDER);
    }

    /** Orders an erasure for the next look, which includes all former values of a key. */
    static void orderForKey(PrivateBatch changes, Space collection, ByteString keyHash) throws RocksDBException {
        stamp(changes, PrivateRows.join(KEYS, StateKeys.entry(collection, keyHash)));
        order(changes);
    }

    /** Orders an erasure of a collection's former values for the next day. Expired keys are many, and their hashes are in all of its files. */
    static void orderAfterExpiry(PrivateBatch changes, Space collection, Instant now) throws RocksDBException {
        byte[] row = PrivateRows.join(EXPIRED, StateKeys.entry(collection, ByteString.EMPTY));
        if (TableRows.get(changes.open, Table.NOTES, row) == null) {
            changes.batch.put(
                    changes.open.of(Table.NOTES),
                    row,
                    Keys.number(now.plus(AFTER_EXPIRY).getEpochSecond()));
        }
    }

    /** Includes a removed or trimmed write set in the next erasure, whatever orders that, since a key of the write set may be purged later. */
    static void include(PrivateBatch changes, SetId set) throws RocksDBException {
        stamp(changes, PrivateRows.join(SETS, Keys.number(set.block())));
    }

    private static void stamp(PrivateBatch changes, byte[] row) throws RocksDBException {
        changes.batch.put(
                changes.open.of(Table.NOTES), row, Keys.number(changes.open.db().getLatestSequenceNumber()));
    }

    /** Returns whether the files of a database need an erasure. */
    static boolean isOrdered(RocksDB database) throws RocksDBException {
        for (byte[] row : WHOLE) {
            if (database.get(row) != null) {
                return true;
            }
        }
        return database.get(ORDER) != null;
    }

    /** Orders the erasure of the expired data that is due, or of all of it, and returns whether any erasure is ordered. */
    boolean orderWhatIsDue(boolean allExpired) {
        Instant now = allExpired ? Instant.MAX : tables.now();
        tables.write(changes -> orderWhatIsDue(changes, now));
        return tables.chain.use(open -> isOrdered(open.db()));
    }

    /** Carries out the orders. Returns why the files may still hold purged data. */
    Optional<String> rewrite() {
        return rewrite(recentPushes(tables));
    }

    /** @param isSpared whether an uncommitted write set stays although it names a purged key */
    Optional<String> rewrite(Predicate<TransientStore.Entry> isSpared) {
        Runnable sync = tables.chain.laterSync();
        long start = tables.state.betweenCommits(
                () -> tables.chain.use(open -> open.db().getLatestSequenceNumber()));
        // A reopening would otherwise give later purges a lower number.
        sync.run();
        long spared = removePushes(tables, isSpared);
        if (!compaction.awaitReaders()) {
            return Optional.of(
                    isCancelled ? "the ledger is being closed" : "a reader has held an earlier state for a minute");
        }
        // The transient store is normally small, and the files of the indexes must not be split.
        compaction.rewrite(Table.TRANSIENT, Table.PRIVATE_INDEXES);
        erase(Table.PRIVATE_SETS, SETS, start);
        erase(Table.PRIVATE_KEYS, KEYS, start);
        forget(List.of(ORDER), start);
        return spared == 0
                ? Optional.empty()
                : Optional.of(spared
                        + " uncommitted write sets name purged keys, and may be committed for half an hour after their arrival;"
                        + " 'grapevine ledger uncommitted' drops them earlier");
    }

    private static void orderWhatIsDue(PrivateBatch changes, Instant now) throws RocksDBException {
        List<Long> times = new ArrayList<>();
        TableRows.each(changes.open, Table.NOTES, EXPIRED, (row, due) -> times.add(Keys.number(due)));
        if (times.stream().anyMatch(due -> due <= now.getEpochSecond())) {
            for (byte[] row : TableRows.keys(changes.open, Table.NOTES, EXPIRED)) {
                changes.batch.delete(changes.open.of(Table.NOTES), row);
                stamp(changes, PrivateRows.join(KEYS, after(EXPIRED, row)));
            }
            order(changes);
        }
    }

    private static byte[] after(byte[] prefix, byte[] row) {
        return Arrays.copyOfRange(row, prefix.length, row.length);
    }

    private void erase(Table table, byte[] notes, long start) {
        List<byte[]> rows = page(notes, notes);
        while (!rows.isEmpty()) {
            compaction.rewriteRows(
                    table, rows.stream().map(row -> after(notes, row)).toList());
            forget(rows, start);
            rows = rows.size() < NOTES_AT_ONCE
                    ? List.of()
                    : page(notes, PrivateRows.join(rows.get(rows.size() - 1), new byte[1]));
        }
    }

    private List<byte[]> page(byte[] notes, byte[] from) {
        return tables.chain.use(open -> TableRows.keys(open, Table.NOTES, notes, from, NOTES_AT_ONCE));
    }

    /** A row that was written after the start stays for the next erasure, because a reader may have kept its data in the files. */
    private void forget(List<byte[]> rows, long start) {
        tables.write(changes -> {
            for (byte[] row : rows) {
                byte[] sequence = TableRows.get(changes.open, Table.NOTES, row);
                if (sequence != null && Keys.number(sequence) < start) {
                    changes.batch.delete(changes.open.of(Table.NOTES), row);
                }
            }
        });
    }

    /** Selects the uncommitted write sets whose transactions may yet be ordered. */
    static Predicate<TransientStore.Entry> recentPushes(PrivateTables tables) {
        return Predicate.not(new PushAge(tables, GRACE)::isOver);
    }

    /** Sets that no transaction has claimed may name purged keys too. Returns the number of those that stay. */
    static long removePushes(PrivateTables tables, Predicate<TransientStore.Entry> isSpared) {
        AtomicLong spared = new AtomicLong();
        for (TransientStore.Entry push : tables.pushed.inPages()) {
            Set<ByteString> keys = tables.pushed
                    .set(push)
                    .flatMap(PrivateSet::read)
                    .map(PrivateSet::keyHashes)
                    .orElse(Set.of());
            tables.write(changes -> {
                if (changes.purgedSince(push.collection(), keys, Height.ofBlock(push.endorsedAt()))
                        .isEmpty()) {
                    return;
                }
                if (isSpared.test(push)) {
                    spared.incrementAndGet();
                    order(changes);
                } else {
                    tables.pushed.remove(changes.open, changes.batch, push);
                }
            });
        }
        return spared.get();
    }

    /** Interrupts an erasure, which the next start resumes. From any thread. */
    void cancel() {
        isCancelled = true;
        compaction.cancel();
    }

    /** Call this when no erasure runs any more. */
    @Override
    public void close() {
        compaction.close();
    }
}
