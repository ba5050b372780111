package dev.grapevine.peer.config;

import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/**
 * A parsed {@code core.yaml}. {@link CoreYaml} creates it, and {@code PeerOptions.of} loads the files that it names.
 *
 * @param settings the settings of gossip and replication
 * @param ignoredKeys the keys that are set but have no effect on this peer
 * @param unknownKeys the keys and variables that are set but that Fabric does not know either
 */
@PublicApi
public record PeerConfiguration(
        @Internal NodeConfiguration node,
        PeerSettings settings,
        @Internal ServiceSettings services,
        List<String> ignoredKeys,
        List<String> unknownKeys) {
    @Internal
    public PeerConfiguration {
        ignoredKeys = List.copyOf(ignoredKeys);
        unknownKeys = List.copyOf(unknownKeys);
    }

    /** Returns the keys below {@code operations} and {@code metrics}, which {@code NodeOperations.start} takes. */
    public OperationsSettings operations() {
        return node.operations();
    }
}
