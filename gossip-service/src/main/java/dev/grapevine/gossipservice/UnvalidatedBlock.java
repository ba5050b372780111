package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BareBlock;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A block whose hashes and orderer signatures are verified, but whose transactions are not validated. A peer may reject
 * any of them, for example for a forged endorsement, a repeated ID or an MVCC conflict. To act on their writes, use
 * {@link GossipService#followValidated}.
 *
 * <p>Validation codes are not signed, so those of the sending peer are replaced by {@code NOT_VALIDATED}, and its commit
 * hash is removed. Only a channel configuration is marked {@code VALID}, because the service has checked and applied it.
 */
@PublicApi
public final class UnvalidatedBlock {
    private final Block block;

    private UnvalidatedBlock(Block block) {
        this.block = block;
    }

    /** Wraps a block without verifying it, for a test or for copying one ledger into another. */
    public static UnvalidatedBlock of(Block block) {
        return new UnvalidatedBlock(BareBlock.of(
                block,
                TransactionHeader.isConfiguration(block) ? TxValidationCode.VALID : TxValidationCode.NOT_VALIDATED));
    }

    public long number() {
        return block.getHeader().getNumber();
    }

    /** Returns the hash of the header, which the next block names as its previous hash. */
    public ByteString hash() {
        return BlockHash.ofHeader(block.getHeader());
    }

    /** Returns whether the block holds a channel configuration. */
    public boolean isConfiguration() {
        return TransactionHeader.isConfiguration(block);
    }

    /** Returns each transaction as a serialised {@code common.Envelope}. The list includes the invalid ones. */
    public List<ByteString> unvalidatedTransactions() {
        return block.getData().getDataList();
    }

    /** Serialises the block as a {@code common.Block}. Each call makes a copy. */
    public ByteString bytes() {
        return block.toByteString();
    }

    byte[] toByteArray() {
        return block.toByteArray();
    }

    @Override
    public String toString() {
        return "block " + Long.toUnsignedString(number());
    }
}
