package dev.grapevine.orderer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LegacyBlockFileTest {
    private static final int BLOCKS = 5;

    @TempDir
    Path folder;

    @Test
    void getFilesOfTheirOwnAndTheChainGoesOn() throws IOException {
        write(BLOCKS);

        BlockFolder blocks = BlockFolder.open(folder);

        assertHolds(blocks, BLOCKS);
        blocks.append(block(BLOCKS, "old"));
        assertHolds(BlockFolder.open(folder), BLOCKS + 1);
        assertThat(folder.resolve("blocks")).doesNotExist();
        assertThat(folder.resolve("blocks.converted")).isRegularFile();
    }

    @Test
    void areConvertedFromWhereAKilledProcessHasStopped() throws IOException {
        BlockFolder begun = BlockFolder.open(folder);
        begun.append(block(0, "old"));
        begun.append(block(1, "old"));
        write(BLOCKS);

        assertHolds(BlockFolder.open(folder), BLOCKS);
    }

    @Test
    void areRefusedTogetherWithASecondChain() throws IOException {
        BlockFolder second = BlockFolder.open(folder);
        second.append(block(0, "old"));
        second.append(block(1, "new"));
        write(BLOCKS);

        assertThatThrownBy(() -> BlockFolder.open(folder))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("two chains, which differ from block 1 on")
                .hasMessageContaining(folder.resolve("blocks").toString())
                .hasMessageContaining(folder.resolve("0.block").toString());
        assertThat(folder.resolve("blocks")).exists();
        assertThat(second.read(1)).isEqualTo(block(1, "new"));

        Files.delete(folder.resolve("blocks"));
        assertThat(BlockFolder.open(folder).read(1)).isEqualTo(block(1, "new"));
    }

    @Test
    void endWhereACrashHasCutTheLastOne() throws IOException {
        write(BLOCKS);
        Files.write(folder.resolve("blocks"), new byte[] {0, 0, 1, 0, 9, 9, 9, 9, 1, 2, 3}, StandardOpenOption.APPEND);

        assertHolds(BlockFolder.open(folder), BLOCKS);
    }

    @Test
    void areRefusedIfTheyAreDamagedBeforeTheirEnd() throws IOException {
        write(BLOCKS);
        try (FileChannel file = FileChannel.open(folder.resolve("blocks"), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {77}), 30);
        }

        assertThatThrownBy(() -> BlockFolder.open(folder)).hasMessageContaining("blocks is damaged: block 0 at byte 0");
    }

    @Test
    void areRefusedIfNoneIsLeft() throws IOException {
        Files.write(folder.resolve("blocks"), new byte[1000]);

        assertThatThrownBy(() -> BlockFolder.begin(folder)).hasMessageContaining("blocks is damaged: block 0");
    }

    @Test
    void areLeftAloneWhileTheirProcessRuns() throws IOException {
        write(BLOCKS);
        try (FileChannel file = FileChannel.open(folder.resolve("blocks"), StandardOpenOption.WRITE)) {
            file.lock();

            assertThatThrownBy(() -> BlockFolder.open(folder)).isNotNull();
        }

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(folder.resolve("blocks"));
        }
    }

    private static void assertHolds(BlockFolder blocks, int height) throws IOException {
        assertThat(blocks.height()).isEqualTo(height);
        for (int number = 0; number < height; number++) {
            assertThat(blocks.read(number)).isEqualTo(block(number, "old"));
        }
    }

    /** As the first version did. */
    private void write(int blocks) throws IOException {
        for (int number = 0; number < blocks; number++) {
            byte[] bytes = block(number, "old").toByteArray();
            CRC32C crc = new CRC32C();
            crc.update(bytes);
            ByteBuffer record = ByteBuffer.allocate(2 * Integer.BYTES + bytes.length)
                    .putInt(bytes.length)
                    .putInt((int) crc.getValue())
                    .put(bytes);
            Files.write(folder.resolve("blocks"), record.array(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static Block block(int number, String chain) {
        String content = number == 0 ? "genesis" : chain + " transaction " + number;
        BlockData data =
                BlockData.newBuilder().addData(ByteString.copyFromUtf8(content)).build();
        return Block.newBuilder()
                .setData(data)
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(number)
                        .setDataHash(BlockHash.ofData(
                                Block.newBuilder().setData(data).build())))
                .build();
    }
}
