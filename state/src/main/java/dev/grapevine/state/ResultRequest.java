package dev.grapevine.state;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.crypto.wire.FieldCursor;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;

/** A state request for a block's header and validation result alone. A Go peer ignores the mark, and sends the whole block. */
public final class ResultRequest {
    private static final int MARK = 1000;

    private ResultRequest() {}

    public static RemoteStateRequest of(long number) {
        return RemoteStateRequest.newBuilder()
                .setStartSeqNum(number)
                .setEndSeqNum(number)
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().mergeVarintField(MARK, 1).build())
                .build();
    }

    static boolean isMarked(RemoteStateRequest request) {
        return request.getUnknownFields().hasField(MARK);
    }

    /** Copies all fields of a stored block but its transactions, so that a queued response does not keep the block in memory. */
    static ByteString withoutTransactions(ByteString block) {
        ByteString rest = ByteString.EMPTY;
        FieldCursor fields = new FieldCursor(block);
        while (fields.next()) {
            if (fields.number() != Block.DATA_FIELD_NUMBER) {
                rest = rest.concat(fields.field());
            }
        }
        return ByteString.copyFrom(rest.toByteArray());
    }
}
