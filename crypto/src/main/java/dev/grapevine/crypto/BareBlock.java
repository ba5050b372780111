package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Removes from a block what the sending peer has added to it. */
public final class BareBlock {
    private BareBlock() {}

    /** Gives every transaction the same code, and drops the commit hash and unknown fields, which no hash or signature covers. */
    public static Block of(Block received, TxValidationCode code) {
        BlockHeader header = received.getHeader();
        BlockMetadata.Builder metadata =
                BlockMetadata.newBuilder().addAllMetadata(received.getMetadata().getMetadataList());
        while (metadata.getMetadataCount() <= BlockMetadataIndex.COMMIT_HASH_VALUE) {
            metadata.addMetadata(ByteString.EMPTY);
        }
        metadata.setMetadata(
                BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE,
                repeat(code, received.getData().getDataCount()));
        metadata.setMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE, ByteString.EMPTY);
        return Block.newBuilder()
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(header.getNumber())
                        .setPreviousHash(header.getPreviousHash())
                        .setDataHash(header.getDataHash()))
                .setData(BlockData.newBuilder().addAllData(received.getData().getDataList()))
                .setMetadata(metadata)
                .build();
    }

    private static ByteString repeat(TxValidationCode code, int transactions) {
        byte[] filter = new byte[transactions];
        Arrays.fill(filter, (byte) code.getNumber());
        return ByteString.copyFrom(filter);
    }
}
