package dev.grapevine.ledger.prune;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** The directory {@code ROOT/CHANNEL} with the files {@code 0.block}, {@code 1.block} and so on, as {@code ledger replay} reads them. */
final class BlockArchive {
    private final Path directory;

    private BlockArchive(Path directory) {
        this.directory = directory;
    }

    /**
     * Opens or creates an archive.
     *
     * @param base where the chain stands before the first block that will be added
     * @throws IOException if the archive holds another chain, or would have a gap
     */
    static BlockArchive open(Path root, ChannelId channel, ChainInfo base) throws IOException {
        BlockArchive archive = new BlockArchive(root.resolve(channel.name()));
        try {
            PrivateFiles.createFolder(archive.directory);
            ChannelFolders.sync(root);
        } catch (IOException e) {
            throw new IOException("the archive " + archive.directory + " cannot be created: " + e, e);
        }
        if (base.height() > 0) {
            archive.requireSameOrAbsent(base.height() - 1, base.currentHash());
            archive.requireNoGapBefore(base.height());
        }
        return archive;
    }

    /** Adds a block durably. A block that an interrupted pruning has archived is written again. */
    void add(Block block) throws IOException {
        long number = block.getHeader().getNumber();
        if (!block.getHeader().getDataHash().equals(BlockHash.ofData(block))) {
            throw new IOException("block " + number + " is damaged: its data does not match the hash in its header");
        }
        requireSameOrAbsent(number, BlockHash.ofHeader(block.getHeader()));
        try {
            file(number).replace(block.toByteArray());
        } catch (IOException e) {
            throw new IOException(file(number) + " cannot be written, so the block is not pruned: " + e, e);
        }
    }

    /** An archive may begin with any block, but then has to continue without a gap. */
    private void requireNoGapBefore(long first) throws IOException {
        if (Files.notExists(file(first - 1).path())
                && Files.notExists(file(first).path())) {
            try (Stream<Path> files = Files.list(directory)) {
                if (files.anyMatch(file -> file.toString().endsWith(".block"))) {
                    throw new IOException("the archive " + directory + " lacks block " + (first - 1)
                            + ", which is no longer here; use another archive directory");
                }
            }
        }
    }

    private void requireSameOrAbsent(long number, ByteString hash) throws IOException {
        Optional<byte[]> stored = file(number).read();
        if (stored.isPresent() && !hasHash(stored.get(), hash)) {
            throw new IOException(file(number) + " is not a block of this chain; use another archive directory");
        }
    }

    private static boolean hasHash(byte[] block, ByteString hash) {
        try {
            return BlockHash.ofHeader(Block.parseFrom(block).getHeader()).equals(hash);
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private DurableFile file(long number) {
        return new DurableFile(directory.resolve(number + ".block"));
    }
}
