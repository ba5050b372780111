package dev.grapevine.channel;

import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Number of the first block that a peer has, where that is not 0 because it has joined with a snapshot. It is an unknown field of the
 * properties in its state info, which Go peers accept and pass on.
 */
final class FirstBlock {
    /** The field's number; far from anything Fabric numbers. */
    static final int FIELD = 1000;

    private static final ExtraProperty PROPERTY = new ExtraProperty(FIELD);

    private FirstBlock() {}

    /** Adds the number unless it is 0. */
    static Properties.Builder put(Properties.Builder properties, long first) {
        return PROPERTY.put(properties, first);
    }

    /** The number, unsigned; 0 if nothing is said. */
    static long of(Properties properties) {
        return PROPERTY.of(properties);
    }
}
