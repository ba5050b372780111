package dev.grapevine.channel;

import org.hyperledger.fabric.protos.gossip.Properties;

/**
 * Marks the state info of a peer that is stopping or starting. A Go endorser pushes private data to every peer that it takes for alive, and fails
 * the proposal if that one does not respond. Only {@code left_channel} stops it in time, and this mark tells Grapevine peers to ignore that flag.
 */
public final class StopMark {
    private static final ExtraProperty FIELD = new ExtraProperty(1005);

    private StopMark() {}

    static void putInto(Properties.Builder properties) {
        FIELD.put(properties.setLeftChannel(true), 1);
    }

    /** Whether a peer still belongs to the channel, even if it has this mark. */
    public static boolean isMember(Properties properties) {
        return !properties.getLeftChannel() || FIELD.of(properties) == 1;
    }
}
