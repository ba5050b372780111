package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** Checks stored blocks against each other, against their own hashes and against the indexes. */
public final class ChainAudit {
    private final BlockStore store;
    private long transactions;
    private long bytes;
    private ChainInfo next = ChainInfo.NONE;

    public ChainAudit(BlockStore store) {
        this.store = store;
    }

    /**
     * Checks the blocks from {@code first} up to and without {@code height}.
     *
     * @throws LedgerException at the first thing that is wrong
     */
    AuditReport run(long first, long height) {
        ChainInfo base = store.base();
        ByteString previous = first == base.height()
                ? base.currentHash()
                : BlockHash.ofHeader(load(first - 1).getHeader());
        long lastConfig = -1;
        for (long number = first; number < height; number++) {
            Block block = load(number);
            previous = check(block, number, previous);
            lastConfig = TransactionHeader.isConfiguration(block) ? number : lastConfig;
        }
        if (first == base.height()) {
            require(
                    lastConfig < 0 ? store.lastConfig() < Math.max(first, 1) : store.lastConfig() == lastConfig,
                    "the last configuration block is " + lastConfig + ", but the ledger records " + store.lastConfig());
        }
        return new AuditReport(height - first, transactions, bytes);
    }

    /**
     * Checks one block and its link to the block before. Returns the block, unless a pruning has removed one of the two meanwhile.
     *
     * @throws LedgerException if anything is wrong
     */
    public Optional<Block> check(long number) {
        Optional<ByteString> previous =
                number == next.height() ? Optional.of(next.currentHash()) : store.headerHash(number - 1);
        Optional<Block> block = store.block(number).map(stored -> store.parse(number, stored));
        if (previous.isEmpty() || block.isEmpty()) {
            long missing = block.isEmpty() ? number : number - 1;
            require(missing < store.base().height(), "block " + missing + " is missing");
            return Optional.empty();
        }
        next = new ChainInfo(number + 1, check(block.get(), number, previous.get()), previous.get());
        return block;
    }

    private Block load(long number) {
        ByteString stored =
                store.block(number).orElseThrow(() -> store.damaged("block " + number + " is missing", null));
        bytes += stored.size();
        return store.parse(number, stored);
    }

    private ByteString check(Block block, long number, ByteString previous) {
        String name = "block " + number;
        require(
                block.getHeader().getNumber() == number,
                name + " has the header number " + block.getHeader().getNumber());
        require(block.getHeader().getPreviousHash().equals(previous), name + " does not follow the block before it");
        require(
                block.getHeader().getDataHash().equals(BlockHash.ofData(block)),
                "the data of " + name + " does not match the hash in its header");
        ByteString hash = BlockHash.ofHeader(block.getHeader());
        require(store.numberOf(hash).equals(Optional.of(number)), "the hash of " + name + " is not indexed");
        transactions += block.getData().getDataCount();
        if (store.isIndexed(number)) {
            for (int index = 0; index < block.getData().getDataCount(); index++) {
                checkTransaction(block, new TransactionPosition(number, index));
            }
        }
        return hash;
    }

    private void checkTransaction(Block block, TransactionPosition position) {
        ByteString id = TransactionParser.id(block.getData().getData(position.index()));
        // An ID from a snapshot has no position.
        boolean indexed = id.isEmpty()
                || store.get(Table.IDS, Keys.transaction(id))
                        .filter(first ->
                                first.length == 0 || !ChainKeys.position(first).isAfter(position))
                        .isPresent();
        require(indexed, "transaction " + position.index() + " of block " + position.block() + " is not indexed");
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw store.damaged(otherwise, null);
        }
    }
}
