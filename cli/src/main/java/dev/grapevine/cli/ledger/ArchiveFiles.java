package dev.grapevine.cli.ledger;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.blockstore.BlockMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import org.hyperledger.fabric.protos.common.Block;

/** The blocks of a channel's directory in an archive, from the genesis block on. */
final class ArchiveFiles implements Iterator<Block> {
    private final BlockArchive archive;
    private final long end;
    private final Deque<Block> read = new ArrayDeque<>();
    private long next;

    private ArchiveFiles(BlockArchive archive, long end) {
        this.archive = archive;
        this.end = end;
    }

    /**
     * Returns nothing if the source is no directory with segments.
     *
     * @throws CommandFailure if the numbers have a gap
     */
    static Optional<ArchiveFiles> in(Path source) {
        try {
            return find(source);
        } catch (IOException e) {
            throw new CommandFailure("cannot read " + source, e);
        }
    }

    private static Optional<ArchiveFiles> find(Path source) throws IOException {
        OptionalLong end = Files.isDirectory(source) ? BlockArchive.endOfGroupsIn(source) : OptionalLong.empty();
        BlockArchive archive = new BlockArchive(new DirectoryStore(source), ".");
        OptionalLong last = end.isPresent() ? archive.newestBelow(end.getAsLong()) : end;
        if (last.isEmpty()) {
            return Optional.empty();
        }
        long first = archive.startOfRun(0, last.getAsLong() + 1);
        if (first > 0) {
            throw new CommandFailure(
                    source + " lacks block " + (first - 1) + "; validation needs all blocks from the genesis block on");
        }
        return Optional.of(new ArchiveFiles(archive, last.getAsLong() + 1));
    }

    @Override
    public boolean hasNext() {
        return !read.isEmpty() || next < end;
    }

    @Override
    public Block next() {
        if (read.isEmpty() && next < end) {
            try {
                next += archive.read(
                        next, end - 1, Long.MAX_VALUE, BlockMemory.LEDGER, (number, block) -> read.add(block));
            } catch (IOException e) {
                throw new CommandFailure("cannot read block " + next, e);
            }
        }
        return read.remove();
    }
}
