package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.laboratory.bench.MeasuredProgram;
import dev.grapevine.laboratory.bench.processes.Linux;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/**
 * The programs of one mode.
 *
 * @param peer the measured program, or null for this installation of Grapevine
 * @param oldPeer the program from which the rolling upgrade starts, if any
 * @param orderer Fabric's orderer, or null for the development orderer
 * @param goPeer Fabric's peer for a mixed organisation, if any
 */
record Programs(
        Mode mode,
        @Nullable String peer,
        @Nullable String oldPeer,
        @Nullable String orderer,
        @Nullable String goPeer) {
    /** A Go peer needs an external builder to find a chaincode service. */
    private static final Map<String, String> BUILDER = Map.of(
            "detect", "exit 0",
            "build", "cp \"$1/connection.json\" \"$3\"",
            "release", "mkdir -p \"$2/chaincode/server\" && cp \"$1/connection.json\" \"$2/chaincode/server\"");

    /** Returns the programs of the same kind of peer with static leaders. */
    Programs direct() {
        return new Programs(mode.isGo() ? Mode.GO_DIRECT : Mode.GRAPEVINE_DIRECT, peer, oldPeer, orderer, goPeer);
    }

    Programs goFollower() {
        return new Programs(Mode.GO_GOSSIP, goPeer, null, orderer, goPeer);
    }

    /** Writes a peer's {@code core.yaml} into its directory, and returns its command. */
    List<String> command(boolean old, Path directory) {
        String program = old ? oldPeer : peer;
        try {
            if (mode.isGo()) {
                configureGo(directory);
            } else if (program != null) {
                return Linux.prefixed(List.of(program), MeasuredProgram.grapevineArguments(directory));
            }
            return MeasuredProgram.command(program, directory, Supervisor.peerOptions(directory));
        } catch (IOException e) {
            throw new CommandFailure("cannot configure the peer in", directory, e);
        }
    }

    /** The section about Docker is left out, because a Go peer's health check would depend on the Docker daemon. */
    private static void configureGo(Path directory) throws IOException {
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
