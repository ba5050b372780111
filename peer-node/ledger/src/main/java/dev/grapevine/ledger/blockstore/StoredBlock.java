package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.crypto.BareBlock;
import dev.grapevine.crypto.wire.FieldCursor;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The form in which blocks are kept and served: header, data and orderer signatures as they came, every transaction marked
 * NOT_VALIDATED and no commit hash. Those two metadata entries are what a committing peer says of a block, they are not
 * signed by anybody: this peer repeats no other's claim, and puts in its own {@link ValidationResult} when the block is served.
 */
public final class StoredBlock {

    private StoredBlock() {}

    static Block of(Block received) {
        return BareBlock.of(received, TxValidationCode.NOT_VALIDATED);
    }

    /**
     * Parses a block as it is stored or served. A caller may keep parts of it: the transactions are copies, unless the block is large.
     */
    public static Block parse(ByteString stored) throws InvalidProtocolBufferException {
        return stored.size() < LargeArrays.LARGE ? Block.parseFrom(stored) : slice(stored);
    }

    /** Parses a block without copying its transactions. Each of them keeps the whole block in memory. */
    public static Block slice(ByteString stored) throws InvalidProtocolBufferException {
        // A served block consists of several arrays, and Java's parser would copy every field out of those.
        Block.Builder block = Block.newBuilder().setData(BlockData.newBuilder().addAllData(transactions(stored)));
        for (ByteString header : values(stored, Block.HEADER_FIELD_NUMBER)) {
            block.mergeHeader(BlockHeader.parseFrom(header));
        }
        for (ByteString metadata : values(stored, Block.METADATA_FIELD_NUMBER)) {
            block.mergeMetadata(BlockMetadata.parseFrom(metadata));
        }
        return block.build();
    }

    /** Finds the transactions of a stored block by their lengths, without copying them. */
    static List<ByteString> transactions(ByteString stored) throws InvalidProtocolBufferException {
        List<ByteString> data = values(stored, Block.DATA_FIELD_NUMBER);
        return data.isEmpty() ? List.of() : values(data.get(0), BlockData.DATA_FIELD_NUMBER);
    }

    private static List<ByteString> values(ByteString message, int field) throws InvalidProtocolBufferException {
        List<ByteString> values = new ArrayList<>();
        FieldCursor fields = new FieldCursor(message);
        while (fields.next()) {
            if (fields.number() == field && fields.wireType() == FieldCursor.BYTES) {
                values.add(fields.value());
            }
        }
        if (!fields.isWellFormed()) {
            throw new InvalidProtocolBufferException("a field is malformed");
        }
        return values;
    }
}
