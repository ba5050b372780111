package dev.grapevine.peer.config;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@code core.yaml} and the environment of a Fabric peer. Pass the result to {@code PeerOptions.of}. */
@PublicApi
public final class CoreYaml {
    private static final Logger LOG = LoggerFactory.getLogger(CoreYaml.class);

    private CoreYaml() {}

    /**
     * Reads a file with the {@code CORE_…} variables over it, and logs the keys that are ignored or unknown.
     *
     * @param file the file; relative paths in it and in variables start at its directory
     * @param environment the variables, normally {@link System#getenv()}
     * @throws IOException if the file cannot be read
     * @throws ConfigurationException if it has errors, which the message lists
     */
    public static PeerConfiguration read(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        return read(file, Settings.read(file, environment), environment);
    }

    /**
     * Reads a configuration as {@link #read(Path, Map)} does, but gives absent keys Fabric's defaults, as {@code peer
     * node start} does.
     */
    public static PeerConfiguration readAsFabric(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        GoPeerSettings goPeer = GoPeerSettings.read(file, environment);
        goPeer.plugins().forEach(plugin -> LOG.warn("Ignoring a plugin, which Grapevine cannot load: {}", plugin));
        return read(file, goPeer.settings(), environment);
    }

    private static PeerConfiguration read(Path file, Settings settings, Map<String, String> environment)
            throws ConfigurationException {
        List<String> ignored = KeyCatalogue.ignored(settings.keys(), environment.keySet());
        List<String> unknown = KeyCatalogue.unknown(settings.keys(), environment.keySet());
        PeerConfiguration configuration = build(settings, ignored, unknown);
        settings.requireNoFaults();
        List<String> variables = settings.fromEnvironment();
        LOG.info(
                "Loaded configuration from {}{}",
                file,
                variables.isEmpty() ? "" : ", overridden by the environment: " + String.join(" ", variables));
        if (!ignored.isEmpty()) {
            LOG.info("Ignoring configuration keys that have no effect on this peer: {}", ignored);
        }
        return configuration;
    }

    /** Reads every key. The settings have the errors afterwards. */
    static PeerConfiguration build(Settings settings, List<String> ignored, List<String> unknown) {
        NodeConfiguration node = NodeConfiguration.of(settings);
        SettingValues values = PeerReader.read(settings);
        return new PeerConfiguration(node, settings.values(), values, LaunchReader.read(settings), ignored, unknown);
    }
}
