package dev.grapevine.ledger.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KilledProcess;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ForkJoinPool;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A world state survives SIGKILL. */
@Tag("system")
@Tag("full")
class StateCrashTest {
    /** More, 200 for example, with {@code -Dgrapevine.kills=200}. */
    private static final int KILLS = Integer.getInteger("grapevine.kills", 2);

    /** Blocks that are there before the ledger begins to validate. */
    private static final int STORED = 60;

    private static final List<Block> RECORDED = RecordedChain.blocks();

    @TempDir
    Path folder;

    @TempDir
    Path libraries;

    private final Random random = new Random(20261217);

    @Test
    void leavesAStateThatEqualsAReplay() throws Exception {
        KilledProcess process = new KilledProcess(ValidatingProcess.class, libraries);
        for (int kill = 0, chains = 0; kill < KILLS; chains++) {
            Path root = folder.resolve("ledgers" + chains);
            Expected expected = new Expected(folder.resolve("expected" + chains));
            storeWithoutValidation(root);
            long height = STORED;
            while (kill < KILLS && height < RECORDED.size() - 30) {
                process.live(1 + random.nextInt(30), root.toString());
                height = compare(root, expected, folder.resolve("found" + kill));
                kill++;
            }
        }
    }

    @Test
    void goesOnWithARebuildThatWasKilled() throws Exception {
        KilledProcess process = new KilledProcess(ValidatingProcess.class, libraries);
        Path root = folder.resolve("ledgers");
        storeWithoutValidation(root);
        process.live(STORED, root.toString());

        process.live(1 + random.nextInt(20), root.toString(), ValidatingProcess.REBUILDING);
        compare(root, new Expected(folder.resolve("expected")), folder.resolve("killed"));
        long rebuilt = validatedHeight(root);

        assertThat(process.live(2 * STORED, root.toString()).opened())
                .as("what was rebuilt is kept")
                .isGreaterThanOrEqualTo(rebuilt);
        compare(root, new Expected(folder.resolve("expected later")), folder.resolve("rebuilt"));
        assertThat(validatedHeight(root)).isGreaterThan(STORED);
    }

    private static long validatedHeight(Path root) throws IOException {
        try (BlockStore store =
                BlockStore.open(RecordedChain.CHANNEL, ChannelFolders.open(root).of(RecordedChain.CHANNEL))) {
            return new RocksStateStore(store).savepoint().height();
        }
    }

    /** Killed at any moment of joining, there is the whole ledger or none. */
    @Test
    void joinsWithASnapshotOrNotAtAll() throws Exception {
        KilledProcess process = new KilledProcess(JoiningProcess.class, libraries);
        Path snapshot = RecordedChain.replayed().middle();
        for (int kill = 0; kill < Math.max(4, KILLS / 10); kill++) {
            Path root = folder.resolve("joined" + kill);
            process.live(1 + random.nextInt(4000), root.toString(), snapshot.toString());

            LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE);
            if (!directory.contains(RecordedChain.CHANNEL)) {
                assertThat(root).isEmptyDirectory();
                directory.create(Snapshot.open(snapshot), ValidatingLedgerTest.SETTINGS);
            }
            directory.close();
            compare(root, new Expected(folder.resolve("expected" + kill)), folder.resolve("found" + kill));
            assertThat(validatedHeight(root)).isEqualTo(RecordedChain.MIDDLE + 1);
        }
    }

    private void storeWithoutValidation(Path root) throws Exception {
        LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(RecordedChain.CHANNEL, RECORDED.get(0).toByteString());
        try (BlockStore store =
                BlockStore.open(RecordedChain.CHANNEL, ChannelFolders.open(root).of(RecordedChain.CHANNEL))) {
            RECORDED.subList(1, STORED).forEach(store::write);
            store.sync();
        }
        directory.close();
    }

    private long compare(Path root, Expected expected, Path found) throws IOException {
        LedgerDirectory directory = LedgerDirectory.open(root, Meters.NONE);
        // Nobody validates any further here.
        try (BlockStore store = BlockStore.open(
                        RecordedChain.CHANNEL, ChannelFolders.open(root).of(RecordedChain.CHANNEL));
                StoreView view = new RocksStateStore(store).view()) {
            int height = (int) view.savepoint().height();
            if (height > 0) {
                assertThat(SnapshotWriter.write(
                                found,
                                RecordedChain.CHANNEL,
                                LastBlock.of(RECORDED.get(height - 1).getHeader()),
                                view,
                                StateDatabase.LEVELDB,
                                FabricRules.ORIGINAL))
                        .as("snapshot after %d blocks", height)
                        .isEqualTo(expected.after(height));
            }
            return store.height();
        } finally {
            directory.close();
        }
    }

    /** The snapshots of a chain that is validated without any accident. */
    private static final class Expected {
        private final Replay replay = new Replay(
                new MemoryStateStore(),
                StateDatabase.LEVELDB,
                RecordedChain.RELEASE,
                SignatureProvider.fastest(),
                ForkJoinPool.commonPool());
        private final Path folder;
        private int validated;

        Expected(Path folder) {
            this.folder = folder;
        }

        String after(int height) throws IOException {
            replay.run(RECORDED.subList(validated, height).iterator(), block -> {});
            validated = height;
            return replay.snapshot(folder.resolve("block" + height));
        }
    }
}
