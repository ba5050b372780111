package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.PkiId;
import java.util.List;
import java.util.function.Consumer;

/** The private data that travels with the blocks of state transfer, in {@code Payload.private_data}. On the loop only. */
public interface BlockAttachments {
    /** For a peer without private data. */
    BlockAttachments NONE = new BlockAttachments() {
        @Override
        public void read(PkiId peer, long first, int count, long maxBytes, Consumer<List<List<ByteString>>> done) {
            done.accept(List.of());
        }

        @Override
        public void received(PkiId peer, VerifiedBlock block, List<ByteString> attached) {
            // The block is complete without it.
        }
    };

    /**
     * Reads the private data of consecutive blocks that a peer may have.
     *
     * @param done told the field of each block, from the first on; blocks at the end may be left out
     */
    void read(PkiId peer, long first, int count, long maxBytes, Consumer<List<List<ByteString>>> done);

    /** Takes the unchecked private data that came with a block that we asked for, just before the block is ordered. */
    void received(PkiId peer, VerifiedBlock block, List<ByteString> attached);
}
