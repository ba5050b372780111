package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.ChannelDatabase;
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
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * How many sets each collection lacks, and since when. The counts are rows that change with the notes of the sets, so a start reads one row for
 * each collection. One thread at a time changes the counts; any thread may read them.
 */
public final class MissingCounts {
    private static final int MINUTE = 60;

    /** This row marks that the counts and the {@link MissingIndex} are complete. */
    private static final byte[] COUNTED = "missing-counted".getBytes(StandardCharsets.UTF_8);

    /** A collection follows this prefix. The row holds the number of its missing sets, the oldest minute, and the number of accepted losses. */
    private static final byte[] TOTALS = "missing-total/".getBytes(StandardCharsets.UTF_8);

    /** A collection and a minute follow this prefix. The row holds the number of sets whose lack was noted in that minute, without the accepted losses. */
    private static final byte[] MINUTES = "missing-minute/".getBytes(StandardCharsets.UTF_8);

    private static final int TOTAL_BYTES = 3 * Long.BYTES;

    private final Map<Space, MissingCount> totals = new ConcurrentSkipListMap<>();

    /** Reads the counts of a database that was just opened. If it has none, its list is indexed and counted first. */
    public void load(ChannelDatabase database) {
        totals.clear();
        if (database.get(Table.NOTES, COUNTED).isEmpty()) {
            MissingIndex.fill(database);
            database.write((open, batch) -> {
                Tally all = tally(open);
                all.countAll(batch, Map.of());
                all.write(batch);
            });
        }
        database.run(open -> TableRows.each(open, Table.NOTES, TOTALS, (key, row) -> {
            Space collection =
                    Space.ofQualifiedName(ByteString.copyFrom(key, TOTALS.length, key.length - TOTALS.length));
            totals.put(collection, parse(collection, row));
        }));
    }

    private static MissingCount parse(Space collection, byte[] row) {
        ByteBuffer numbers = ByteBuffer.wrap(row);
        long sets = numbers.getLong();
        Instant since = Instant.ofEpochSecond(numbers.getLong() * MINUTE);
        return new MissingCount(collection, sets, numbers.getLong(), since);
    }

    /** Returns the number of a collection's missing sets in a snapshot, without the accepted losses. */
    public static long outstanding(RocksTables open, ReadOptions snapshot, Space collection) throws RocksDBException {
        byte[] row = open.db().get(open.of(Table.NOTES), snapshot, keyOfTotal(collection));
        return row == null ? 0 : parse(collection, row).outstanding();
    }

    private static byte[] keyOfTotal(Space collection) {
        return PrivateRows.join(TOTALS, collection.qualifiedName().toByteArray());
    }

    /** The collections that lack any set. */
    public List<MissingCount> list() {
        return List.copyOf(totals.values());
    }

    public Tally tally(RocksTables open) {
        return new Tally(open);
    }

    /** The changes of the counts in one batch. They start from the stored rows, because a batch that is never written has changed the memory. */
    public final class Tally {
        private final Map<Space, Map<Long, Long>> changes = new HashMap<>();
        private final Map<Space, @Nullable MissingCount> before = new HashMap<>();
        private final Map<Space, Long> acceptedChanges = new HashMap<>();
        private final Map<Space, Long> acceptedBelow = new HashMap<>();
        private final RocksTables open;

        /** Whether the batch deletes the stored rows. */
        private boolean startsAtZero;

        private Tally(RocksTables open) {
            this.open = open;
        }

        private @Nullable MissingCount stored(Space collection) throws RocksDBException {
            if (!before.containsKey(collection)) {
                byte[] row = storedRow(keyOfTotal(collection));
                before.put(collection, row == null ? null : parse(collection, row));
            }
            return before.get(collection);
        }

        private byte @Nullable [] storedRow(byte[] key) throws RocksDBException {
            return startsAtZero ? null : TableRows.get(open, Table.NOTES, key);
        }

