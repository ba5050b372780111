package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;

/**
 * Up to where a state follows the chain.
 *
 * @param height number of blocks that are worked in
 * @param commitHash of the last of them; empty before block 1
 */
public record Savepoint(long height, ByteString commitHash) {
    /** Of a channel without blocks. */
    public static final Savepoint NONE = new Savepoint(0, ByteString.EMPTY);
}
