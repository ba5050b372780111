package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.pvtstore.CurrentState;
import dev.grapevine.ledger.pvtstore.PrivateTables;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import java.time.Instant;
import java.util.Optional;

/** Validates the stored blocks of a ledger that is not open, on the caller's thread. */
public final class OfflineValidation implements AutoCloseable {
    private static final int BYTES_BETWEEN_SYNCS = 16 << 20;

    private final BlockStore store;
    private final Validation validation;

    /**
     * @param history of the ledger whose blocks these are
     * @param archive has the ledger's pruned blocks
     */
    public OfflineValidation(
            ChannelId channel,
            BlockStore store,
            ValidationSettings settings,
            RuleHistory history,
            Optional<ObjectStore> archive) {
        this.store = store;
        ServedBlocks served = new ServedBlocks(
                channel,
                store,
                new Chain(store),
                archive.map(ArchiveAccess::blocking),
                Meters.NONE,
                () -> {},
                block -> Optional.empty());
        this.validation =
                new Validation(channel, store, served, settings, history, Meters.NONE, Instant::now, blocks -> {});
    }

    /** Validates all blocks that can be validated, and returns the state after them. */
    public CurrentState run(Progress progress) {
        while (validation.isBehind()) {
            for (long bytes = 0; bytes < BYTES_BETWEEN_SYNCS && validation.isBehind(); ) {
                progress.report("validated " + validation.validatedHeight() + " of " + store.height() + " blocks");
                bytes += validation.catchUp();
            }
            store.sync();
            validation.publish();
        }
        return validation.current();
    }

    /** The tables of the private data. The settings must keep private data. */
    public PrivateTables privateTables() {
        return validation.privateTables();
    }

    @Override
    public void close() {
        validation.close();
    }
}
