package dev.grapevine.channel;

import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Marks the state info of a member that only replicates blocks. It validates no transactions, stores no private data and serves no
 * clients. The mark is an unknown field, which Go peers pass on.
 */
final class BlocksOnlyMark {
    private static final ExtraProperty FIELD = new ExtraProperty(1003);

    private BlocksOnlyMark() {}

    static void putInto(Properties.Builder properties) {
        FIELD.put(properties, 1);
    }

    static boolean isIn(Properties properties) {
        return FIELD.of(properties) == 1;
    }
}
