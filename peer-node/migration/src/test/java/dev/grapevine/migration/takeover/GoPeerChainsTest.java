package dev.grapevine.migration.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.sun.management.ThreadMXBean;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The block files of a Go peer are followed while it writes them. */
class GoPeerChainsTest {
    private static final ChannelId CHANNEL = RecordedChain.CHANNEL;
    private static final List<Block> BLOCKS = RecordedChain.blocks().subList(0, 6);

    @TempDir
    private Path root;

    private GoBlockFile writer;
    private GoPeerBlocks blocks;

    @BeforeEach
    void open() throws IOException {
        writer = new GoBlockFile(root, CHANNEL.name(), BLOCKS.get(0));
        writer.write(BLOCKS.get(1));
        blocks = new GoPeerChains(root).blocks(CHANNEL);
    }

    @AfterEach
    void close() throws IOException {
        blocks.close();
    }

    private Path file(int number) {
        return root.resolve("ledgersData/chains/chains/" + CHANNEL + "/blockfile_00000" + number);
    }

    private void cut(long size) throws IOException {
        try (FileChannel open = FileChannel.open(file(0), StandardOpenOption.WRITE)) {
            open.truncate(size);
        }
    }

    /** Writes a block into a file of its own. */
    private void writeInto(int file, Block block) throws IOException {
        Path other = root.resolve("other" + file);
        new GoBlockFile(other, CHANNEL.name(), block);
        Files.move(other.resolve(root.relativize(file(0))), file(file));
    }

    @Test
    @Tag("full")
    void aLargeBlockTakesItsSizeOnceAndNothingWhileItIsHalfWritten() throws IOException {
        int size = 8 << 20;
        assertThat(blocks.read(1)).isPresent();
        writer.append(List.of(Envelope.newBuilder()
                .setPayload(ByteString.copyFrom(new byte[size]))
                .build()));
        ThreadMXBean memory = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        long start = memory.getCurrentThreadAllocatedBytes();
        assertThat(blocks.read(2)).isPresent();
        long whole = memory.getCurrentThreadAllocatedBytes();
        cut(Files.size(file(0)) - 1);
        assertThat(blocks.read(2)).isEmpty();

        assertThat(whole - start).isLessThan(size * 3L / 2);
        assertThat(memory.getCurrentThreadAllocatedBytes() - whole).isLessThan(size / 2);
    }

    @Test
    void aHalfWrittenBlockHasNotArrivedAndMayBeWrittenAgain() throws IOException {
        assertThat(blocks.read(1)).contains(BLOCKS.get(1));
        long whole = Files.size(file(0));
        for (int part : List.of(1, 2, 100)) {
            writer.write(BLOCKS.get(2));
            cut(whole + part);
            assertThat(blocks.read(2)).isEmpty();
            cut(whole);
        }

        writer.write(BLOCKS.get(2));

        assertThat(blocks.read(2)).contains(BLOCKS.get(2));
    }

    @Test
    void newFilesAreFollowed() throws IOException {
        assertThat(blocks.read(2)).isEmpty();
        writer.write(BLOCKS.get(2));
        writeInto(1, BLOCKS.get(3));
        writeInto(2, BLOCKS.get(4));

        for (int number = 2; number < 5; number++) {
            assertThat(blocks.read(number)).contains(BLOCKS.get(number));
        }
        assertThat(blocks.read(5)).isEmpty();
        assertThat(blocks.height()).isEqualTo(5);
    }

    @Test
    void waitingAtTheTipReadsNoOldBlockAgain() throws IOException {
        assertThat(blocks.read(2)).isEmpty();
        try (FileChannel open = FileChannel.open(file(0), StandardOpenOption.WRITE)) {
            open.write(ByteBuffer.wrap(new byte[] {-1, -1, -1, 1}));
        }

        writer.write(BLOCKS.get(2));

        assertThat(blocks.read(2)).contains(BLOCKS.get(2));
    }

    @Test
    void blocksThatReturnWithOtherSizesAfterARollbackAreFound() throws IOException {
        long afterFirst = Files.size(file(0));
        writer.write(BLOCKS.get(2));
        assertThat(blocks.read(3)).isEmpty();

        cut(afterFirst);
        Block.Builder signedAnew = BLOCKS.get(2).toBuilder();
        signedAnew.getMetadataBuilder().addMetadata(ByteString.copyFromUtf8("longer"));
        writer.write(signedAnew.build());
        writer.write(BLOCKS.get(3));

        assertThat(blocks.read(3)).contains(BLOCKS.get(3));
    }

    @Test
    void aCutRecordBeforeTheLastFileIsDamageAndNotTheTip() throws IOException {
        cut(Files.size(file(0)) - 1);
        writeInto(1, BLOCKS.get(2));

        assertThatThrownBy(() -> blocks.read(1))
                .isInstanceOf(BrokenChainException.class)
                .hasMessageContaining("damaged at block 1");
    }
}
