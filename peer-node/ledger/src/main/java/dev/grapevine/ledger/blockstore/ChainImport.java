package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.rocks.StateNotes;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * Appends blocks from the node's own disk to a ledger that is not open. Their hashes are checked, but not their signatures; their transactions
 * are validated once the ledger is opened. For one thread.
 */
public final class ChainImport implements AutoCloseable {
    private static final long BYTES_BETWEEN_SYNCS = 16L << 20;

    private final BlockStore store;
    private ByteString lastHash;
    private long unsynced;
    private boolean hasAddedResults;

    public ChainImport(BlockStore store) {
        this.store = store;
        try {
            this.lastHash = store.lastBlock(store.height() - 1).hash();
        } catch (LedgerException e) {
            store.close();
            throw e;
        }
    }

    /** The number of the next block. */
    public long height() {
        return store.height();
    }

    /** Appends the next block; throws if it is damaged or does not continue the chain. */
    public void append(Block block) throws IOException {
        BlockHeader header = block.getHeader();
        if (header.getNumber() != height() || !header.getPreviousHash().equals(lastHash)) {
            throw new IOException(
                    "block " + header.getNumber() + " does not continue the " + height() + " stored blocks");
        }
        if (!header.getDataHash().equals(BlockHash.ofData(block))) {
            throw new IOException(
                    "block " + header.getNumber() + " is damaged: its data does not have the hash in its header");
        }
        store.write(block);
        lastHash = BlockHash.ofHeader(header);
        unsynced += block.getSerializedSize();
        if (unsynced >= BYTES_BETWEEN_SYNCS) {
            store.sync();
            unsynced = 0;
        }
    }

    /**
     * The first block that {@link #addGoResult} is still needed for. It is below {@link #height} if blocks were stored without a result and have not been
     * validated. The last validated block is included, because the Go peer's next commit hash continues its hash.
     */
    public long firstWithoutGoResult() {
        long validated = store.use(StateNotes::savepoint).height();
        return Math.min(height(), Math.max(new GoResults(store).height(), validated - 1));
    }

    /** Stores the codes and the commit hash in the metadata of a Go peer's block, unless the codes are incomplete. */
    public void addGoResult(Block block) {
        if (!hasAddedResults) {
            hasAddedResults = true;
            endFinishedRebuild();
        }
        GoResults.in(block).ifPresent(result -> new GoResults(store).put(block.getHeader(), result));
    }

    /** A rebuild that has replaced all earlier results must not exempt further blocks from the comparison with the Go peer's. */
    private void endFinishedRebuild() {
        if (store.use(StateNotes::savepoint).height() == store.judgedHeight()) {
            store.write((open, batch) -> batch.delete(open.of(Table.NOTES), ChainKeys.JUDGED_ANEW_FROM));
        }
    }

    /** Makes the appended blocks durable. */
    @Override
    public void close() {
        try (store) {
            store.sync();
        }
    }
}
