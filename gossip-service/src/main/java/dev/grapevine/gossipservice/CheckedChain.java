package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.LastConfigIndex;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** Calls an application's ledger, and checks what it returns. Its methods block, and run one at a time. */
final class CheckedChain {
    private final BlockLedger ledger;

    /** One past the last block that the ledger has been given. A failed append may have stored any blocks below it. */
    private long offered;

    /** The newest block of a ledger, and its newest configuration block. */
    record Tip(Block last, Block configuration) {}

    CheckedChain(BlockLedger ledger) {
        this.ledger = ledger;
    }

    /** Stores the genesis block in an empty ledger, and refuses a ledger that begins with another block. */
    Verdict<Tip> open(Block genesis) throws Exception {
        offered = ledger.height();
        if (offered == 0) {
            append(List.of(genesis));
        }
        if (!block(0).getHeader().equals(genesis.getHeader())) {
            return Verdict.rejected(
                    "wrong-beginning",
                    "the ledger begins with another genesis block; give each channel its own ledger");
        }
        Block last = block(offered - 1);
        return Verdict.accepted(new Tip(last, block(LastConfigIndex.of(last))));
    }

    /** Appends those of the blocks that an earlier attempt has not stored. */
    void append(List<Block> blocks) throws Exception {
        long first = blocks.get(0).getHeader().getNumber();
        long end = first + blocks.size();
        long height = heightBetween(first, offered);
        if (height < end) {
            offered = Math.max(offered, end);
            ledger.append(blocks.stream()
                    .skip(height - first)
                    .map(UnvalidatedBlock::of)
                    .toList());
            heightBetween(end, end);
        }
    }

    private long heightBetween(long least, long most) throws Exception {
        long height = ledger.height();
        if (height < least) {
            throw new IOException("the ledger has lost blocks: its height is " + height + " instead of " + least
                    + ". Leave and join the channel to fetch them again");
        }
        if (height > most) {
            throw new IOException("the ledger has another writer: its height is " + height + " instead of " + most);
        }
        return height;
    }

    Block block(long number) throws Exception {
        return parse(number, ledger.read(number));
    }

    ByteString bytes(long number) throws Exception {
        ByteString stored = ledger.read(number);
        parse(number, stored);
        return stored;
    }

    private static Block parse(long number, ByteString stored) throws IOException {
        Block block = BoundedParser.parseTrusted(stored, Block.getDefaultInstance());
        if (!isIntact(block, number)) {
            throw new IOException("the ledger's block " + number + " has a wrong number or data hash");
        }
        if (number > 0
                && (block.getHeader().getPreviousHash().isEmpty()
                        || block.getMetadata().getMetadataCount() == 0
                        || block.getMetadata().getMetadata(0).isEmpty())) {
            throw new IOException("the ledger's block " + number
                    + " lacks its previous hash or its signatures; store all of its bytes");
        }
        return block;
    }

    static boolean isIntact(Block block, long number) {
        return block.getHeader().getNumber() == number
                && block.getHeader().getDataHash().equals(BlockHash.ofData(block));
    }
}
