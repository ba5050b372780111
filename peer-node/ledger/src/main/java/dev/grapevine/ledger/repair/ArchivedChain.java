package dev.grapevine.ledger.repair;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.BlockRemains;
import dev.grapevine.ledger.archive.ForeignBlockException;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Reads the blocks of a damaged ledger from its archive.
 *
 * <p>A repair does not check which archive it reads if the ledger is damaged or the peer is stopped. It can therefore
 * use another peer's archive of the same chain. The repair reads the archived blocks twice, and does not copy them into
 * the ledger.
 */
record ArchivedChain(BlockArchive archive, Salvage salvage) {
    /** Returns whether the archive lists all blocks that the ledger has pruned. */
    boolean hasBeginning() throws IOException {
        return archive.startOfRun(0, salvage.formerContent().base().height()) == 0;
    }

    /**
     * Fills an empty store with the hashes and transaction IDs of the pruned blocks, which stay in the archive.
     *
     * @throws IOException if they do not form the chain that ends where the damaged ledger began
     */
    void index(BlockStore store, Progress progress) throws IOException {
        ChainInfo base = salvage.formerContent().base();
        while (store.height() < base.height()) {
            progress.report("checked " + store.height() + " of " + base.height() + " archived blocks");
            archive.read(store.height(), base.height() - 1, Long.MAX_VALUE, BlockMemory.LEDGER, (number, copy) -> {
                List<ByteString> known =
                        number == base.height() - 1 ? List.of(base.currentHash()) : salvage.hashes(number);
                if (copy.getHeader().getNumber() != number
                        || !copy.getHeader()
                                .getPreviousHash()
                                .equals(store.base().currentHash())
                        || !(known.isEmpty() || known.contains(BlockHash.ofHeader(copy.getHeader())))) {
                    throw new ForeignBlockException("block " + number + " is not a block of this chain");
                }
                add(store, copy, remainsOf(number));
            });
        }

        store.sync();
    }

    private void add(BlockStore store, Block copy, Optional<BlockRemains> own) throws IOException {
        long number = copy.getHeader().getNumber();
        Block block = BlockRemains.restore(copy, own);
        store.writePruned(block, (open, batch) -> {
            if (own.isPresent()) {
                batch.put(
                        open.of(Table.NOTES),
                        BlockRemains.key(number),
                        own.get().toRow());
            }
        });
        ChainRepair.keepGoResult(salvage, store, block.getHeader());
        if (number == 0) {
            store.keepGenesis(block.toByteString());
        }
    }

    private Optional<BlockRemains> remainsOf(long number) throws IOException {
        List<byte[]> rows = salvage.rows().of(Table.NOTES, BlockRemains.key(number));
        return rows.isEmpty() ? Optional.empty() : Optional.of(BlockRemains.parse(rows.get(0)));
    }

    /** Returns a block that passes a test of its header, or nothing if the archive cannot supply one. */
    Optional<Block> find(long number, Predicate<Block> fits) {
        List<Block> found = new ArrayList<>();
        try {
            archive.read(number, number, 0, BlockMemory.LEDGER, (same, copy) -> {
                if (!fits.test(copy)) {
                    throw new ForeignBlockException("block " + number + " is not a block of this chain");
                }
                found.add(BlockRemains.restore(copy, remainsOf(number)));
            });
            return Optional.of(found.get(0));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
