package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * Where a chain stands, as Fabric's GetChainInfo tells it.
 *
 * @param height number of blocks durably stored
 * @param currentHash header hash of the last of them; empty for an empty chain
 * @param previousHash header hash of the block before the last; empty if there is no such block
 */
public record ChainInfo(long height, ByteString currentHash, ByteString previousHash) {
    /** Of a chain without blocks. */
    public static final ChainInfo NONE = new ChainInfo(0, ByteString.EMPTY, ByteString.EMPTY);

    /** Copies the previous hash, which may be a slice of a large block and would keep that in memory. */
    public ChainInfo {
        previousHash = ByteString.copyFrom(previousHash.asReadOnlyByteBuffer());
    }

    /** Where a chain stands once it has the block with this header. */
    public static ChainInfo after(BlockHeader last) {
        return new ChainInfo(last.getNumber() + 1, BlockHash.ofHeader(last), last.getPreviousHash());
    }
}
