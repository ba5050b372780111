package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PkiId;
import java.util.function.Consumer;

/** Where gossip hands the blocks of one channel over: the beginning of their way to the ledger. On the loop only. */
public interface BlockEntrance {

    /**
     * Verifies a block that a peer has gossiped.
     *
     * @param whenHeld run if the block has to wait for a configuration, which may take long
     * @param done told the verdict once; {@link BlockVerdict.Premature} if there was no room for the block to wait
     */
    void verifyGossiped(long number, ByteString block, Runnable whenHeld, Consumer<BlockVerdict> done);

    /** Takes a verified block; false if the block is old, held already, or too far ahead of the chain. */
    boolean addGossiped(VerifiedBlock block, PkiId sender);

    /** Number of the first block that is too far ahead of the chain to be taken now. */
    long gossipLimit();

    /** Notes that a block exists, and returns whether it is here or the stream from an orderer can still be expected to bring it. */
    default boolean awaitsFromOrderer(long number) {
        return false;
    }

    /** Whether state transfer expects a block from a peer that is not late. */
    default boolean isRequested(long number) {
        return false;
    }
}
