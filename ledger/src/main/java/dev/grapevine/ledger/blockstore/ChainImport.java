package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.chain.LedgerException;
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

    /** Makes the appended blocks durable. */
    @Override
    public void close() {
        try (store) {
            store.sync();
        }
    }
}
