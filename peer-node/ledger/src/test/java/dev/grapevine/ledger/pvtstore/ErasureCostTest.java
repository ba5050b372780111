package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.purging;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * Counts the bytes that an erasure writes. The ledger is a model of one with 2 GB of private data, whose files and levels are as much smaller as
 * its data. {@code -Derasure.scale=1} runs the test at full size.
 */
@Tag("slow")
@Tag("full")
class ErasureCostTest {
    private static final int SCALE = Integer.getInteger("erasure.scale", 128);
    private static final List<Table> TABLES = List.of(Table.PRIVATE_SETS, Table.PRIVATE_KEYS);
    private static final List<Table> ERASED =
            List.of(Table.PRIVATE_SETS, Table.PRIVATE_KEYS, Table.PRIVATE_INDEXES, Table.TRANSIENT);
    private static final String VALUE = "v".repeat(1000);
    private static final int KEYS_OF_SET = 100;
    /** Each value is stored in its write set and by its key. */
    private static final int SETS = 10_000 / SCALE;

    private static final Pattern MARKED = Pattern.compile("marked-\\d+-");

    @TempDir
    Path folder;

    private PrivateDataChannel channel;

    @Test
    void anErasureWritesInProportionToWhatIsRemoved() throws IOException {
        try (PrivateDataChannel opened = new PrivateDataChannel(folder, 1000)) {
            channel = opened;
            channel.chain.run(ErasureCostTest::shrink);
            IntStream.range(0, SETS).forEach(this::write);
            settle();
            long stored = sum("rocksdb.live-sst-files-size");
            assertThat(marked()).hasSize(SETS);

            // The first flush also sets off the compactions of the latest writes, which the model exaggerates.
            assertThat(cost("the first purge", stored, Duration.ofHours(1), () -> purge(IntStream.of(1))))
                    .isLessThan(stored / 2);
            List<Integer> purged = List.of(0, SETS / 2, SETS - 1);
            long total = 0;
            for (int old : purged) {
                total += cost("one purge", stored, Duration.ofHours(1), () -> purge(IntStream.of(old)));
                assertThat(marked()).doesNotContain(key(old));
            }
            assertThat(total / purged.size()).isLessThan(stored / 10);
            assertThat(cost("an expiry", stored, Duration.ofHours(23), this::expire))
                    .isLessThan(stored / 10);
            assertThat(marked()).hasSize(SETS - 4);
            assertThat(cost("purges everywhere", stored, Duration.ofHours(1), () -> purge(IntStream.range(0, SETS))))
                    .isLessThan(3 * stored);
            assertThat(marked()).isEmpty();
            assertThat(channel.read("ours", "0-1")).startsWith(VALUE);
        }
    }

    private static void shrink(RocksTables open) throws RocksDBException {
        for (Table table : TABLES) {
            var full = open.db().getOptions(open.of(table));
            open.db()
                    .setOptions(
                            open.of(table),
                            MutableColumnFamilyOptions.builder()
                                    .setWriteBufferSize(full.writeBufferSize() / SCALE)
                                    .setMaxBytesForLevelBase(full.maxBytesForLevelBase() / SCALE)
                                    .setTargetFileSizeBase(full.targetFileSizeBase() / SCALE)
                                    .setMaxCompactionBytes(full.maxCompactionBytes() / SCALE)
                                    .build());
        }
    }

    private static String key(int set) {
        return "marked-" + set + "-";
    }

    private void write(int number) {
        List<String> writes = new ArrayList<>(List.of(key(number), key(number) + VALUE));
        IntStream.range(1, KEYS_OF_SET).forEach(index -> writes.addAll(List.of(number + "-" + index, VALUE)));
        channel.write("ours", set(writes.toArray(String[]::new)));
        channel.blocks.clear();
        // The model flushes as much more often as it is smaller. Its levels would depend on how far compactions lag
        // behind.
        settle();
    }

    private void purge(IntStream sets) {
        String[] keys = sets.mapToObj(ErasureCostTest::key).toArray(String[]::new);
        KVRWSet deletions =
                set(Stream.of(keys).flatMap(key -> Stream.of(key, "")).toArray(String[]::new));
        channel.commit(channel.propose(purging("ours", deletions, keys)));
    }

    private void expire() {
        channel.passUntil(channel.write("short", set(key(SETS), VALUE)).block() + 4);
    }

    private long cost(String what, long stored, Duration until, Runnable removal) {
        long before = written(ERASED);
        long allBefore = written(List.of(Table.values()));
        removal.run();
        channel.pass(until);
        long cost = written(ERASED) - before;
        System.out.println(what + " in " + stored + " bytes of private data wrote " + cost + " bytes, and "
                + (written(List.of(Table.values())) - allBefore) + " with the flush of all other tables");
        return cost;
    }

    /** Returns the bytes that flushes and compactions have written. */
    private long written(List<Table> tables) {
        settle();
        double gibibytes = 0;
        for (Table table : tables) {
            gibibytes += Double.parseDouble(channel.chain.use(open ->
                    open.db().getMapProperty(open.of(table), "rocksdb.cfstats").get("compaction.Sum.WriteGB")));
        }
        return (long) (gibibytes * (1 << 30));
    }

    /** Waits for RocksDB's own work, which then does not depend on the speed of the machine. */
    private void settle() {
        while (Stream.of("num-immutable-mem-table", "compaction-pending", "num-running-compactions")
                .anyMatch(property -> sum("rocksdb." + property) > 0)) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private long sum(String property) {
        return TABLES.stream()
                .mapToLong(table -> channel.chain.use(open -> open.db().getLongProperty(open.of(table), property)))
                .sum();
    }

    /** Returns the marked keys that are in any file. */
    private Set<String> marked() throws IOException {
        channel.chain.sync();
        Set<String> found = new TreeSet<>();
        channel.chain.run(open -> open.db().disableFileDeletions());
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                MARKED.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .results()
                        .map(MatchResult::group)
                        .forEach(found::add);
            }
        } finally {
            channel.chain.run(open -> open.db().enableFileDeletions());
        }
        return found;
    }
}
