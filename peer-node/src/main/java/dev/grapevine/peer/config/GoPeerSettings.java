package dev.grapevine.peer.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** A {@code core.yaml} and its environment, with the meaning that a Go peer gives them. */
public record GoPeerSettings(Settings settings) {
    private static final String DATABASE = LedgerKeys.STATE_DATABASE.name();
    private static final String HANDLERS = "peer.handlers.";
    private static final Set<String> BUILT_IN_HANDLERS = Set.of(
            "DefaultAuth",
            "ExpirationCheck",
            "TimeWindowCheck",
            "DefaultDecorator",
            "DefaultEndorsement",
            "DefaultValidation");

    /**
     * Reads a file and the {@code CORE_…} variables over it.
     *
     * @throws ConfigurationException if the file is no YAML mapping
     */
    public static GoPeerSettings read(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        YamlTree.Contents contents = YamlTree.read(file);
        Map<String, Object> values = contents.values();
        Map<String, String> variables = new HashMap<>(environment);
        for (Key<?> key : KeyCatalogue.KEYS) {
            Optional<String> byDefault = key.goPeerDefault();
            if (byDefault.isPresent() && values.putIfAbsent(key.name(), byDefault.get()) == null) {
                // An empty variable has no value of the file to override, so it needs no warning.
                variables.remove(YamlTree.environmentName(key.name()), "");
            }
        }
        Settings settings = new Settings(contents, variables, file);
        String database = settings.text(DATABASE, "");
        if (database.equalsIgnoreCase("CouchDB") && !database.equals("CouchDB")) {
            values.put(DATABASE, "goleveldb");
            variables.remove(YamlTree.environmentName(DATABASE));
            settings.warn(DATABASE + " is '" + database
                    + "', which selects LevelDB, as on a Go peer. Only the spelling CouchDB selects CouchDB");
        }
        return new GoPeerSettings(settings);
    }

    /** Builds the configuration even if it has faults, which {@link Settings#faults} lists afterwards. */
    public PeerConfiguration configuration() {
        return CoreYaml.build(settings, List.of(), List.of());
    }

    /** Describes each handler that is not one of Fabric's built-in ones, beginning with its key. */
    public List<String> plugins() {
        List<String> plugins = new ArrayList<>();
        for (String key : List.of(HANDLERS + "authFilters", HANDLERS + "decorators")) {
            for (Object handler : settings.raw(key).orElse(null) instanceof List<?> list ? list : List.of()) {
                if (handler instanceof Map<?, ?> fields) {
                    fields.forEach((field, value) ->
                            addPlugin(plugins, key, String.valueOf(field), Objects.toString(value, "")));
                }
            }
        }
        for (String parent : List.of(HANDLERS + "endorsers", HANDLERS + "validators")) {
            settings.below(parent)
                    .forEach((key, value) ->
                            addPlugin(plugins, parent + "." + key, key.substring(key.lastIndexOf('.') + 1), value));
        }
        return plugins;
    }

    private static void addPlugin(List<String> plugins, String key, String field, String value) {
        boolean isCustomName = field.equalsIgnoreCase("name") && !BUILT_IN_HANDLERS.contains(value);
        if (!value.isEmpty() && (isCustomName || field.equalsIgnoreCase("library"))) {
            plugins.add(key + " names " + value);
        }
    }
}
