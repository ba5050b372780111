package dev.grapevine.peer.config;

import com.google.common.collect.Comparators;
import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.base.settings.DockerKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.config.Addresses;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads how chaincode is built and launched.
 *
 * @param own the application's settings, which supply what no key describes: its launchers and the server's host
 * @param named the keys that are set by name, which take precedence over those settings
 */
public record LaunchReader(Settings settings, Optional<LaunchSettings> own, Set<Key<?>> named) {
    /** The keys that decide whether and where chaincode is launched. */
    private static final List<Key<?>> LAUNCHING = List.of(
            ChaincodeKeys.MODE,
            ChaincodeKeys.LISTEN_ADDRESS,
            ChaincodeKeys.ADDRESS,
            ChaincodeKeys.EXTERNAL_BUILDERS,
            DockerKeys.ENDPOINT);

    static LaunchSettings read(Settings settings) {
        return new LaunchReader(settings, Optional.empty(), Set.of()).read();
    }

    /** Sets the keys that describe an application's settings. */
    public static SettingValues withKeysOf(LaunchSettings launch, SettingValues values) {
        String engine = launch.others().stream()
                .filter(DockerSettings.class::isInstance)
                .map(docker -> ((DockerSettings) docker).endpoint())
                .findFirst()
                .orElse("");
        // The key must be positive. The execute timeout applies in place of any shorter time.
        Duration installTimeout = Comparators.max(launch.installTimeout(), Duration.ofNanos(1));
        return values.with(ChaincodeKeys.INSTALL_TIMEOUT, installTimeout)
                .with(ChaincodeKeys.MODE, launch.server().devMode() ? "dev" : "net")
                .with(ChaincodeKeys.LISTEN_ADDRESS, launch.server().listenAddress())
                .with(ChaincodeKeys.ADDRESS, launch.server().address())
                .with(ChaincodeKeys.EXTERNAL_BUILDERS, launch.builders())
                .with(DockerKeys.ENDPOINT, engine);
    }

    public LaunchSettings read() {
        return new LaunchSettings(settings.get(ChaincodeKeys.INSTALL_TIMEOUT), server(), builders(), launchers());
    }

    private ServerSettings server() {
        boolean devMode = settings.get(ChaincodeKeys.MODE).equals("dev");
        // After withLaunch, the application may still switch TLS off. The server checks again when it starts.
        if (devMode && settings.get(TlsKeys.ENABLED) && (own.isEmpty() || named.contains(ChaincodeKeys.MODE))) {
            settings.fault(ChaincodeKeys.MODE, "dev", ServerSettings.DEV_MODE_NEEDS_PLAIN_TEXT);
        }
        String host = own.map(LaunchSettings::server)
                .filter(this::keepsItsHost)
                .map(ServerSettings::peerHost)
                .orElseGet(() ->
                        Endpoint.parse(Addresses.advertised(settings)).value().host());
        return new ServerSettings(
                host, settings.get(ChaincodeKeys.LISTEN_ADDRESS), settings.get(ChaincodeKeys.ADDRESS), devMode);
    }

    /** Settings that only dial services have a placeholder for the host, which a key that launches chaincode replaces. */
    private boolean keepsItsHost(ServerSettings server) {
        boolean beginsToLaunch = server.equals(LaunchSettings.servicesOnly().server())
                && LAUNCHING.stream().anyMatch(named::contains);
        return !beginsToLaunch && !named.contains(PeerKeys.ADDRESS) && !named.contains(PeerKeys.ADDRESS_AUTO_DETECT);
    }

    /** Docker keeps its place among the launchers, or becomes the last one. An empty endpoint switches it off. */
    private List<LaunchSettings.LauncherFactory> launchers() {
        List<LaunchSettings.LauncherFactory> launchers =
                new ArrayList<>(own.map(LaunchSettings::others).orElse(List.of()));
        DockerReader byName = new DockerReader(settings, named::contains);
        launchers.replaceAll(launcher -> launcher instanceof DockerSettings docker ? byName.over(docker) : launcher);
        if (launchers.stream().noneMatch(DockerSettings.class::isInstance)) {
            launchers.add(DockerReader.read(settings));
        }
        launchers.removeIf(launcher ->
                launcher instanceof DockerSettings docker && docker.endpoint().isEmpty());
        return launchers;
    }

    /** The environment variable holds the whole list, as YAML or JSON. */
    private List<ExternalBuilder> builders() {
        Object value = settings.get(ChaincodeKeys.EXTERNAL_BUILDERS);
        try {
            return YamlTree.asList(value).stream().map(LaunchReader::builder).toList();
        } catch (IllegalArgumentException e) {
            settings.fault(
                    ChaincodeKeys.EXTERNAL_BUILDERS,
                    value,
                    "it must be a list such as [{name: mine, path: /opt/mine, propagateEnvironment: [HOME]}], but it "
                            + e.getMessage());
            return List.of();
        }
    }

    /** As in Fabric, a relative path starts at the working directory, not at that of {@code core.yaml}. */
    private static ExternalBuilder builder(@Nullable Object entry) {
        if (entry instanceof ExternalBuilder builder) {
            return builder;
        }
        Map<String, Object> fields = YamlTree.byKey();
        if (entry instanceof Map<?, ?> given) {
            given.forEach((key, value) -> fields.put(String.valueOf(key), value));
        }
        Object propagated = fields.get("propagateEnvironment");
        if (propagated == null || propagated.equals(List.of())) {
            // Fabric still reads the name that this list had in v2.0.
            propagated = fields.get("environmentWhitelist");
        }
        return new ExternalBuilder(
                required(fields, "name"),
                Path.of(required(fields, "path")),
                propagated instanceof String one
                        ? List.of(one.split("\\s*,\\s*"))
                        : YamlTree.asList(Objects.requireNonNullElse(propagated, List.of())).stream()
                                .map(Objects::toString)
                                .toList());
    }

    private static String required(Map<String, Object> fields, String name) {
        if (fields.get(name) instanceof String text && !text.isBlank()) {
            return text;
        }
        throw new IllegalArgumentException("has a builder without a " + name);
    }
}
