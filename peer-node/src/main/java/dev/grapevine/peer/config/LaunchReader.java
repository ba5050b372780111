package dev.grapevine.peer.config;

import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.node.config.Addresses;
import dev.grapevine.node.config.Settings;
import dev.grapevine.node.config.YamlTree;
import dev.grapevine.proto.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads how chaincode is built and launched. */
record LaunchReader(Settings settings) {
    private static final String BUILDERS = "chaincode.externalBuilders";
    private static final String MODE = "chaincode.mode";

    /** A Go peer starts despite a malformed path for Docker, and so did the releases that ignored those keys. */
    LaunchSettings read() {
        return new LaunchSettings(
                settings.duration(
                        "chaincode.installTimeout",
                        LaunchSettings.servicesOnly().installTimeout()),
                server(),
                builders(),
                List.copyOf(settings.leniently(new DockerReader(settings)::read).stream()
                        .toList()));
    }

    private ServerSettings server() {
        boolean devMode = settings.text(MODE, "net").equals("dev");
        if (devMode && settings.flag("peer.tls.enabled", false)) {
            settings.fault(MODE, "dev", ServerSettings.DEV_MODE_NEEDS_PLAIN_TEXT);
        }
        return new ServerSettings(
                Endpoint.parse(Addresses.advertised(settings)).value().host(),
                settings.text("peer.chaincodeListenAddress", ""),
                settings.text("peer.chaincodeAddress", ""),
                devMode);
    }

    /** The environment variable holds the whole list, as YAML or JSON. */
    private List<ExternalBuilder> builders() {
        Object value = settings.raw(BUILDERS).orElse(List.of());
        try {
            return YamlTree.asList(value).stream().map(LaunchReader::builder).toList();
        } catch (IllegalArgumentException e) {
            settings.fault(
                    BUILDERS,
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
