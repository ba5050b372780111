package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.GoResults;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.statedb.HistoryImport;
import dev.grapevine.migration.replay.BrokenChainException;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * Keeps the blocks that a Go peer has before a snapshot. A Go peer that has joined from a snapshot rarely still has that one, so a ledger begins
 * with the state of a later snapshot. The blocks in between cannot be validated again, but their hashes must lead to the snapshot's.
 */
public final class EarlierBlocks {
    /** The number of the Go peer's first blocks whose key history {@link #lostIn} looks up. */
    private static final int PROBED_BLOCKS = 10;

    private final GoPeerFolder goPeer;
    private final ChannelId channel;

    EarlierBlocks(GoPeerFolder goPeer, ChannelId channel) {
        this.goPeer = goPeer;
        this.channel = channel;
    }

    private Optional<BlockHeader> first() throws IOException {
        try (BlockFiles blocks = goPeer.blocks(channel, 0)) {
            return blocks.next().map(Block::getHeader);
        }
    }

    /**
     * Creates a ledger from a snapshot and the Go peer's blocks up to it, unless the Go peer has the whole chain. A failure leaves no ledger.
     *
     * @param reads receives the size of each block
     */
    public void createLedger(
            LedgerDirectory ledgers, Snapshot snapshot, ValidationSettings validation, LongConsumer reads)
            throws IOException {
        LastBlock last = snapshot.metadata().last();
        Optional<BlockHeader> first = firstBefore(last);
        ledgers.create(snapshot, validation, store -> {
            if (first.isPresent()) {
                BlockHeader header = first.get();
                store.begin(new LastBlock(header.getNumber() - 1, header.getPreviousHash(), ByteString.EMPTY));
                read(header, last, (block, result) -> {
                    new HistoryImport(store).append(block, result, validation.history());
                    new GoResults(store).put(block.getHeader(), result);
                    reads.accept(block.getSerializedSize());
                });
            }
        });
    }

    /** Fails if the Go peer's blocks would make {@link #createLedger} fail. */
    void check(LastBlock last) throws IOException {
        Optional<BlockHeader> first = firstBefore(last);
        if (first.isPresent()) {
            read(first.get(), last, (block, result) -> {});
        }
    }

    private Optional<BlockHeader> firstBefore(LastBlock last) throws IOException {
        Optional<BlockHeader> first =
                first().filter(header -> header.getNumber() > 0 && header.getNumber() <= last.number());
        if (first.isPresent() && goPeer.height(channel) <= last.number()) {
            throw new IOException("the Go peer has not reached block " + last.number() + " of the snapshot");
        }
        return first;
    }

    private void read(BlockHeader first, LastBlock last, BiConsumer<Block, ValidationResult> reader)
            throws IOException {
        ByteString hash = first.getPreviousHash();
        long number = first.getNumber();
        try (BlockFiles blocks = goPeer.blocks(channel, number)) {
            for (; number <= last.number(); number++) {
                Block block = blocks.next().orElse(Block.getDefaultInstance());
                BlockHeader header = block.getHeader();
                Optional<ValidationResult> result = GoResults.in(block);
                if (header.getNumber() != number
                        || !header.getPreviousHash().equals(hash)
                        || !header.getDataHash().equals(BlockHash.ofData(block))
                        || result.isEmpty()) {
                    throw broken(number, "is missing or damaged");
                }
                reader.accept(block, result.get());
                hash = BlockHash.ofHeader(header);
            }
        } catch (UndecidableException | InvalidProtocolBufferException e) {
            throw broken(number, "cannot be read");
        }
        if (!hash.equals(last.hash())) {
            throw broken(last.number(), "does not have the hash that the snapshot records");
        }
    }

    private static BrokenChainException broken(long block, String how) {
        return new BrokenChainException("the Go peer's block " + block + " " + how
                + "; a peer that joins the channel from a snapshot does without the blocks before it");
    }

    /** Names the blocks or key history that the Go peer has, and that a ledger lacks although it has passed them. */
    public Optional<String> lostIn(BlockStore store) throws IOException {
        long base = store.base().height();
        long first = first().map(BlockHeader::getNumber).orElse(base);
        if (first < base) {
            return Optional.of("blocks " + first + " to " + (base - 1) + " and their key history");
        }
        // The genesis block writes no key history.
        long from = Math.max(first, 1);
        try (BlockFiles blocks = goPeer.blocks(channel, from)) {
            for (long number = from; number < Math.min(from + PROBED_BLOCKS, store.height()); number++) {
                Optional<Block> block = blocks.next();
                Optional<ValidationResult> result = block.flatMap(GoResults::in);
                if (result.isPresent()
                        && !new HistoryImport(store)
                                .hasHistoryOf(block.orElseThrow(), result.get().codes())) {
                    return Optional.of("the key history of block " + number);
                }
            }
        }
        return Optional.empty();
    }
}
