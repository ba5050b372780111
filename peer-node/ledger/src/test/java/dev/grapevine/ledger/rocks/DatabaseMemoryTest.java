package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;

@Tag("system")
@Tag("full")
class DatabaseMemoryTest {
    private static final int MIB = 1 << 20;

    private final DatabaseMemory.Unwritten unwritten = new DatabaseMemory.Unwritten(100, 0);
    private final List<String> written = new ArrayList<>();
    private final DatabaseMemory.Database idle = () -> written.add("idle");
    private final DatabaseMemory.Database busy = () -> written.add("busy");

    @ParameterizedTest
    @CsvSource({"64, 256, 32", "256, 16384, 64", "4096, 16384, 1024", "12288, 16384, 341", "4096, 0, 32"})
    void theCacheFollowsTheHeapAndTheMemoryBesideIt(long heap, long machine, long cache) {
        assertThat(DatabaseMemory.defaultSize(heap * MIB, machine * MIB) / MIB).isEqualTo(cache);
    }

    @Test
    void hasTheDatabaseWriteTablesThatHasMostInMemory() {
        unwritten.note(idle, 70);
        unwritten.note(busy, 20);
        assertThat(written).isEmpty();

        unwritten.note(busy, 40);
        assertThat(written).containsExactly("idle");

        unwritten.note(busy, 90);
        assertThat(written).containsExactly("idle");
        unwritten.note(busy, 110);
        assertThat(written).containsExactly("idle", "busy");
    }

    @Test
    void eachDatabaseHasAnAllowanceBesideTheLimit() {
        DatabaseMemory.Unwritten shared = new DatabaseMemory.Unwritten(100, 30);
        for (int channel = 0; channel < 1000; channel++) {
            String name = "channel " + channel;
            shared.note(() -> written.add(name), 30);
        }
        shared.note(busy, 130);
        assertThat(written).isEmpty();

        shared.note(idle, 31);

        assertThat(written).containsExactly("busy");
    }

    @Test
    void aSmallBlockFitsIntoTheAllowance(@TempDir Path folder) throws RocksDBException {
        try (RocksTables open = RocksTables.open(folder)) {
            for (Table table : List.of(
                    Table.NOTES, Table.BLOCKS, Table.HASHES, Table.IDS, Table.VERDICTS, Table.STATE, Table.HISTORY)) {
                open.db().put(open.of(table), new byte[40], new byte[3000]);
            }

            assertThat(open.db().getAggregatedLongProperty("rocksdb.cur-size-active-mem-table"))
                    .isLessThan(DatabaseMemory.ALLOWANCE * 3 / 4);
        }
    }

    @Test
    void flushingAllLeavesOutWhatIsSmallOrFlushedAlready() {
        DatabaseMemory.Unwritten roomy = new DatabaseMemory.Unwritten(100 * MIB, 0);
        roomy.note(idle, 1_000);
        roomy.note(busy, 5 * MIB);

        roomy.flushAll();
        roomy.flushAll();

        assertThat(written).containsExactly("busy");
    }

    @Test
    void aLargeBatchIsNotKeptInMemory(@TempDir Path folder) {
        try (BlockStore chain = BlockStore.open(new ChannelId("large"), folder.resolve("chain"))) {
            put(chain, 20 * MIB);

            assertThat(inMemory(chain, "rocksdb.cur-size-all-mem-tables")).isLessThan(MIB);
        }
    }

    @Test
    void writesCountTowardsTheLimitOfAllChannelsBeforeTheyAreSynced(@TempDir Path folder) {
        List<BlockStore> chains = IntStream.range(0, 10)
                .mapToObj(number -> BlockStore.open(new ChannelId("c" + number), folder.resolve("c" + number)))
                .toList();
        try {
            for (BlockStore chain : chains) {
                put(chain, 15 * MIB);
            }

            assertThat(chains.stream()
                            .mapToLong(chain -> inMemory(chain, "rocksdb.cur-size-active-mem-table"))
                            .sum())
                    .isLessThan(130 * MIB);
        } finally {
            chains.forEach(BlockStore::close);
        }
    }

    @Test
    void memtablesDoNotTakeTheCacheFromTheFilters(@TempDir Path folder) {
        try (BlockStore chain = BlockStore.open(new ChannelId("busy"), folder.resolve("chain"))) {
            long before = DatabaseMemory.ofProcess().cache().getPinnedUsage();

            put(chain, 12 * MIB);

            assertThat(DatabaseMemory.ofProcess().cache().getPinnedUsage()).isLessThan(before + 6 * MIB);
        }
    }

    private static void put(BlockStore chain, int bytes) {
        chain.write((open, batch) -> batch.put(open.of(Table.TRANSIENT), new byte[1], new byte[bytes]));
    }

    private static long inMemory(BlockStore chain, String property) {
        return chain.use(open -> open.db().getAggregatedLongProperty(property));
    }

    @Test
    void takesNoAccountOfClosedOnes() {
        unwritten.note(idle, 90);
        unwritten.forget(idle);

        unwritten.note(busy, 90);

        assertThat(written).isEmpty();
    }
}
