package dev.grapevine.cli.node;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.operations.BuildName;
import dev.grapevine.node.server.Ports;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bin/peer} through a symbolic link, in the layout of a package. */
@Tag("system")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("full")
class PeerScriptTest {
    @TempDir
    private Path folder;

    private final List<Process> processes = new ArrayList<>();
    private final HttpClient http = HttpClient.newHttpClient();
    private Path peer;

    @BeforeEach
    void install() throws IOException {
        Path script = Files.createDirectories(folder.resolve("opt/bin")).resolve("peer");
        Files.copy(Path.of("../bin/peer"), script, StandardCopyOption.COPY_ATTRIBUTES);
        peer = Files.createSymbolicLink(folder.resolve("peer"), script);
    }

    @AfterEach
    void kill() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    private String script(String name, String command) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + command + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"))
                .toString();
    }

    private Process start(Map<String, String> environment, String... words) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of(peer.toString()), Stream.of(words))
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(CORE|FABRIC|GRAPEVINE)_.*|JAVA_TOOL_OPTIONS"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        processes.add(process);
        return process;
    }

    private String output() {
        return RecordedNetwork.bytes(folder.resolve("output")).toStringUtf8();
    }

    private String run(String goPeer, String... words) throws Exception {
        return start(Map.of("GRAPEVINE_GO_PEER", goPeer), words).waitFor() + " " + output().strip();
    }

    @Test
    void handsOnlyClientCommandsToTheGoProgram() throws Exception {
        script("opt/grapevine", "echo grapevine \"$@\"");
        String goPeer = script("go-peer", "echo \"go $# $3\"; exit 7");

        assertThat(run(goPeer, "chaincode", "query", "a b")).isEqualTo("7 go 3 a b");
        assertThat(run(goPeer, "--logging-level", "info", "channel", "list")).isEqualTo("7 go 4 channel");
        assertThat(run(goPeer, "--logging-level=info", "channel", "list")).isEqualTo("7 go 3 list");
        assertThat(run(goPeer, "-o", "orderer:7050", "--cafile", "ca.pem", "channel", "list"))
                .isEqualTo("7 go 6 --cafile");
        assertThat(run(goPeer, "-Clab", "chaincode", "query")).isEqualTo("7 go 3 query");
        assertThat(run(goPeer, "--logging-level", "channel", "version")).startsWith("0 grapevine peer ");
        assertThat(run(goPeer, "--logging-level")).startsWith("0 grapevine peer ");
        assertThat(run(goPeer)).isEqualTo("0 grapevine peer");
        assertThat(run(goPeer, "node", "start")).isEqualTo("0 grapevine peer node start");
        assertThat(run("", "channel", "list")).isEqualTo("0 grapevine peer channel list");
        assertThat(run(peer.toString(), "channel", "list")).isEqualTo("0 grapevine peer channel list");
        assertThat(run(goPeer + "-absent", "channel", "list")).startsWith("1 Error: GRAPEVINE_GO_PEER is");
    }

    @Test
    void takesAGoPeersPlaceForProbesScriptsAndSignals() throws Throwable {
        int operations = Ports.free();
        Path data = prepareGoPeer(operations);
        Process process;
        // The lock holds the peer in its start, before it opens its port.
        try (FolderLock predecessor = FolderLock.take(data, FolderFormat.CURRENT, Duration.ZERO, () -> false)) {
            process = start(
                    Map.of("FABRIC_CFG_PATH", folder.toString(), "FABRIC_LOGGING_FORMAT", "json"),
                    "node",
                    "start",
                    "--peer-chaincodedev=false");
            awaitOutput(process, "Operations endpoint is listening", () -> {});
            assertThat(get(operations, "/healthz").statusCode()).isEqualTo(503);
            assertThat(get(operations, "/readyz").statusCode()).isEqualTo(503);
        }
        awaitOutput(process, "Copied the Go peer's blocks", () -> {});
        awaitOutput(
                process,
                "Started peer with ID=[peer0], network ID=[dev], address=[127.0.0.1:",
                () -> assertThat(get(operations, "/healthz").statusCode()).isEqualTo(200));
        assertThat(get(operations, "/healthz").statusCode()).isEqualTo(200);

        assertThat(output().lines().filter(line -> line.startsWith("{")))
                .first()
                .asString()
                .contains("Starting Grapevine " + BuildName.current());
        assertThat(get(operations, "/version").body())
                .contains(BuildName.current().commit());
        assertThat(output())
                .containsPattern("Joining gossip network of channel lab with \\d organizations")
                .contains("Copied the Go peer's blocks");
        assertThat(get(operations, "/metrics").body()).contains("fabric_version{version=\"v3.1.6\"} 1");

        new ProcessBuilder("sh", "-c", "kill -USR1 " + process.pid()).start().waitFor();
        eventually(() -> assertThat(output()).contains("Received signal: SIGUSR1", "Thread: name=main"));
        assertThat(get(operations, "/healthz").statusCode()).isEqualTo(200);

        assertThat(offline("reset")).startsWith("1 Error: as another peer node command is executing");

        process.destroy();
        assertThat(process.waitFor()).isZero();
        for (String line :
                output().lines().filter(line -> !line.startsWith("WARNING: ")).toList()) {
            JsonNode event = new ObjectMapper().readTree(line);
            assertThat(event.fieldNames()).toIterable().contains("level", "ts", "name", "msg");
        }
    }

    @Test
    void startsOnlyOnceTmpdirNamesAUsableDirectory() throws Throwable {
        PrivateFiles.deleteTree(prepareGoPeer(Ports.free()));
        installLauncher();
        Path absent = folder.resolve("absent");
        Map<String, String> environment = new HashMap<>(Map.of(
                "FABRIC_CFG_PATH",
                folder.toString(),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS",
                "-Djava.io.tmpdir=" + absent,
                "TMPDIR",
                ""));

        assertThat(start(environment, "node", "start").waitFor()).isEqualTo(1);
        assertThat(output()).contains("Error: the peer cannot start", "temporary directory " + absent, "set TMPDIR");

        environment.put("TMPDIR", folder.toString());
        awaitOutput(start(environment, "node", "start"), "Started peer with ID=[peer0]", () -> {});
    }

    /** The builder sends the signal, since no other process learns of a launch as early. */
    @Test
    void runsAGoPeersBuildAndLeavesNoProcessIfSigtermFollowsTheLaunchAtOnce() throws Exception {
        Path builds = prepareGoPeer(Ports.free()).resolve("externalbuilder/builds");
        try (Stream<Path> services = Files.list(builds)) {
            for (Path build : services.toList()) {
                Files.delete(build.resolve("release/chaincode/server/connection.json"));
            }
        }
        Path pids = folder.resolve("pids");
        Files.createDirectories(folder.resolve("builder/bin"));
        script("builder/bin/detect", "touch '%s'".formatted(folder.resolve("detected")));
        script("builder/bin/run", """
                echo $$ >>'%1$s'
                (sleep 600 2>/dev/null & echo $! >>'%1$s')
                kill $PPID
                exec sleep 600""".formatted(pids));

        Process process = start(
                Map.of(
                        "FABRIC_CFG_PATH", folder.toString(),
                        "CORE_PEER_CHAINCODELISTENADDRESS", "127.0.0.1:0",
                        "CORE_CHAINCODE_EXTERNALBUILDERS",
                                "[{name: ccaas_builder, path: '%s'}]".formatted(folder.resolve("builder"))),
                "node",
                "start");

        assertThat(process.waitFor()).as(output()).isZero();
        List<ProcessHandle> left = Files.readAllLines(pids).stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .filter(launched -> launched.info().command().isPresent())
                .toList();
        left.forEach(ProcessHandle::destroyForcibly);
        assertThat(left).as(output()).isEmpty();
        assertThat(builds.resolveSibling("scratch")).doesNotExist();
        assertThat(folder.resolve("detected")).doesNotExist();
    }

    /** Fabric's own tests run the offline commands with a user's MSP, whose key is not the peer's. */
    private String offline(String command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(peer.toString(), "node", command).redirectErrorStream(true);
        builder.environment().remove("JAVA_TOOL_OPTIONS");
        builder.environment().put("FABRIC_CFG_PATH", folder.toString());
        builder.environment()
                .put("CORE_PEER_MSPCONFIGPATH", "crypto/peerOrganizations/org1.lab/users/Admin@org1.lab/msp");
        Process process = builder.start();
        processes.add(process);
        String error = process.inputReader()
                .lines()
                .filter(line -> line.startsWith("Error: "))
                .collect(Collectors.joining());
        return process.waitFor() + " " + error;
    }

    private void awaitOutput(Process process, String text, Executable meanwhile) throws Throwable {
        while (!output().contains(text)) {
            meanwhile.execute();
            assertThat(process.waitFor(50, TimeUnit.MILLISECONDS)).as(output()).isFalse();
        }
    }

    /** Replaces the command with the real launch script, and a jar that refers to this JVM's classes. */
    private void installLauncher() throws IOException {
        Files.copy(
                Path.of("../config/launch"),
                folder.resolve("opt/grapevine"),
                StandardCopyOption.REPLACE_EXISTING,
                StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(folder.resolve("opt/node.options"), "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        Files.createDirectory(folder.resolve("opt/classes.jsa.tried"));
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, Grapevine.class.getName());
        attributes.put(
                Attributes.Name.CLASS_PATH,
                Stream.of(ChildJvm.classPath().split(":", -1))
                        .map(entry -> Path.of(entry).toUri().toString())
                        .collect(Collectors.joining(" ")));
        new JarOutputStream(Files.newOutputStream(folder.resolve("opt/grapevine.jar")), manifest).close();
    }

    private Path prepareGoPeer(int operations) throws IOException {
        List<String> command = ChildJvm.of(Grapevine.class)
                .logging()
                .options("--enable-native-access=ALL-UNNAMED")
                .command();
        script("opt/grapevine", "exec '" + String.join("' '", command) + "' \"$@\"");
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        Files.writeString(folder.resolve("core.yaml"), """
            peer:
              id: peer0
              address: 127.0.0.1:%1$d
              listenAddress: 127.0.0.1:%1$d
              localMspId: Org1MSP
              mspConfigPath: crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp
              fileSystemPath: data
              tls: {enabled: false}
            operations: {listenAddress: 127.0.0.1:%2$d}
            metrics: {provider: prometheus}
            """.formatted(Ports.free(), operations));
        return folder.resolve("data");
    }

    private HttpResponse<String> get(int port, String path) throws IOException, InterruptedException {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
