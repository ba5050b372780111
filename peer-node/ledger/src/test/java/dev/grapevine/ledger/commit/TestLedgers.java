package dev.grapevine.ledger.commit;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.export.SnapshotExport;
import dev.grapevine.ledger.export.SnapshotFolders;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Opens the ledger of {@link TestChain}, whose transactions are all invalid. */
final class TestLedgers {
    static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.bouncyCastle(), Runnable::run);

    private TestLedgers() {}

    /** Returns once the stored blocks are validated, so that every later write is one that the test has caused. */
    static RocksLedger open(LedgerDirectory directory, Scheduler loop) {
        RocksLedger ledger = directory.open(TestChain.CHANNEL, loop, SETTINGS);
        while (ledger.settledHeight() < ledger.height()
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }
        return ledger;
    }

    /** Opens the ledger with a replacement for the sync of its log. */
    static RocksLedger withSync(Path root, Runnable sync, Scheduler loop) throws IOException {
        BlockStore store =
                BlockStore.open(TestChain.CHANNEL, ChannelFolders.open(root).of(TestChain.CHANNEL));
        return withSync(root, store, sync, loop);
    }

    static RocksLedger withSync(Path root, BlockStore store, Runnable sync, Scheduler loop) throws IOException {
        return RocksLedger.open(
                TestChain.CHANNEL,
                store,
                SETTINGS,
                exportIn(root),
                Optional.empty(),
                sync,
                loop,
                Runnable::run,
                Meters.NONE);
    }

    static SnapshotExport exportIn(Path root) throws IOException {
        return new SnapshotExport(SnapshotFolders.open(root.resolve("+snapshots")));
    }
}
