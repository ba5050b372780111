package dev.grapevine.migration.replay;

import java.io.IOException;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** The blocks of one channel as a Go peer has committed them, with its validation codes. It is used by one thread. */
public interface GoPeerBlocks extends AutoCloseable {
    /**
     * Reads a block. Consecutive numbers are cheap.
     *
     * @return empty if the block has not arrived yet
     * @throws IOException if the source cannot be read at present; a later call tries again
     */
    Optional<Block> read(long number) throws IOException;

    /** Returns the number of blocks that the Go peer has. This may read some megabytes. */
    long height() throws IOException;

    @Override
    void close() throws IOException;
}
