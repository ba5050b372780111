package dev.grapevine.ledger.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.ChannelRules;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SnapshotTest {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();

    @TempDir
    Path folder;

    private void writeRecorded() throws IOException {
        for (Map.Entry<String, ByteString> file : RecordedChain.snapshot().entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue().toByteArray());
        }
    }

    @Test
    void letsALedgerGoOnWhereAnotherWas() throws IOException {
        MemoryStateStore store = new MemoryStateStore();
        Snapshot snapshot = Snapshot.open(RecordedChain.replayed().middle());
        ChannelConfig config = SnapshotLoader.load(snapshot, store, PROVIDER);
        BlockValidator validator = new BlockValidator(
                store,
                StateDatabase.LEVELDB,
                new ChannelRules(config),
                any -> RecordedChain.RELEASE.named(RecordedChain.CHANNEL));

        List<Block> blocks = RecordedChain.blocks();
        for (Block block : blocks.subList(RecordedChain.MIDDLE + 1, blocks.size())) {
            ValidatedBlock outcome = validator.commit(validator.rules().examine(block));
            assertThat(ClaimedVerdict.of(block).differences(outcome))
                    .as("block %d", outcome.number())
                    .isEmpty();
        }
        Path end = folder.resolve("end");
        SnapshotWriter.write(
                end,
                config.channel(),
                LastBlock.of(blocks.get(blocks.size() - 1).getHeader()),
                store.view(),
                StateDatabase.LEVELDB,
                FabricRules.ORIGINAL);
        assertThat(Snapshot.open(end).metadata()).isEqualTo(snapshotOfTheGoPeer());
    }

    private SnapshotMetadata snapshotOfTheGoPeer() throws IOException {
        writeRecorded();
        return Snapshot.open(folder).metadata();
    }

    @Test
    void isWrittenAgainAsItWasRead() throws IOException {
        writeRecorded();
        MemoryStateStore store = new MemoryStateStore();
        ChannelConfig config = SnapshotLoader.load(Snapshot.open(folder), store, PROVIDER);
        List<Block> blocks = RecordedChain.blocks();

        Path copy = folder.resolve("copy");
        SnapshotWriter.write(
                copy,
                config.channel(),
                LastBlock.of(blocks.get(blocks.size() - 1).getHeader()),
                store.view(),
                StateDatabase.LEVELDB,
                FabricRules.ORIGINAL);

        assertThat(Snapshot.open(copy).metadata())
                .isEqualTo(Snapshot.open(folder).metadata());
    }

    @Test
    void isRefusedIfAnythingIsDamagedOrMissing() throws IOException {
        writeRecorded();
        Path state = folder.resolve("public_state.data");
        byte[] bytes = Files.readAllBytes(state);
        bytes[bytes.length / 2]++;
        Files.write(state, bytes);
        assertThatThrownBy(() -> Snapshot.open(folder))
                .isInstanceOf(InvalidSnapshotException.class)
                .hasMessageContaining("public_state.data is damaged");

        Files.delete(state);
        assertThatThrownBy(() -> Snapshot.open(folder)).hasMessageContaining("lacks its file 'public_state.data'");

        Files.writeString(folder.resolve(SnapshotWriter.SIGNABLE), "{}");
        assertThatThrownBy(() -> Snapshot.open(folder)).hasMessageContaining("does not match the hash in");

        Files.delete(folder.resolve(SnapshotWriter.ADDITIONAL));
        assertThatThrownBy(() -> Snapshot.open(folder)).hasMessageContaining("there is no ");
    }
}
