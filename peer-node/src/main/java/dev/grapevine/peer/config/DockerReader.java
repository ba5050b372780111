package dev.grapevine.peer.config;

import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.settings.DockerKeys;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.PeerKeys;
import dev.grapevine.proto.settings.ValueSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Converts the keys of Docker to the names and types of the engine's API.
 *
 * @param changed selects the keys that replace current settings
 */
record DockerReader(ValueSource values, Predicate<Key<?>> changed) {
    private static final String HOST_CONFIG = "vm.docker.hostConfig.";
    private static final String LOG_CONFIG = "LogConfig";
    private static final Set<String> LEVELS = Set.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal");

    static DockerSettings read(ValueSource values) {
        DockerSettings empty = new DockerSettings(
                "", Optional.empty(), "", "", DockerSettings.Images.defaults(), Map.of(), List.of(), false);
        return new DockerReader(values, key -> true).over(empty);
    }

    DockerSettings over(DockerSettings current) {
        return new DockerSettings(
                getOrKeep(DockerKeys.ENDPOINT, current.endpoint()),
                tls(current.tls()),
                name(PeerKeys.NETWORK_ID, current.networkId()),
                name(PeerKeys.ID, current.peerId()),
                images(current.images()),
                hostConfig(current.hostConfig()),
                environment(current.environment()),
                getOrKeep(DockerKeys.ATTACH_STDOUT, current.attachStdout()));
    }

    private <T> T getOrKeep(Key<T> key, T current) {
        return changed.test(key) ? values.get(key) : current;
    }

    /** The default of a display name is not part of the names of images and containers. */
    private String name(Key<String> key, String current) {
        return changed.test(key) ? values.find(key).orElse("") : current;
    }

    private Optional<DockerSettings.Tls> tls(Optional<DockerSettings.Tls> current) {
        if (!getOrKeep(DockerKeys.TLS_ENABLED, current.isPresent())) {
            return Optional.empty();
        }
        DockerSettings.Tls files = current.orElseGet(() -> new DockerSettings.Tls(
                values.get(DockerKeys.TLS_CA_FILE),
                values.get(DockerKeys.TLS_CERT_FILE),
                values.get(DockerKeys.TLS_KEY_FILE)));
        return Optional.of(new DockerSettings.Tls(
                getOrKeep(DockerKeys.TLS_CA_FILE, files.ca()),
                getOrKeep(DockerKeys.TLS_CERT_FILE, files.certificate()),
                getOrKeep(DockerKeys.TLS_KEY_FILE, files.key())));
    }

    private DockerSettings.Images images(DockerSettings.Images current) {
        return new DockerSettings.Images(
                getOrKeep(DockerKeys.BUILDER, current.goBuilder()),
                getOrKeep(DockerKeys.GOLANG_RUNTIME, current.goRuntime()),
                getOrKeep(DockerKeys.JAVA_RUNTIME, current.javaRuntime()),
                getOrKeep(DockerKeys.NODE_RUNTIME, current.nodeRuntime()),
                getOrKeep(DockerKeys.GOLANG_DYNAMIC_LINK, current.dynamicLink()),
                getOrKeep(DockerKeys.PULL, current.pull()));
    }

    /** Passes on each declared key below {@code hostConfig} that has a value or a default. */
    private Map<String, Object> hostConfig(Map<String, Object> current) {
        Map<String, Object> config = new HashMap<>(current);
        for (Key<?> key : DockerKeys.SECTION.keys()) {
            String field = key.name().replace(HOST_CONFIG, "");
            if (!field.contains(".") && changed.test(key)) {
                boolean isSet = values.find(key)
                        .filter(value -> !value.equals(List.of()))
                        .isPresent();
                config.compute(field, (same, old) -> isSet || key.defaultText().isPresent() ? values.get(key) : null);
            }
        }
        putLogField(config, "Type", DockerKeys.LOG_CONFIG_TYPE);
        putLogField(config, "Config", DockerKeys.LOG_CONFIG_CONFIG);
        return config;
    }

    private void putLogField(Map<String, Object> config, String field, Key<?> key) {
        if (changed.test(key)) {
            Map<Object, Object> log = new HashMap<>(config.get(LOG_CONFIG) instanceof Map<?, ?> old ? old : Map.of());
            log.put(field, values.get(key));
            config.put(LOG_CONFIG, Map.copyOf(log));
        }
    }

    private List<String> environment(List<String> current) {
        List<String> variables = new ArrayList<>(current);
        for (Key<String> key : List.of(DockerKeys.LOGGING_LEVEL, DockerKeys.LOGGING_SHIM, DockerKeys.LOGGING_FORMAT)) {
            if (changed.test(key)) {
                String prefix = YamlTree.environmentName(key.name()) + "=";
                variables.removeIf(variable -> variable.startsWith(prefix));
                variables.add(prefix + (key.equals(DockerKeys.LOGGING_FORMAT) ? values.get(key) : level(key)));
            }
        }
        return variables;
    }

    /** Returns a level by the name that Fabric's logger gives it. */
    private String level(Key<String> key) {
        String level = values.get(key);
        return switch (level) {
            case "warning" -> "warn";
            case "critical" -> "error";
            default -> LEVELS.contains(level) ? level : key.defaultValue();
        };
    }
}
