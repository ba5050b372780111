package dev.grapevine.migration.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ChainSnapshot;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recorded folder of a Go peer, with the channels lab (31 blocks) and other (4), and what can have happened to it. */
@Tag("full")
class TakeoverTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final ChannelId OTHER = new ChannelId("other");

    @TempDir
    private Path folder;

    private LedgerDirectory ledgers;
    private Path blockFile;
    private byte[] recorded;

    @BeforeEach
    void unpack() throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder);
        ledgers = LedgerDirectory.open(folder.resolve("ledgers"), Meters.NONE);
        blockFile = folder.resolve("ledgersData/chains/chains/lab/blockfile_000000");
        recorded = Files.readAllBytes(blockFile);
    }

    @AfterEach
    void close() {
        ledgers.close();
    }

    private Map<ChannelId, String> takeOver() throws IOException {
        return new Takeover(
                        folder,
                        folder.resolve("snapshots"),
                        ledgers,
                        new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.bouncyCastle(), Runnable::run))
                .copyChains();
    }

    private long height(ChannelId channel) {
        try (ChainImport chain = ledgers.importInto(channel)) {
            return chain.height();
        }
    }

    /** Where the record of a block of lab begins. */
    private int offset(int number) throws IOException {
        CodedInputStream records = CodedInputStream.newInstance(recorded);
        for (int skipped = 0; skipped < number; skipped++) {
            records.readBytes();
        }
        return records.getTotalBytesRead();
    }

    private void write(int file, int from, int to) throws IOException {
        Files.write(blockFile.resolveSibling("blockfile_00000" + file), Arrays.copyOfRange(recorded, from, to));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 100})
    void endsBeforeARecordThatACrashHasCut(int bytesWritten) throws IOException {
        write(0, 0, offset(20) + bytesWritten);

        assertThat(takeOver()).isEmpty();
        assertThat(height(LAB)).isEqualTo(20);
    }

    @Test
    void goesOnWithWhatTheGoPeerHasAddedSinceInFurtherFiles() throws IOException {
        write(0, 0, offset(7));
        write(1, offset(7), offset(12));
        takeOver();
        write(0, 0, 1);
        write(1, offset(7), offset(20));
        write(2, offset(20), recorded.length);
        write(3, 0, 0);

        assertThat(takeOver()).isEmpty();
        assertThat(height(LAB)).isEqualTo(31);
    }

    @Test
    void endsBeforeADamagedBlock() throws IOException {
        recorded[offset(9) + 200]++;
        write(0, 0, recorded.length);

        assertThat(takeOver()).isEmpty();
        assertThat(height(LAB)).isEqualTo(9);
        assertThat(height(OTHER)).isEqualTo(4);
    }

    @Test
    void addsNothingToAnotherChainOfTheSameName() throws IOException {
        ledgers.create(LAB, RecordedNetwork.block(0));

        assertThat(takeOver()).isEmpty();
        assertThat(height(LAB)).isEqualTo(1);
    }

    @Test
    void leavesAloneAChannelThatTheGoPeerHasPausedOrTheNodeHasLeft() throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", folder);
        Files.delete(folder.resolve("ledgersData/ledgerProvider/000001.log"));
        write(0, 0, offset(5));
        takeOver();
        ledgers.leave(LAB);
        write(0, 0, recorded.length);

        assertThat(takeOver()).isEmpty();
        assertThat(ledgers.contains(OTHER)).isFalse();
        assertThat(height(LAB)).isEqualTo(5);
    }

    @Test
    void saysWhatToDoAboutAChainThatBeginsAfterASnapshot() throws IOException {
        write(0, offset(10), recorded.length);

        assertThat(takeOver())
                .containsOnlyKeys(LAB)
                .extractingByKey(LAB)
                .asString()
                .contains("Take a snapshot");
        assertThat(ledgers.joined()).containsExactly(OTHER);
    }

    @Test
    void beginsSuchAChainWithASnapshotThatTheGoPeerHasTaken() throws IOException {
        Files.createDirectory(folder.resolve("ledgersData/chains/chains/ledgerlab"));
        Path snapshot = Files.createDirectories(folder.resolve("snapshots/completed/ledgerlab/373"));
        for (Map.Entry<String, ByteString> file : RecordedChain.snapshot().entrySet()) {
            Files.write(snapshot.resolve(file.getKey()), file.getValue().toByteArray());
        }

        assertThat(takeOver()).isEmpty();
        assertThat(height(new ChannelId("ledgerlab"))).isEqualTo(374);
    }

    /** Leaves the Go peer with the blocks from 5 on, as after a join from a snapshot, and with its own snapshot of block 25. */
    private List<Block> joinFromASnapshotAndTakeAnother() throws IOException {
        List<Block> blocks = new ArrayList<>();
        try (GoPeerBlocks chain = new GoPeerChains(folder).blocks(LAB)) {
            while (blocks.size() < 31) {
                blocks.add(chain.read(blocks.size()).orElseThrow());
            }
        }
        new ChainSnapshot(blocks.subList(0, 26)).writeIn(folder, StateDatabase.LEVELDB);
        write(0, offset(5), recorded.length);
        return blocks;
    }

    @Test
    void keepsTheBlocksAndTheKeyHistoryBeforeThatSnapshot(@TempDir Path whole) throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", whole);
        List<Block> blocks = joinFromASnapshotAndTakeAnother();

        try (ReplacedPeer peer = new ReplacedPeer(folder, LAB);
                ReplacedPeer reference = new ReplacedPeer(whole, LAB)) {
            RocksLedger ledger = peer.start(ReplacedPeer.VALIDATING);
            RocksLedger expected = reference.start(ReplacedPeer.VALIDATING);

            assertThat(ledger.chain().first()).isEqualTo(5);
            assertThat(ledger.chain().verify().blocks()).isEqualTo(26);
            ledger.conditions().accept(Condition.LACKS_EARLY_HISTORY, List.of(Conditions.ALL_CHAINCODES));
            List<KeyModification> compared = new ArrayList<>();
            for (Block block : blocks.subList(5, 31)) {
                long number = block.getHeader().getNumber();
                assertThat(ledger.chain().block(number))
                        .isEqualTo(expected.chain().block(number));
                for (ByteString transaction : block.getData().getDataList()) {
                    String id = TransactionParser.id(transaction).toStringUtf8();
                    assertThat(ledger.chain().position(id))
                            .isEqualTo(expected.chain().position(id));
                }
            }
            for (StateRecord row : new ChainSnapshot(blocks).entries()) {
                List<KeyModification> changes = history(expected, row).stream()
                        .filter(change -> change.version().block() >= 5)
                        .toList();
                assertThat(history(ledger, row)).isEqualTo(changes);
                compared.addAll(changes);
            }
            assertThat(compared).anyMatch(change -> change.version().block() <= 25);
        }
    }

    private static List<KeyModification> history(RocksLedger ledger, StateRecord row) {
        return ledger.currentState().history(row.space(), row.key(), 100, Long.MAX_VALUE);
    }

    @Test
    void refusesToDropADamagedBlockBeforeThatSnapshot() throws IOException {
        joinFromASnapshotAndTakeAnother();
        byte[] file = Files.readAllBytes(blockFile);
        file[offset(8) - offset(5) + 200]++;
        Files.write(blockFile, file);

        assertThat(new GoPeerSurvey(folder, folder.resolve("snapshots"))
                        .channels((channel, block) -> {}, bytes -> {})
                        .get(0)
                        .failure())
                .get()
                .asString()
                .contains("block 8 is missing or damaged");
        assertThat(takeOver().get(LAB)).contains("block 8 is missing or damaged");
        assertThat(ledgers.joined()).containsExactly(OTHER);
    }

    @Test
    void readsTheSameEntriesFromALogAndFromTheTableThatLevelDbMadeOfIt(@TempDir Path restarted) throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", restarted);
        List<LevelDbFiles.Entry> ofLog = new ArrayList<>();
        List<LevelDbFiles.Entry> ofTable = new ArrayList<>();

        LevelDbFiles.read(folder.resolve("ledgersData/pvtdataStore"), ofLog::add);
        LevelDbFiles.read(restarted.resolve("ledgersData/pvtdataStore"), ofTable::add);

        assertThat(ofLog).hasSizeGreaterThan(31).isSubsetOf(ofTable);
    }
}
