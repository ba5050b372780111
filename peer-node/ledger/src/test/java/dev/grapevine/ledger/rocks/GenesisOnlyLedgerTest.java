package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.ReasonRows;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.ledger.statedb.HistoryMode;
import dev.grapevine.ledger.statedb.HistoryUpkeep;
import dev.grapevine.ledger.statedb.RocksStateStore;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A ledger with only its genesis block has few column families, and keeps its rows in the WALs. */
class GenesisOnlyLedgerTest {
    @TempDir
    Path root;

    private Path chain;
    private Block genesis;

    @BeforeEach
    void create() throws IOException {
        assumeTrue(FileDescriptors.ofProcess().arePlentiful());
        chain = Files.createDirectories(root.resolve("chain"));
        genesis = Block.parseFrom(TestChain.genesis());
        try (BlockStore store = BlockStore.forGenesis(TestChain.CHANNEL, chain)) {
            store.write(genesis);
            store.sync();
        }
    }

    private BlockStore open() {
        return BlockStore.open(TestChain.CHANNEL, chain);
    }

    private static void put(BlockStore store, Table table, long key) {
        store.write((open, batch) -> batch.put(open.of(table), Keys.number(key), new byte[100]));
    }

    private void openAndSyncARow(long key) {
        try (BlockStore store = open()) {
            put(store, Table.STATE, key);
            store.sync();
        }
    }

    private void writeSecondBlock(BlockStore store) {
        store.write(new TestChain()
                .after(1, BlockHash.ofHeader(genesis.getHeader()), 100)
                .block());
        store.sync();
    }

    private boolean hasTableFiles() throws IOException {
        return FileLookup.entries(chain).stream().anyMatch(DatabaseFiles::isTable);
    }

    private static void truncate(Path file, long length) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(length);
        }
    }

    @Test
    void neitherOpeningsNorReadsAddTablesOrFiles() throws IOException {
        openAndSyncARow(0);
        for (int opening = 0; opening < 12; opening++) {
            try (BlockStore store = open()) {
                assertThat(store.load(0).getHeader()).isEqualTo(genesis.getHeader());
                assertThat(store.get(Table.STATE, Keys.number(0))).isPresent();
                assertThat(store.get(Table.REASONS, Keys.number(0))).isEmpty();
                assertThat(new Footprint(store).tables()).hasSize(6);
                store.write((open, batch) -> {});
            }
        }

        assertThat(hasTableFiles()).isFalse();
        assertThat(UnsyncedLogs.in(chain)).hasSize(3);
    }

    /** Adding the tables writes files, which fails on a full disk. */
    @ParameterizedTest
    @ValueSource(strings = {"newest reasons", "conflicts", "history", "deleted history"})
    void aReadOfAMissingTableFindsNothingAndAddsNoTables(String read) {
        try (BlockStore store = open()) {
            ReasonRows reasons = new Chain(store).reasons();
            ByteString name = ByteString.copyFromUtf8("name");
            switch (read) {
                case "newest reasons" -> assertThat(reasons.newest(1, 10)).isEmpty();
                case "conflicts" ->
                    assertThat(reasons.visitNewest(0, 1, 10, (reason, block) -> {}))
                            .isZero();
                case "history" ->
                    assertThat(new ChannelState(new RocksStateStore(store)).history(name, name, 10, 1000))
                            .isEmpty();
                default ->
                    new HistoryUpkeep(TestChain.CHANNEL, new RocksStateStore(store, HistoryMode.DELETED), Runnable::run)
                            .start();
            }

            assertThat(new Footprint(store).tables()).hasSize(6);
        }
    }

    @Test
    void theSecondBlockAddsAllTablesWithTheIdsThatARepairExpects() throws IOException {
        openAndSyncARow(0);
        try (BlockStore store = open()) {
            writeSecondBlock(store);

            assertThat(new Footprint(store).tables()).containsExactly(Table.values());
            for (Table table : Table.values()) {
                store.run(open -> assertThat(open.of(table).getID()).isEqualTo(table.ordinal()));
            }
            assertThat(UnsyncedLogs.in(chain)).hasSize(1);
        }
    }

    @Test
    void aWriteIntoAMissingTableSurvives() {
        try (BlockStore store = open()) {
            put(store, Table.TRANSIENT, 0);
            store.sync();
        }

        try (BlockStore store = open()) {
            assertThat(store.height()).isEqualTo(1);
            assertThat(store.get(Table.TRANSIENT, Keys.number(0))).isPresent();
        }
    }

    @Test
    void aManifestThatHasLostTheAddedTablesIsDamage() throws IOException {
        Path manifest;
        long before;
        try (BlockStore store = open()) {
            manifest = DatabaseFiles.manifest(chain).orElseThrow();
            before = Files.size(manifest);
            put(store, Table.TRANSIENT, 0);
            store.sync();
        }
        truncate(manifest, before);

        assertThatThrownBy(this::open).hasMessageContaining("is damaged");
    }

    @ParameterizedTest
    @CsvSource({"0, deleted", "1, deleted", "2, deleted", "0, empty", "1, empty", "2, empty", "0, torn", "1, torn"})
    void theLossOfAnyKeptLogIsDamage(int index, String loss) throws IOException {
        openAndSyncARow(0);
        openAndSyncARow(1);
        List<Path> logs = UnsyncedLogs.in(chain);
        assertThat(logs).hasSize(3);

        if (loss.equals("deleted")) {
            Files.delete(logs.get(index));
        } else {
            truncate(logs.get(index), loss.equals("empty") ? 0 : Files.size(logs.get(index)) - 1);
        }

        assertThatThrownBy(this::open).hasMessageContaining("is damaged");
    }

    @Test
    void aLogWithAWriteThatIsNotKnownToBeSyncedIsFlushed() throws IOException {
        Path mark = ChannelFolders.heightMark(chain);
        byte[] earlier = Files.readAllBytes(mark);
        openAndSyncARow(0);
        Files.write(mark, earlier);

        open().close();

        assertThat(hasTableFiles()).isTrue();
    }

    @Test
    void closingSyncsTheLog() throws IOException {
        try (BlockStore store = open()) {
            put(store, Table.STATE, 0);
        }

        open().close();

        assertThat(hasTableFiles()).isFalse();
    }

    @Test
    void aReopeningAfterADiskErrorWritesNewFiles() throws IOException {
        try (BlockStore store = open()) {
            store.reopen();
        }

        assertThat(hasTableFiles()).isTrue();
    }

    @Test
    void theNumberOfKeptLogsIsBounded() throws IOException {
        for (int opening = 0; opening < 12; opening++) {
            openAndSyncARow(opening);
        }

        assertThat(UnsyncedLogs.in(chain)).hasSize(1);
    }

    @Test
    void aRefusedSecondOpeningLeavesTheLogInUse() {
        try (BlockStore store = open()) {
            assertThatThrownBy(this::open).hasMessageContaining("in use");
            put(store, Table.STATE, 0);
            store.sync();
        }

        try (BlockStore store = open()) {
            assertThat(store.get(Table.STATE, Keys.number(0))).isPresent();
        }
    }

    @Test
    void aCopyHasTheRowsOfAllKeptLogs() throws IOException {
        openAndSyncARow(0);
        Path copy = Files.createDirectories(root.resolve("copy")).resolve("chain");
        try (BlockStore store = open()) {
            store.copyTo(copy);
            writeSecondBlock(store);
        }
        DatabaseCopy.complete(copy);

        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, copy)) {
            assertThat(store.height()).isEqualTo(1);
            assertThat(store.get(Table.STATE, Keys.number(0))).isPresent();
        }
    }
}
