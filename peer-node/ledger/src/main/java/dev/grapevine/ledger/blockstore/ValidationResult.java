package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.crypto.wire.Fields;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Metadata;

/**
 * Our own verdict about a block, kept beside it and put into its metadata when it is served.
 *
 * @param codes the validation code of each transaction, a byte each
 * @param commitHash empty for the genesis block, and after a snapshot without a commit hash
 * @param trusted whether the codes were taken from a replaced Go peer
 */
public record ValidationResult(ByteString codes, ByteString commitHash, boolean trusted) {
    /** This bit shares the first byte of a row with the length of the hash. */
    private static final int TRUSTED = 0x80;

    /** A result that was not taken on trust. */
    public ValidationResult(ByteString codes, ByteString commitHash) {
        this(codes, commitHash, false);
    }

    public byte[] toBytes() {
        byte[] length = {(byte) (commitHash.size() | (trusted ? TRUSTED : 0))};
        return ByteString.copyFrom(length).concat(commitHash).concat(codes).toByteArray();
    }

    public static ValidationResult parse(byte[] bytes) {
        ByteString all = ByteString.copyFrom(bytes);
        int end = 1 + (bytes[0] & (TRUSTED - 1));
        return new ValidationResult(all.substring(end), all.substring(1, end), (bytes[0] & TRUSTED) != 0);
    }

    /**
     * The block as it is served: with this verdict instead of "not validated". Header and data are not copied.
     *
     * @param stored a block as {@link StoredBlock} makes them: its metadata comes last and has all its entries
     */
    ByteString in(ByteString stored) throws InvalidProtocolBufferException {
        FieldCursor fields = new FieldCursor(stored);
        ByteString metadata = ByteString.EMPTY;
        while (fields.next()) {
            metadata = fields.number() == Block.METADATA_FIELD_NUMBER ? fields.field() : ByteString.EMPTY;
        }
        BlockMetadata.Builder judged = Block.parseFrom(metadata).getMetadata().toBuilder()
                .setMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE, codes);
        if (!commitHash.isEmpty()) {
            judged.setMetadata(
                    BlockMetadataIndex.COMMIT_HASH_VALUE,
                    Metadata.newBuilder().setValue(commitHash).build().toByteString());
        }
        return stored.substring(0, stored.size() - metadata.size())
                .concat(Fields.serialise(
                        Block.METADATA_FIELD_NUMBER, judged.build().toByteString()));
    }
}
