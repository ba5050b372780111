package dev.grapevine.orderer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockFolderTest {
    @TempDir
    Path folder;

    @Test
    void keepsBlocksOverARestartAndGoesOn() throws IOException {
        BlockFolder blocks = BlockFolder.open(folder);
        blocks.append(block(0));
        blocks.append(block(1));
        // The process was killed while it wrote a block.
        Files.write(folder.resolve("2.block.new"), new byte[] {1, 2, 3});

        BlockFolder again = BlockFolder.open(folder);
        assertThat(again.height()).isEqualTo(2);
        again.append(block(2));
        assertThat(again.read(1)).isEqualTo(block(1));
        assertThat(again.read(2)).isEqualTo(block(2));
    }

    @Test
    void refusesABlockThatIsDamaged() throws IOException {
        BlockFolder blocks = BlockFolder.open(folder);
        blocks.append(block(0));
        Files.write(
                folder.resolve("0.block"),
                block(0).toBuilder().setData(block(1).getData()).build().toByteArray());

        assertThatThrownBy(() -> blocks.read(0)).hasMessageContaining("0.block is damaged");
    }

    @Test
    void refusesAFolderThatLacksABlock() throws IOException {
        BlockFolder blocks = BlockFolder.open(folder);
        for (int number = 0; number < 3; number++) {
            blocks.append(block(number));
        }
        Files.delete(folder.resolve("0.block"));

        assertThatThrownBy(() -> BlockFolder.open(folder)).hasMessageContaining("0.block is missing");
    }

    private static Block block(int number) {
        Block content = Block.newBuilder()
                .setData(BlockData.newBuilder().addData(ByteString.copyFromUtf8("transaction " + number)))
                .build();
        return content.toBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(number).setDataHash(BlockHash.ofData(content)))
                .build();
    }
}
