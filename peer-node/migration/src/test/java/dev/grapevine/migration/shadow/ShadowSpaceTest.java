package dev.grapevine.migration.shadow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.migration.replay.GoPeerBlocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShadowSpaceTest {
    private static final int BLOCK_BYTES = 10_000;

    @TempDir
    private Path directory;

    /** A chain of blocks that cannot be compressed. */
    private record Chain(long first, long height) implements GoPeerBlocks {
        @Override
        public Optional<Block> read(long number) throws IOException {
            if (number < first) {
                throw new BrokenChainException("the chain lacks block " + number);
            }
            byte[] data = new byte[BLOCK_BYTES];
            new Random(number).nextBytes(data);
            return Optional.of(Block.newBuilder()
                    .setData(BlockData.newBuilder().addData(ByteString.copyFrom(data)))
                    .build());
        }

        @Override
        public void close() {}
    }

    @Test
    void leavesAFifthOfAFileSystemThatTheGoPeerMayShare() throws IOException {
        Optional<Path> goPeer = Optional.of(Files.createDirectory(directory.resolve("go")));
        long fifth = Math.max(2L << 30, Files.getFileStore(directory).getTotalSpace() / 5);

        assertThat(ShadowSpace.of(directory, goPeer, Optional.empty()).reservedBytes())
                .isEqualTo(fifth);
        assertThat(ShadowSpace.of(directory, Optional.empty(), Optional.empty()).reservedBytes())
                .isEqualTo(fifth);
        assertThat(ShadowSpace.of(directory, goPeer, Optional.of(7L)).reservedBytes())
                .isEqualTo(7);
    }

    @Test
    void estimatesTheBlocksThatTheGoPeerHasAndTheShadowLacks() throws IOException {
        assertThat(ShadowSpace.estimate(new Chain(0, 1000), 0)).isCloseTo(1000L * BLOCK_BYTES, withinPercentage(10));
        assertThat(ShadowSpace.estimate(new Chain(0, 1000), 997)).isCloseTo(3L * BLOCK_BYTES, withinPercentage(10));
        assertThat(ShadowSpace.estimate(new Chain(500, 1000), 0)).isCloseTo(500L * BLOCK_BYTES, withinPercentage(10));
        assertThat(ShadowSpace.estimate(new Chain(0, 1000), 1200)).isZero();
    }

    @Test
    void refusesChainsThatFitOnlyIntoTheReserve() throws IOException {
        long free = Files.getFileStore(directory).getUsableSpace();
        ShadowSpace space = new ShadowSpace(directory, free / 2);

        space.require(free / 8);
        assertThatThrownBy(() -> space.require(free / 8 * 7)).hasMessageContainingAll("the chains need", "--keep-free");
    }
}
