package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.Checkout;
import dev.grapevine.base.Syncs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens a ledger of 40 blocks that the release with format 1 has written. */
class FormatOneMigrationTest {
    private static final int HEIGHT = 40;

    @TempDir
    Path directory;

    @BeforeEach
    void unpack() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(
                Checkout.path("gossip-service/src/test/resources/file-ledger-format-1.zip"))) {
            for (String name : List.of("blocks", "index", "format")) {
                Files.write(directory.resolve(name), Files.readAllBytes(zip.getPath(name)));
            }
        }
    }

    private void cut(String name, int length) throws IOException {
        Files.write(directory.resolve(name), Arrays.copyOf(Files.readAllBytes(directory.resolve(name)), length));
    }

    private void flip(String name, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(directory.resolve(name));
        bytes[offset] ^= 1;
        Files.write(directory.resolve(name), bytes);
    }

    private void assertHas(int first, int height) throws IOException {
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThat(ledger.height()).isEqualTo(height);
            for (int number = first; number < height; number++) {
                assertThat(Block.parseFrom(ledger.read(number))
                                .getData()
                                .getData(0)
                                .toStringUtf8())
                        .isEqualTo(("block " + number).repeat(50));
            }
        }
        assertThat(directory.resolve("format")).hasContent("2");
        assertThat(directory.resolve("blocks")).doesNotExist();
        assertThat(Files.exists(directory.resolve("blocks.damaged"))).isEqualTo(height - first < HEIGHT);
    }

    /** The directory is synced once for the new format, and again before the old index is deleted. */
    @Test
    void syncsTheRemovalOfTheOldBlocks() throws Exception {
        assertThat(Syncs.during(directory, () -> FileLedger.open(directory).close()))
                .endsWith("format.new", "", "");
    }

    @Test
    void resumesAfterACrashDuringOrAfterTheCopy() throws IOException {
        assertHas(0, HEIGHT);
        unpack();
        cut("chain", 5_000);
        cut("offsets", 0);
        assertHas(0, HEIGHT);
        unpack();
        Files.writeString(directory.resolve("format"), "2");
        assertHas(0, HEIGHT);
    }

    @Test
    void aDamagedIndexCostsNoBlock() throws IOException {
        flip("index", 200);
        cut("index", 410);
        assertHas(0, HEIGHT);
    }

    @Test
    void aDamagedBlockStaysDamagedAndCostsNoOther() throws IOException {
        flip("blocks", 100);
        assertHas(1, HEIGHT);
        try (FileLedger ledger = FileLedger.open(directory)) {
            assertThatThrownBy(() -> ledger.read(0)).hasMessageContaining("block 0 has a wrong checksum");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 800})
    void aTornLastBlockIsLeftOut(int indexBytes) throws IOException {
        cut("index", indexBytes);
        cut("blocks", (int) Files.size(directory.resolve("blocks")) - 2);
        assertHas(0, HEIGHT - 1);
    }

    @Test
    void isRefusedWithoutRoomForTheCopy() throws IOException {
        long needed = Files.size(directory.resolve("blocks")) + 2L * HEIGHT * RecordHeader.BYTES;

        assertThatThrownBy(() -> FormatOneMigration.requireRoom(directory, needed - 7))
                .hasMessageStartingWith("the disk lacks 7 bytes");
        FormatOneMigration.requireRoom(directory, needed);
    }
}
