package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class RocksTablesTest {
    private static final byte[] KEY = {1};

    @TempDir
    Path folder;

    @Test
    void anOpeningReadsOnlyTwoTableFilesSoDamageInTheOthersLeavesTheRestReadable()
            throws RocksDBException, IOException {
        try (RocksTables tables = RocksTables.open(folder)) {
            for (Table table : Table.values()) {
                tables.db().put(tables.of(table), KEY, KEY);
            }
            tables.flush();
        }
        List<Path> files = FileLookup.entries(folder).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .toList();

        int refusals = 0;
        for (Path file : files) {
            byte[] intact = Files.readAllBytes(file);
            Files.write(file, new byte[intact.length]);
            if (catchThrowable(() -> RocksTables.open(folder).close()) != null) {
                refusals++;
            }
            Files.write(file, intact);
        }

        assertThat(files).hasSameSizeAs(Table.values());
        assertThat(refusals).isEqualTo(2);
    }
}
