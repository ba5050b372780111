package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class LargeNeighbourTest {
    @Test
    void aSmallRowIsReadWithoutTheLargeOneThatFollowsIt(@TempDir Path folder) throws RocksDBException {
        byte[] small = {1};
        RocksLibrary.load();
        try (RocksTables tables = RocksTables.open(folder);
                FlushOptions waiting = new FlushOptions()) {
            RocksDB db = tables.db();
            ColumnFamilyHandle state = tables.of(Table.STATE);
            db.put(state, small, new byte[100]);
            db.put(state, new byte[] {2}, new byte[2 << 20]);
            db.flush(waiting, state);
            db.setPerfLevel(PerfLevel.ENABLE_COUNT);
            PerfContext reads = db.getPerfContext();
            reads.reset();

            assertThat(db.get(state, small)).hasSize(100);

            assertThat(reads.getBlockReadByte()).isBetween(100L, 16L << 10);
        }
    }
}
