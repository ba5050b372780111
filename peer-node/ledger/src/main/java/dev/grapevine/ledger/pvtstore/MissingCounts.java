package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * How many sets each collection lacks, and since when. The counts are rows that change with the notes of the sets, so a start reads one row for
 * each collection. One thread at a time changes the counts; any thread may read them.
 */
final class MissingCounts {
    private static final int MINUTE = 60;

    /** This row is absent in the ledgers of earlier versions, which stored no counts. */
    private static final byte[] COUNTED = "missing-counted".getBytes(StandardCharsets.UTF_8);

    /** A collection follows this prefix. The row holds the number of its missing sets, and the oldest minute. */
    private static final byte[] TOTALS = "missing-total/".getBytes(StandardCharsets.UTF_8);

    /** A collection and a minute follow this prefix. The row holds the number of sets whose lack was noted in that minute. */
    private static final byte[] MINUTES = "missing-minute/".getBytes(StandardCharsets.UTF_8);

    private final Map<Space, MissingCount> totals = new ConcurrentSkipListMap<>();

    /** Reads the counts of a database that was just opened, or adds them to the batch if it has none. */
    void load(RocksTables open, WriteBatch batch) throws RocksDBException {
        totals.clear();
        TableRows.each(open, Table.NOTES, TOTALS, (key, row) -> {
            Space collection =
                    Space.ofQualifiedName(ByteString.copyFrom(key, TOTALS.length, key.length - TOTALS.length));
            ByteBuffer numbers = ByteBuffer.wrap(row);
            set(collection, numbers.getLong(), numbers.getLong());
        });
        if (TableRows.get(open, Table.NOTES, COUNTED) == null) {
            Tally all = tally();
            TableRows.each(
                    open,
                    Table.PRIVATE_MISSING,
                    new byte[0],
                    (key, note) -> all.add(PrivateRows.set(key).collection(), MissingNote.since(note), 1));
            all.write(open, batch);
            batch.put(open.of(Table.NOTES), COUNTED, new byte[0]);
        }
    }

    private void set(Space collection, long sets, long oldestMinute) {
        totals.put(collection, new MissingCount(collection, sets, Instant.ofEpochSecond(oldestMinute * MINUTE)));
    }

    /** The collections that lack any set. */
    List<MissingCount> list() {
        return List.copyOf(totals.values());
    }

    Tally tally() {
        return new Tally();
    }

    /** The changes of the counts in one batch. */
    final class Tally {
        private final Map<Space, Map<Long, Long>> changes = new HashMap<>();

        /** Adds a change, for sets whose lack was noted at {@code since}, in seconds since the epoch. */
        void add(Space collection, long since, long change) {
            changes.computeIfAbsent(collection, first -> new HashMap<>())
                    .merge(Math.floorDiv(since + MINUTE - 1, MINUTE), change, Long::sum);
        }

        /** The number of sets that a collection lacks after the changes so far. */
        long sets(Space collection) {
            MissingCount before = totals.get(collection);
            return (before == null ? 0 : before.sets())
                    + changes.getOrDefault(collection, Map.of()).values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
        }

        /** Call this once, after the last change. */
        void write(RocksTables open, WriteBatch batch) throws RocksDBException {
            for (var change : changes.entrySet()) {
                Space collection = change.getKey();
                long oldest = writeMinutes(open, batch, collection, change.getValue());
                long sets = sets(collection);
                byte[] key = PrivateRows.join(TOTALS, collection.qualifiedName().toByteArray());
                if (sets > 0) {
                    batch.put(open.of(Table.NOTES), key, PrivateRows.join(Keys.number(sets), Keys.number(oldest)));
                    set(collection, sets, oldest);
                } else {
                    batch.delete(open.of(Table.NOTES), key);
                    totals.remove(collection);
                }
            }
        }

        /** Returns the oldest minute that still has a set, if there is one. */
        private long writeMinutes(RocksTables open, WriteBatch batch, Space collection, Map<Long, Long> minutes)
                throws RocksDBException {
            byte[] prefix = PrivateRows.join(MINUTES, StateKeys.entry(collection, ByteString.EMPTY));
            Set<Long> emptied = new HashSet<>();
            long oldest = Long.MAX_VALUE;
            for (var minute : minutes.entrySet()) {
                byte[] key = PrivateRows.join(prefix, Keys.number(minute.getKey()));
                byte[] before = TableRows.get(open, Table.NOTES, key);
                long sets = (before == null ? 0 : Keys.number(before)) + minute.getValue();
                if (sets > 0) {
                    batch.put(open.of(Table.NOTES), key, Keys.number(sets));
                    oldest = Math.min(oldest, minute.getKey());
                } else {
                    batch.delete(open.of(Table.NOTES), key);
                    emptied.add(minute.getKey());
                }
            }
            MissingCount total = totals.get(collection);
            long stored = total == null ? Long.MAX_VALUE : total.since().getEpochSecond() / MINUTE;
            while (stored < oldest && emptied.contains(stored)) {
                Optional<TableRows.Row> next =
                        TableRows.first(open, Table.NOTES, prefix, PrivateRows.join(prefix, Keys.number(stored + 1)));
                stored = next.map(row ->
                                Keys.number(row.key().substring(prefix.length).toByteArray()))
                        .orElse(Long.MAX_VALUE);
            }
            return Math.min(oldest, stored);
        }
    }
}
