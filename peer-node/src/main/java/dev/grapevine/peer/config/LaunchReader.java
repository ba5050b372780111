package dev.grapevine.peer.config;

import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.config.Addresses;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.settings.ChaincodeKeys;
import dev.grapevine.proto.settings.DockerKeys;
import dev.grapevine.proto.settings.TlsKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads how chaincode is built and launched. */
record LaunchReader(Settings settings) {
    LaunchSettings over(LaunchSettings current) {
        return new LaunchSettings(
                settings.getOrKeep(ChaincodeKeys.INSTALL_TIMEOUT, current.installTimeout()),
                server(current.server()),
                settings.changes(ChaincodeKeys.EXTERNAL_BUILDERS) ? builders() : current.builders(),
                launchers(current.others()));
    }

    private ServerSettings server(ServerSettings current) {
        boolean devMode = settings.changes(ChaincodeKeys.MODE)
                ? settings.get(ChaincodeKeys.MODE).equals("dev")
                : current.devMode();
        if (devMode && settings.changes(ChaincodeKeys.MODE, TlsKeys.ENABLED) && settings.get(TlsKeys.ENABLED)) {
            settings.fault(ChaincodeKeys.MODE, "dev", ServerSettings.DEV_MODE_NEEDS_PLAIN_TEXT);
        }
        // A peer that only dials services has a placeholder for its host, which it now needs.
        boolean beginsToLaunch = current.equals(LaunchSettings.servicesOnly().server())
                && settings.changes(
                        ChaincodeKeys.MODE,
                        ChaincodeKeys.LISTEN_ADDRESS,
                        ChaincodeKeys.ADDRESS,
                        ChaincodeKeys.EXTERNAL_BUILDERS,
                        DockerKeys.ENDPOINT);
        return new ServerSettings(
                beginsToLaunch || Addresses.isChanged(settings)
                        ? Endpoint.parse(Addresses.advertised(settings)).value().host()
                        : current.peerHost(),
                settings.getOrKeep(ChaincodeKeys.LISTEN_ADDRESS, current.listenAddress()),
                settings.getOrKeep(ChaincodeKeys.ADDRESS, current.address()),
                devMode);
    }

    /** Docker keeps its place among the launchers, or becomes the last one. An empty endpoint switches it off. */
    private List<LaunchSettings.LauncherFactory> launchers(List<LaunchSettings.LauncherFactory> current) {
        List<LaunchSettings.LauncherFactory> launchers = new ArrayList<>(current);
        DockerReader changes = new DockerReader(settings, settings::changes);
        launchers.replaceAll(launcher -> launcher instanceof DockerSettings docker ? changes.over(docker) : launcher);
        if (settings.changes(DockerKeys.ENDPOINT) && current.stream().noneMatch(DockerSettings.class::isInstance)) {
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
