package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;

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

    Tip tip() {
        return new Tip(height, currentHash);
    }
}
