package dev.grapevine.services;

import com.google.protobuf.ByteString;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;

/** Blocks that services can be asked for; nobody verifies them. */
public final class TestBlocks {
    private TestBlocks() {}

    /** A block with one transaction, {@code tx-NUMBER}. */
    public static Block block(long number) {
        return block(number, transaction("tx-" + number, HeaderType.MESSAGE, ByteString.EMPTY));
    }

    public static Block block(long number, ByteString... entries) {
        return Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(number))
                .setData(BlockData.newBuilder().addAllData(List.of(entries)))
                .setMetadata(BlockMetadata.newBuilder())
                .build();
    }

    /** Returns a block with one valid transaction, whose data has this size. */
    public static Block validated(long number, int bytes) {
        return block(number, transaction("tx-" + number, HeaderType.MESSAGE, ByteString.copyFrom(new byte[bytes])))
                .toBuilder()
                .setMetadata(BlockMetadata.newBuilder()
                        .addAllMetadata(List.of(ByteString.EMPTY, ByteString.EMPTY, ByteString.copyFrom(new byte[1]))))
                .build();
    }

    public static ByteString transaction(String id, HeaderType type, ByteString data) {
        ChannelHeader header = ChannelHeader.newBuilder()
                .setChannelId("lab")
                .setTxId(id)
                .setType(type.getNumber())
                .build();
        return Envelope.newBuilder()
                .setPayload(Payload.newBuilder()
                        .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
                        .setData(data)
                        .build()
                        .toByteString())
                .build()
                .toByteString();
    }
}
