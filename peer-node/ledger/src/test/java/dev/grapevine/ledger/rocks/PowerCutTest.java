package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.TestChain;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a power cut the pages of a log that were not synced yet are there or read as zeros, each by itself. */
@Tag("system")
@Tag("full")
class PowerCutTest {
    private static final int PAGE = 4096;
    private static final int SYNCED = 20;
    private static final int WRITTEN = 200;

    @TempDir
    Path root;

    private final TestChain blocks = new TestChain();

    @ParameterizedTest
    @ValueSource(ints = {500, 3000, 40_000})
    void everySyncedBlockIsThereAndNoneBehindAGap(int size) throws Exception {
        Path chain = root.resolve("live").resolve("chain");
        Files.createDirectories(chain);
        long synced;
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            ByteString last = write(store, 0, SYNCED, ByteString.EMPTY, size);
            store.sync();
            synced = Files.size(log(chain));
            write(store, SYNCED, WRITTEN, last, size);
            flushedLength(store, chain);
            for (int seed = 0; seed < 6; seed++) {
                copy(root.resolve("live"), root.resolve("cut" + seed));
            }
        }

        for (int seed = 0; seed < 6; seed++) {
            Path cut = root.resolve("cut" + seed).resolve("chain");
            loseUnsyncedPages(log(cut), synced, new Random(seed));
            try (BlockStore store = BlockStore.open(TestChain.CHANNEL, cut)) {
                assertThat(store.height()).as("seed " + seed).isBetween((long) SYNCED, (long) WRITTEN);
                assertThat(new Chain(store).verify().blocks()).isEqualTo(store.height());
            }
        }
    }

    /** Blocks that fill half a page each, so that a lost page begins where a block does: only a zero shows that anything is missing. */
    @Test
    void takesNoBlockBehindALostPageForTheNextOne() throws Exception {
        Path chain = root.resolve("chain");
        Files.createDirectories(chain);
        long synced;
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            ByteString last = write(store, 0, 1, ByteString.EMPTY, 1000);
            long before = flushedLength(store, chain);
            last = write(store, 1, 2, last, 1000);
            long overhead = flushedLength(store, chain) - before - 1000;
            int half = PAGE / 2;
            last = write(store, 2, 3, last, (int) (2L * half - (before + 2 * overhead + 1000) % half));
            store.sync();
            synced = flushedLength(store, chain);
            write(store, 3, 100, last, (int) (half - overhead));
            assertThat(flushedLength(store, chain)).isEqualTo(synced + 97L * half);
        }
        try (RandomAccessFile log = new RandomAccessFile(log(chain).toFile(), "rw")) {
            log.seek((synced / PAGE + 2) * PAGE);
            log.write(new byte[PAGE]);
        }

        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            assertThat(store.height()).isBetween(3L, 10L);
            assertThat(new Chain(store).verify().blocks()).isEqualTo(store.height());
        }
    }

    private static long flushedLength(BlockStore store, Path chain) throws IOException {
        store.use(open -> {
            open.db().flushWal(false);
            return null;
        });
        return Files.size(log(chain));
    }

    private ByteString write(BlockStore store, int from, int to, ByteString last, int size) {
        ByteString previous = last;
        for (int number = from; number < to; number++) {
            VerifiedBlock block = blocks.after(number, previous, size);
            store.write(block.block());
            previous = block.headerHash();
        }
        return previous;
    }

    private static void loseUnsyncedPages(Path log, long synced, Random random) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            long page = synced / PAGE + 1;
            for (long start = page * PAGE; start < file.length(); start += PAGE) {
                if (random.nextInt(4) == 0) {
                    file.seek(start);
                    file.write(new byte[(int) Math.min(PAGE, file.length() - start)]);
                }
            }
        }
    }

    private static Path log(Path chain) throws IOException {
        return UnsyncedLogs.in(chain).get(0);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
