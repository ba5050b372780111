package dev.grapevine.peer.config;

import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.peer.replication.PeerSettings;
import java.util.List;

/**
 * The configuration of a peer.
 *
 * @param ignoredKeys keys that were set and belong to parts this peer does not have
 * @param unknownKeys keys that were set and that Fabric does not know either
 * @param warmsUp whether the command warms up the peer's code after the start. An embedded peer never does that
 */
public record PeerConfiguration(
        NodeConfiguration node,
        PeerSettings settings,
        ServiceSettings services,
        List<String> ignoredKeys,
        List<String> unknownKeys,
        boolean warmsUp) {
    public PeerConfiguration {
        ignoredKeys = List.copyOf(ignoredKeys);
        unknownKeys = List.copyOf(unknownKeys);
    }

    /** Creates a configuration without a warm-up. */
    public PeerConfiguration(
            NodeConfiguration node,
            PeerSettings settings,
            ServiceSettings services,
            List<String> ignoredKeys,
            List<String> unknownKeys) {
        this(node, settings, services, ignoredKeys, unknownKeys, false);
    }
}
