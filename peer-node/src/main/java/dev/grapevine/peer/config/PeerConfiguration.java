package dev.grapevine.peer.config;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;

/**
 * A parsed {@code core.yaml}. {@link CoreYaml} creates it, and {@code PeerOptions.of} loads the files that it names.
 *
 * @param keys the values as the file and the environment give them
 * @param settings the values with which a peer runs, which include its advertised address
 * @param ignoredKeys the keys that are set but have no effect on this peer
 * @param unknownKeys the keys and variables that are set but that Fabric does not know either
 */
@PublicApi
public record PeerConfiguration(
        @Internal NodeConfiguration node,
        @Internal SettingValues keys,
        @Internal SettingValues settings,
        @Internal LaunchSettings launch,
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
