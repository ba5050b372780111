package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import dev.grapevine.base.Syncs;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLedgerTest {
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

    private void damage(int number) throws IOException {
        change(BlockLog.CHAIN, bytes -> {
            bytes[Bytes.indexOf(bytes, CHAIN.get(number).toByteArray()) + 100]++;
            return bytes;
        });
    }

    private static ChainRepair repairOf(FileLedger ledger, Block genesis) {
        return new ChainRepair(ledger, genesis, SignatureProvider.fastest());
    }

    @Test
    void anAppendReturnsOnlyWhenItsBlocksAndTheirIndexAreSynced(@TempDir Path empty) throws IOException {
        try (FileLedger ledger = FileLedger.open(empty)) {
            ledger.append(CHAIN);

            assertThat(Syncs.unsynced(empty, BlockLog.CHAIN + "|" + BlockLog.INDEX))
                    .isEmpty();
        }
    }

    @Test
    void theNamesOfANewLedgerAreSynced(@TempDir Path empty) throws Exception {
        assertThat(Syncs.during(
                        empty,
                        () -> FileLedger.open(empty.resolve("new/ledger")).close()))
                .contains("new/ledger", "new", "");
    }

    @Test
    void replacesDamagedBlocksInOrderAndOnlyWithVerifiedCopies() throws IOException {
        for (int number : List.of(0, 3, 4)) {
            damage(number);
        }
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThat(repairOf(ledger, Block.getDefaultInstance()).firstNeeded(0))
                    .isEmpty();
            ChainRepair repair = repairOf(ledger, RecordedBlocks.block(0));
            Block other = RecordedBlocks.block(2);
            for (Block wrong : List.of(
                    other,
                    RecordedBlocks.block(3).toBuilder().setData(other.getData()).build(),
                    RecordedBlocks.block(3).toBuilder()
                            .setMetadata(other.getMetadata())
                            .build())) {
                assertThat(repair.firstNeeded(4)).hasValue(3);
                assertThat(repair.offer(3, wrong.toByteString())).isPresent();
            }
            for (int number : List.of(3, 4)) {
                assertThat(repair.firstNeeded(4)).hasValue(number);
                assertThat(repair.offer(number, RecordedBlocks.bytes(number))).isEmpty();
            }
        }
        Files.delete(directory.resolve(BlockLog.INDEX));
        try (FileLedger ledger = FileLedger.open(directory)) {
            for (UnvalidatedBlock block : CHAIN) {
                assertThat(ledger.read(block.number())).isEqualTo(block.bytes());
            }
        }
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
        damage(0);
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThatThrownBy(() -> ledger.read(0)).hasMessageContaining("block 0 has a wrong checksum");
            assertThat(ledger.read(1)).isEqualTo(CHAIN.get(1).bytes());
        }
    }

    @Test
    void hasOneUserAtATime() throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThatThrownBy(() -> FileLedger.open(directory)).hasMessageContaining("is in use");
            assertThat(ledger.read(5)).isEqualTo(CHAIN.get(5).bytes());
        }
    }
}
