package dev.grapevine.ledger.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.state.StateDatabase;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recorded folder of a Go peer, with the channels lab (31 blocks) and other (4), and what can have happened to it. */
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
