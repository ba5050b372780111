package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** RocksDB's file {@code LOG} has only warnings and errors. */
class InfoLogTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path folder;

    @Test
    void openingsWriteNothingAndKeepOnlyThePreviousFile() throws RocksDBException, IOException {
        for (int opening = 0; opening < 4; opening++) {
            RocksTables.open(folder).close();
        }

        assertThat(FileLookup.entries(folder))
                .filteredOn(file -> file.getFileName().toString().startsWith("LOG"))
                .hasSize(2)
                .allSatisfy(file -> assertThat(file).isEmptyFile());
    }

    @Test
    void aFailedFlushIsInTheFileWhileTheDatabaseIsOpen() throws RocksDBException, IOException {
        try (RocksTables tables = RocksTables.open(folder)) {
            tables.db().put(tables.of(Table.STATE), KEY, KEY);
            // Directories take the names of the next tables.
            for (int number = 1; number < 100; number++) {
                Files.createDirectory(folder.resolve("%06d.sst".formatted(number)));
            }

            assertThatThrownBy(tables::flush).isInstanceOf(RocksDBException.class);

            assertThat(folder.resolve("LOG")).content().contains("[WARN]", "Background IO error", ".sst");
        }
    }
}
