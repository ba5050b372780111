package dev.grapevine.migration.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/** One channel in the files of a replaced Go peer. */
record GoPeerCopy(GoPeerFolder goPeer, ChannelId channel) implements OldCopy {
    @Override
    public Optional<Blocks> blocks() throws IOException {
        if (!goPeer.has(channel)) {
            return Optional.empty();
        }
        long first = goPeer.firstBlock(channel);
        Optional<BlockHeader> last;
        try {
            last = lastFrom(Math.max(0, goPeer.height(channel) - 1));
        } catch (InvalidProtocolBufferException damaged) {
            last = Optional.empty();
        }
        return (last.isPresent() ? last : lastFrom(0))
                .map(header -> new Blocks(first, header.getNumber(), Set.of(BlockHash.ofHeader(header))));
    }

    private Optional<BlockHeader> lastFrom(long number) throws IOException {
        Optional<BlockHeader> last = Optional.empty();
        try (BlockFiles blocks = goPeer.blocks(channel, number)) {
            while (true) {
                try {
                    Optional<Block> next = blocks.next();
                    if (next.isEmpty()) {
                        return last;
                    }
                    last = next.map(Block::getHeader);
                } catch (InvalidProtocolBufferException damaged) {
                    // The records after a malformed one can still be read.
                }
            }
        }
    }

    @Override
    public void read(Reader reader) throws IOException {
        DamageHandler damage = cause -> reader.unreadable();
        goPeer.readCommittedSets(channel, reader::committed, damage);
        goPeer.readUncommittedSets(channel, reader::uncommitted, damage);
        goPeer.readPrivateState(channel, row -> reader.value(row.collection(), row.key(), row.value()), damage);
    }

    /** The search sees deleted rows too. */
    @Override
    public boolean mayHidePurges(long height) {
        return false;
    }

    @Override
    public boolean isWayBack() {
        return true;
    }

    @Override
    public String toString() {
        return "the replaced Go peer's files";
    }
}
