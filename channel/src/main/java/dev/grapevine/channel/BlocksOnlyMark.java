package dev.grapevine.channel;

import com.google.protobuf.UnknownFieldSet;
import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Marks the state info of a member that only replicates blocks. It validates no transactions, stores no private data and serves no
 * clients. The mark is an unknown field, which Go peers pass on.
 */
final class BlocksOnlyMark {
    private static final int FIELD = 1003;

    private BlocksOnlyMark() {}

    static void putInto(Properties.Builder properties) {
        properties.mergeUnknownFields(
                UnknownFieldSet.newBuilder().mergeVarintField(FIELD, 1).build());
    }

    static boolean isIn(Properties properties) {
        return properties.getUnknownFields().getField(FIELD).getVarintList().contains(1L);
    }
}
