package dev.grapevine.peer.health;

import dev.grapevine.proto.ChannelId;
import java.util.Map;

/**
 * Channels that do not run as they should, each with the reason.
 *
 * @param unjoined an administrator wanted to join them, and this node failed
 * @param unopened are joined and could not be opened
 * @param excluded are joined, but their configuration does not let this node take part
 * @param unwritable their ledgers take neither blocks nor private data at present
 */
public record ChannelFaults(
        Map<ChannelId, String> unjoined,
        Map<ChannelId, String> unopened,
        Map<ChannelId, String> excluded,
        Map<ChannelId, String> unwritable) {
    public static final ChannelFaults NONE = new ChannelFaults(Map.of(), Map.of(), Map.of(), Map.of());

    public ChannelFaults {
        unjoined = Map.copyOf(unjoined);
        unopened = Map.copyOf(unopened);
        excluded = Map.copyOf(excluded);
        unwritable = Map.copyOf(unwritable);
    }
}
