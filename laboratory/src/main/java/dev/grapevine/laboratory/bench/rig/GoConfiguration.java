package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.Input;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** Writes the {@code core.yaml} of a Go peer that uses a chaincode service, from the one in {@code FABRIC_CFG_PATH}. */
public final class GoConfiguration {
    /** A Go peer needs an external builder to find a chaincode service. */
    private static final Map<String, String> BUILDER = Map.of(
            "detect", "exit 0",
            "build", "cp \"$1/connection.json\" \"$3\"",
            "release", "mkdir -p \"$2/chaincode/server\" && cp \"$1/connection.json\" \"$2/chaincode/server\"");

    private GoConfiguration() {}

    /** The section about Docker is left out, because a Go peer's health check would depend on the Docker daemon. */
    public static void write(Path directory) throws IOException {
        Path given = Path.of(System.getenv().getOrDefault("FABRIC_CFG_PATH", "."), "core.yaml");
        Yaml yaml = new Yaml();
        Map<String, Map<String, Object>> config = yaml.load(Input.read(given).toStringUtf8());
        Path builder = directory.resolve("builder");
        config.remove("vm");
        config.computeIfAbsent("chaincode", missing -> new HashMap<>())
                .put("externalBuilders", List.of(Map.of("name", "service", "path", builder.toString())));
        Files.writeString(directory.resolve("core.yaml"), yaml.dump(config));
        Path bin = Files.createDirectories(builder.resolve("bin"));
        for (Map.Entry<String, String> script : BUILDER.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(script.getKey()), "#!/bin/sh\n" + script.getValue() + "\n"),
                    PosixFilePermissions.fromString("rwx------"));
        }
    }
}