        /**
         * Counts all missing sets anew, as the only change of a batch.
         *
         * @param accepted the heights that the batch gives to {@link AcceptedLoss}
         */
        public void countAll(WriteBatch batch, Map<Space, Long> accepted) throws RocksDBException {
            startsAtZero = true;
            acceptedBelow.putAll(accepted);
            for (byte[] rows : List.of(TOTALS, MINUTES)) {
                TableRows.each(open, Table.NOTES, rows, (key, row) -> batch.delete(open.of(Table.NOTES), key));
            }
            TableRows.each(
                    open,
                    Table.PRIVATE_MISSING,
                    new byte[0],
                    (key, note) -> add(PrivateRows.set(key), MissingNote.since(note), 1));
            batch.put(open.of(Table.NOTES), COUNTED, new byte[0]);
        }

        /** Adds a change, for a set whose lack was noted at {@code since}, in seconds since the epoch. */
        public void add(SetId set, long since, long change) throws RocksDBException {
            Space collection = set.collection();
            Map<Long, Long> minutes = changes.computeIfAbsent(collection, first -> new HashMap<>());
            Long below = acceptedBelow.get(collection);
            if (below == null) {
                below = AcceptedLoss.below(open, collection);
                acceptedBelow.put(collection, below);
            }
            if (set.block() < below) {
                acceptedChanges.merge(collection, change, Long::sum);
            } else {
                minutes.merge(Math.floorDiv(since + MINUTE - 1, MINUTE), change, Long::sum);
            }
        }

        /** The number of sets that a collection lacks after the changes so far. */
        public long sets(Space collection) throws RocksDBException {
            MissingCount total = stored(collection);
            return (total == null ? 0 : total.sets())
                    + acceptedChanges.getOrDefault(collection, 0L)
                    + changes.getOrDefault(collection, Map.of()).values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
        }

        /** Call this once, after the last change. */
        public void write(WriteBatch batch) throws RocksDBException {
            for (var change : changes.entrySet()) {
                Space collection = change.getKey();
                long oldest = writeMinutes(batch, collection, change.getValue());
                long sets = sets(collection);
                byte[] key = keyOfTotal(collection);
                if (sets > 0) {
                    MissingCount total = stored(collection);
                    long accepted =
                            (total == null ? 0 : total.accepted()) + acceptedChanges.getOrDefault(collection, 0L);
                    byte[] row = ByteBuffer.allocate(TOTAL_BYTES)
                            .putLong(sets)
                            .putLong(sets == accepted ? 0 : oldest)
                            .putLong(accepted)
                            .array();
                    batch.put(open.of(Table.NOTES), key, row);
                    totals.put(collection, parse(collection, row));
                } else {
                    batch.delete(open.of(Table.NOTES), key);
                    totals.remove(collection);
                }
            }
        }

        /** Returns the oldest minute that still has a set, if there is one. */
        private long writeMinutes(WriteBatch batch, Space collection, Map<Long, Long> minutes) throws RocksDBException {
            byte[] prefix = PrivateRows.join(MINUTES, StateKeys.entry(collection, ByteString.EMPTY));
            Set<Long> emptied = new HashSet<>();
            long oldest = Long.MAX_VALUE;
            for (var minute : minutes.entrySet()) {
                byte[] key = PrivateRows.join(prefix, Keys.number(minute.getKey()));
                byte[] row = storedRow(key);
                long sets = (row == null ? 0 : Keys.number(row)) + minute.getValue();
                if (sets > 0) {
                    batch.put(open.of(Table.NOTES), key, Keys.number(sets));
                    oldest = Math.min(oldest, minute.getKey());
                } else {
                    batch.delete(open.of(Table.NOTES), key);
                    emptied.add(minute.getKey());
                }
            }
            MissingCount total = stored(collection);
            long stored = total == null || total.outstanding() == 0
                    ? Long.MAX_VALUE
                    : total.since().getEpochSecond() / MINUTE;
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
