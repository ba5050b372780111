package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.TestChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DatabaseCopyTest {
    @TempDir
    Path root;

    private final TestChain blocks = new TestChain();
    private ByteString last = ByteString.EMPTY;
    private Path chain;
    private Path copy;

    @BeforeEach
    void choosePlaces() throws IOException {
        chain = root.resolve("chain");
        copy = root.resolve("snapshots").resolve("20").resolve("chain");
        Files.createDirectories(chain);
        Files.createDirectories(copy.getParent());
    }

    @Test
    void isOfOneMomentAndWaitsForNothingToBeWrittenIntoTables() throws Exception {
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 20);
            List<Path> before = files(".sst");

            store.copyTo(copy);
            append(store, 30);

            assertThat(files(".sst")).isEqualTo(before);
            assertThat(store.height()).isEqualTo(50);
        }

        DatabaseCopy.complete(copy);
        DatabaseCopy.complete(copy);
        try (BlockStore then = BlockStore.open(TestChain.CHANNEL, copy)) {
            assertThat(then.height()).isEqualTo(20);
            assertThat(new Chain(then).verify().blocks()).isEqualTo(20);
        }
        try (BlockStore now = BlockStore.open(TestChain.CHANNEL, chain)) {
            assertThat(new Chain(now).verify().blocks()).isEqualTo(50);
        }
    }

    @Test
    void hasWhatIsInTablesToo() throws Exception {
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 10);
        }
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 10);
            Files.createDirectories(copy.resolveSibling("begun").resolve("left by a crash"));

            store.copyTo(copy);
        }

        assertThat(files(".sst")).isNotEmpty();
        DatabaseCopy.complete(copy);
        try (BlockStore then = BlockStore.open(TestChain.CHANNEL, copy)) {
            assertThat(new Chain(then).verify().blocks()).isEqualTo(20);
        }
    }

    /** Linux refuses a hard link to another file system. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void copiesTheFilesWhereTheyCannotBeLinked() throws Exception {
        Path memory = Path.of("/dev/shm");
        assumeTrue(Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(root)));
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 10);
        }
        Path elsewhere = Files.createTempDirectory(memory, "grapevine").resolve("chain");
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 10);
            store.copyTo(elsewhere);
            append(store, 10);

            DatabaseCopy.complete(elsewhere);
            try (BlockStore then = BlockStore.open(TestChain.CHANNEL, elsewhere)) {
                assertThat(new Chain(then).verify().blocks()).isEqualTo(20);
            }
        } finally {
            ChannelFolders.delete(elsewhere.getParent());
        }
    }

    @Test
    void syncsTheManifestAndTheFileThatNamesItBeforeTheCopyGetsItsName() throws Exception {
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            append(store, 1);

            assertThat(Syncs.during(copy.resolveSibling("begun"), () -> store.copyTo(copy)))
                    .contains(
                            "CURRENT", Files.readString(copy.resolve("CURRENT")).strip());
        }
    }

    @Test
    void syncsTheWritesThatItSharesWithTheDatabase() throws Exception {
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            store.write(blocks.after(0, last, 1000).block());

            store.copyTo(copy);

            assertThat(Syncs.unsynced(chain, ".*\\.log")).isEmpty();
        }
    }

    private void append(BlockStore store, int count) {
        for (int i = 0; i < count; i++) {
            VerifiedBlock block = blocks.after(store.height(), last, 1000);
            store.write(block.block());
            last = block.headerHash();
        }
        store.sync();
    }

    private List<Path> files(String suffix) throws IOException {
        try (Stream<Path> all = Files.list(chain)) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }
}
