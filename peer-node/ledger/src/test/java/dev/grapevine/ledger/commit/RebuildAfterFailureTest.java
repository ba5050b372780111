package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reopening after a disk error drops what was not synced. That must not undo a rebuild, which would then be reported as done. */
class RebuildAfterFailureTest {
    @TempDir
    private Path folder;

    @Test
    void theOldStateIsGoneFromTheDiskBeforeTheFirstRebuiltBlocksAreSynced() throws IOException {
        Path chain = folder.resolve("chain");
        Path onDisk = Files.createDirectories(folder.resolve("copy/chain"));
        BlockStore store = BlockStore.open(HandmadeChannel.NAME, chain);
        store.write(new HandmadeChannel().genesis());
        CompletableFuture<Boolean> validated = new CompletableFuture<>();
        CompletableFuture<Boolean> copied = new CompletableFuture<>();
        Runnable sync = () -> {
            if (validated.isDone() && !copied.isDone()) {
                copy(chain, onDisk);
                copied.complete(true);
            }
            store.sync();
            validated.complete(true);
        };
        ValidationSettings settings =
                new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), ForkJoinPool.commonPool());

        try (EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
                RocksLedger ledger = RocksLedger.open(
                        HandmadeChannel.NAME,
                        store,
                        settings,
                        TestLedgers.exportIn(chain.getParent()),
                        Optional.empty(),
                        sync,
                        loop,
                        Runnable::run,
                        Meters.NONE)) {
            validated.join();
            ledger.rebuild(0);
            copied.join();
        }

        try (BlockStore reopened = BlockStore.open(HandmadeChannel.NAME, onDisk)) {
            assertThat(new RocksStateStore(reopened).savepoint().height()).isZero();
        }
    }

    private static void copy(Path from, Path to) {
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
