package dev.grapevine.ledger.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnfinishedTableTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 5000})
    void ofAnInterruptedCompactionIsSkipped(int bytes, @TempDir Path folder) throws IOException {
        byte[] begun = new byte[bytes];
        Arrays.fill(begun, (byte) 7);
        Files.write(folder.resolve("000009.ldb"), begun);
        List<LevelDbFiles.Entry> entries = new ArrayList<>();

        LevelDbFiles.read(folder, entries::add);

        assertThat(entries).isEmpty();
    }
}
