package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * The last block that is worked into a snapshot. The snapshot does not hold the block, only the hashes that the next block needs.
 *
 * @param hash of its header
 * @param previousHash of the header before it; empty for block 0
 */
public record LastBlock(long number, ByteString hash, ByteString previousHash) {
    public static LastBlock of(BlockHeader header) {
        return new LastBlock(header.getNumber(), BlockHash.ofHeader(header), header.getPreviousHash());
    }
}
