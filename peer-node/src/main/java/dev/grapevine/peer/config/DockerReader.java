package dev.grapevine.peer.config;

import dev.grapevine.base.settings.DockerKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.ValueSource;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.config.YamlTree;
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
 * @param wins selects the keys that take precedence over an application's own {@link DockerSettings}
 */
record DockerReader(ValueSource values, Predicate<Key<?>> wins) {
    private static final String HOST_CONFIG = "vm.docker.hostConfig.";
    private static final String LOG_CONFIG = "LogConfig";
    private static final Set<String> LEVELS = Set.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal");

    static DockerSettings read(ValueSource values) {
        DockerSettings empty = new DockerSettings(
                "", Optional.empty(), "", "", DockerSettings.Images.defaults(), Map.of(), List.of(), false);
        return new DockerReader(values, key -> true).over(empty);
    }

    DockerSettings over(DockerSettings own) {
        return new DockerSettings(
                choose(DockerKeys.ENDPOINT, own.endpoint()),
                tls(own.tls()),
                name(PeerKeys.NETWORK_ID, own.networkId()),
                name(PeerKeys.ID, own.peerId()),
                images(own.images()),
                hostConfig(own.hostConfig()),
                environment(own.environment()),
                choose(DockerKeys.ATTACH_STDOUT, own.attachStdout()));
    }

    private <T> T choose(Key<T> key, T own) {
        return wins.test(key) ? values.get(key) : own;
    }

    /** The default of a display name is not part of the names of images and containers. */
    private String name(Key<String> key, String own) {
        return wins.test(key) ? values.find(key).orElse("") : own;
    }

    private Optional<DockerSettings.Tls> tls(Optional<DockerSettings.Tls> own) {
        if (!choose(DockerKeys.TLS_ENABLED, own.isPresent())) {
            return Optional.empty();
        }
        DockerSettings.Tls files = own.orElseGet(() -> new DockerSettings.Tls(
                values.get(DockerKeys.TLS_CA_FILE),
                values.get(DockerKeys.TLS_CERT_FILE),
                values.get(DockerKeys.TLS_KEY_FILE)));
        return Optional.of(new DockerSettings.Tls(
                choose(DockerKeys.TLS_CA_FILE, files.ca()),
                choose(DockerKeys.TLS_CERT_FILE, files.certificate()),
                choose(DockerKeys.TLS_KEY_FILE, files.key())));
    }

    private DockerSettings.Images images(DockerSettings.Images own) {
        return new DockerSettings.Images(
                choose(DockerKeys.BUILDER, own.goBuilder()),
                choose(DockerKeys.GOLANG_RUNTIME, own.goRuntime()),
                choose(DockerKeys.JAVA_RUNTIME, own.javaRuntime()),
                choose(DockerKeys.NODE_RUNTIME, own.nodeRuntime()),
                choose(DockerKeys.GOLANG_DYNAMIC_LINK, own.dynamicLink()),
                choose(DockerKeys.PULL, own.pull()));
    }

    /** Passes on each declared key below {@code hostConfig} that has a value or a default. */
    private Map<String, Object> hostConfig(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(own);
        for (Key<?> key : DockerKeys.SECTION.keys()) {
            String field = key.name().replace(HOST_CONFIG, "");
            if (!field.contains(".") && wins.test(key)) {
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
        if (wins.test(key)) {
            Map<Object, Object> log = new HashMap<>(config.get(LOG_CONFIG) instanceof Map<?, ?> old ? old : Map.of());
            log.put(field, values.get(key));
            config.put(LOG_CONFIG, Map.copyOf(log));
        }
    }

    private List<String> environment(List<String> own) {
        List<String> variables = new ArrayList<>(own);
        for (Key<String> key : List.of(DockerKeys.LOGGING_LEVEL, DockerKeys.LOGGING_SHIM, DockerKeys.LOGGING_FORMAT)) {
            if (wins.test(key)) {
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
