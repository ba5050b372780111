package dev.grapevine.migration.takeover;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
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
        // A damaged file does not hide the later ones.
        for (Path file : goPeer.blockFiles(channel).reversed()) {
            BlockHeader last = lastIn(file).orElse(null);
            if (last != null) {
                // If the first record is damaged, the blocks may begin anywhere.
                return Optional.of(new Blocks(
                        first <= last.getNumber() ? first : 0, last.getNumber(), Set.of(BlockHash.ofHeader(last))));
            }
        }
        return Optional.empty();
    }

    private static Optional<BlockHeader> lastIn(Path file) throws IOException {
        Optional<BlockHeader> last = Optional.empty();
        try (BlockFiles blocks = BlockFiles.of(file)) {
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
