package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileLedgerTest {
    private static final int ENTRY = 20;
    private static final List<UnvalidatedBlock> CHAIN = RecordedBlocks.range(0, 6);

    @TempDir
    Path directory;

    @BeforeEach
    void fill() throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            ledger.append(CHAIN);
        }
    }

    private void change(String file, UnaryOperator<byte[]> change) throws IOException {
        Files.write(directory.resolve(file), change.apply(Files.readAllBytes(directory.resolve(file))));
    }

    private void assertContinuesAt(int height) throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThat(ledger.height()).isEqualTo(height);
            ledger.append(CHAIN.subList(height, CHAIN.size()));
            for (UnvalidatedBlock block : CHAIN) {
                assertThat(ledger.read(block.number())).isEqualTo(block.bytes());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 19, 20, 61, 119})
    void continuesAfterTheLastWholeEntry(int written) throws IOException {
        change("index", bytes -> Arrays.copyOf(bytes, written));
        assertContinuesAt(written / ENTRY);
    }

    @Test
    void continuesBeforeAHoleThatAPowerCutHasLeft() throws IOException {
        change("index", bytes -> {
            Arrays.fill(bytes, 2 * ENTRY, 4 * ENTRY, (byte) 0);
            return bytes;
        });
        assertContinuesAt(2);
    }

    @Test
    void continuesAfterAFailedAppendOnAnInterruptedThread() throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            UnvalidatedBlock next = RecordedBlocks.range(6, 7).get(0);
            assertThatThrownBy(() -> ledger.append(List.of(next, next))).hasMessageContaining("out of order");
            Thread.currentThread().interrupt();
            ledger.append(List.of(next));
            assertThat(Thread.interrupted()).isTrue();
            assertThat(ledger.read(6)).isEqualTo(next.bytes());
        }
    }

    @Test
    void namesADamagedBlockAndServesTheOthers() throws IOException {
        change("blocks", bytes -> {
            bytes[100]++;
            return bytes;
        });
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThatThrownBy(() -> ledger.read(0)).hasMessageContaining("block 0 has a wrong checksum");
            assertThat(ledger.read(1)).isEqualTo(CHAIN.get(1).bytes());
        }
    }

    @Test
    void refusesAnIncompleteCopyAndDeletesNothing() throws IOException {
        change("blocks", bytes -> Arrays.copyOf(bytes, 100));
        assertThatThrownBy(() -> FileLedger.open(directory)).hasMessageContaining("has 100 of");
        Files.delete(directory.resolve("index"));
        assertThatThrownBy(() -> FileLedger.open(directory)).hasMessageContaining("its index is missing");
        assertThat(directory.resolve("blocks")).hasSize(100);
    }

    @Test
    void hasOneUserAtATime() throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThatThrownBy(() -> FileLedger.open(directory)).hasMessageContaining("is in use");
            assertThat(ledger.read(5)).isEqualTo(CHAIN.get(5).bytes());
        }
    }
}
