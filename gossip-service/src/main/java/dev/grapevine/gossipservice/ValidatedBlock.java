package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A verified block with the validation codes that a peer of this organisation has reported. The orderers vouch for the
 * transactions and their order, and that one peer vouches for the codes.
 */
@PublicApi
public final class ValidatedBlock {
    private static final MessageType BLOCK = MessageType.of(Block.getDescriptor());

    private final UnvalidatedBlock block;
    private final List<ValidatedTransaction> transactions;

    private ValidatedBlock(UnvalidatedBlock block, List<ValidatedTransaction> transactions) {
        this.block = block;
        this.transactions = transactions;
    }

    /**
     * Wraps a block with the codes in its metadata, for a test. It verifies nothing.
     *
     * @throws IllegalArgumentException if a transaction has no code
     */
    public static ValidatedBlock of(Block block) {
        return withCodes(UnvalidatedBlock.of(block), block.getMetadata().getMetadataList())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("the block lacks validation codes"));
    }

    /** Takes the codes from a peer's copy of a verified block. The copy needs no transactions, since its header has their hash. */
    static Verdict<ValidatedBlock> match(UnvalidatedBlock verified, ByteString copy) {
        Fields fields = Fields.read(BLOCK, copy);
        if (fields == null || !BlockHash.ofHeaderIn(copy).equals(Optional.of(verified.hash()))) {
            return Verdict.rejected("different-block", "differs from the stored one");
        }
        return withCodes(
                verified, fields.messageOrEmpty(Block.METADATA_FIELD_NUMBER).list(BlockMetadata.METADATA_FIELD_NUMBER));
    }

    private static Verdict<ValidatedBlock> withCodes(UnvalidatedBlock block, List<ByteString> metadata) {
        int slot = BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE;
        ByteString codes = slot < metadata.size() ? metadata.get(slot) : ByteString.EMPTY;
        List<ByteString> envelopes = block.unvalidatedTransactions();
        if (codes.size() != envelopes.size()
                || IntStream.range(0, codes.size())
                        .anyMatch(index -> code(codes, index) == TxValidationCode.NOT_VALIDATED)) {
            return Verdict.rejected("no-codes", "lacks validation codes");
        }
        return Verdict.accepted(new ValidatedBlock(
                block,
                IntStream.range(0, codes.size())
                        .mapToObj(index -> new ValidatedTransaction(index, envelopes.get(index), code(codes, index)))
                        .toList()));
    }

    private static TxValidationCode code(ByteString codes, int index) {
        return Objects.requireNonNullElse(
                TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index))),
                TxValidationCode.INVALID_OTHER_REASON);
    }

    public long number() {
        return block.number();
    }

    /** Returns the hash of the header, which the next block names as its previous hash. */
    public ByteString hash() {
        return block.hash();
    }

    /** Returns the valid and the invalid transactions, in the order of the block. */
    public List<ValidatedTransaction> transactions() {
        return transactions;
    }

    @Override
    public String toString() {
        return block.toString();
    }
}
