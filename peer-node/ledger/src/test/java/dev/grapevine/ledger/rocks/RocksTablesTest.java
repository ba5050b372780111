package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.rocksdb.RocksDBException;

/** The share of descriptors depends on the other open databases of the process. */
@Isolated
class RocksTablesTest {
    @TempDir
    Path folder;

    @Test
    void aDatabaseOpensWithItsShareOfDescriptorsAndSoWritesItsOptionsOnce() throws RocksDBException, IOException {
        try (var _ = RocksTables.open(folder)) {
            int share = FileDescriptors.ofProcess().tablesOfEach();

            assertThat(share).isGreaterThan(FileDescriptors.FIRST_TABLES);
            assertThat(FileLookup.entries(folder))
                    .filteredOn(file -> file.getFileName().toString().startsWith("OPTIONS"))
                    .singleElement()
                    .satisfies(file -> assertThat(file).content().contains("max_open_files=" + (share + 10) + "\n"));
        }
    }
}
