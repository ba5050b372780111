package dev.grapevine.orderer;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.BlockHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;

/**
 * One chain's blocks, each in a file of its own: {@code 0.block}, {@code 1.block} and so on, as {@code grapevine ledger replay} reads
 * them. One thread appends; any may read.
 */
final class BlockFolder {
    private static final Pattern NAME = Pattern.compile("\\d+\\.block");

    private final Path folder;
    private volatile long height;

    private BlockFolder(Path folder) throws IOException {
        PrivateFiles.createFolder(folder);
        this.folder = folder;
        this.height = FileLookup.names(folder).stream()
                .filter(NAME.asMatchPredicate())
                .count();
        for (long number = 0; number < height; number++) {
            if (!Files.exists(file(number))) {
                throw new IOException(file(number) + " is missing, although later blocks exist. Restore it; or remove "
                        + folder + ", create the channel again, and have its peers join it again");
            }
        }
    }

    /**
     * Opens or creates a folder. The caller makes sure that no other process writes there.
     *
     * @throws IOException if blocks are missing, or blocks in the format of the first version cannot be converted
     */
    static BlockFolder open(Path folder) throws IOException {
        BlockFolder opened = new BlockFolder(folder);
        LegacyBlockFile.convert(folder.resolve("blocks"), opened);
        return opened;
    }

    /**
     * Opens or creates the folder of a chain that is still to begin.
     *
     * @throws IOException if the folder has a chain
     */
    static BlockFolder begin(Path folder) throws IOException {
        BlockFolder opened = open(folder);
        if (opened.height > 0) {
            throw new IOException(folder + " already holds a chain");
        }
        return opened;
    }

    private Path file(long number) {
        return folder.resolve(number + ".block");
    }

    long height() {
        return height;
    }

    /**
     * A stored block.
     *
     * @throws IOException if the block cannot be read, or is damaged
     */
    Block read(long number) throws IOException {
        // The transactions stay where they were read to.
        CodedInputStream stored = UnsafeByteOperations.unsafeWrap(Files.readAllBytes(file(number)))
                .newCodedInput();
        stored.enableAliasing(true);
        Block block = Block.parseFrom(stored);
        if (!BlockHash.ofData(block).equals(block.getHeader().getDataHash())) {
            throw new IOException(file(number) + " is damaged: its transactions do not have the hash in its header");
        }
        return block;
    }

    /** Appends a block; it is on the disk when this returns. */
    void append(Block block) throws IOException {
        long number = height;
        new DurableFile(file(number)).replace(block.toByteArray());
        height = number + 1;
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
