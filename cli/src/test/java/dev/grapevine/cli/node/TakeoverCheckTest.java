package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.GoPeerSettings;
import dev.grapevine.peer.takeover.TakeoverCheck;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code grapevine doctor} on the recorded directory of a Go peer. */
@EnabledOnOs(OS.LINUX)
class TakeoverCheckTest {
    @TempDir
    private Path folder;

    private final Map<String, String> variables = new HashMap<>(Map.of("PATH", "/nowhere"));
    private Path data;
    private Path coreYaml;

    @BeforeEach
    void unpack() throws IOException {
        data = folder.resolve("data");
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", data);
        coreYaml = Files.writeString(folder.resolve("core.yaml"), """
            peer:
              address: 127.0.0.1:7051
              localMspId: Org1MSP
              mspConfigPath: crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp
              fileSystemPath: data
            """);
    }

    private List<String> obstacles() throws Exception {
        return new TakeoverCheck(GoPeerSettings.read(coreYaml, variables), variables)
                .run().stream().filter(Finding::isWrong).map(Finding::text).toList();
    }

    private Map<Path, ByteString> contents() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.collect(Collectors.toMap(
                    file -> file, file -> Files.isDirectory(file) ? ByteString.EMPTY : RecordedNetwork.bytes(file)));
        }
    }

    @Test
    void approvesAnOrdinaryGoPeerWhileItRunsAndChangesNothing() throws IOException {
        try (GoPeerLock running = GoPeerLock.take(data)) {
            Map<Path, ByteString> before = contents();

            CommandRun run = CommandRun.of("doctor", "--config", coreYaml.toString());

            assertThat(run.out())
                    .contains("channel lab can be taken over at height 31", "channel other can be taken over")
                    .contains("Grapevine can replace the Go peer");
            assertThat(run.exitCode()).isZero();
            assertThat(contents()).isEqualTo(before);
        }
    }

    @Test
    void isTheDefaultOnlyUntilGrapevineHasStarted() throws Exception {
        Files.writeString(data.resolve("incarnation"), "1");

        assertThat(new TakeoverCheck(GoPeerSettings.read(coreYaml, variables), variables).isDue())
                .isFalse();
        assertThat(CommandRun.of("doctor", "--takeover", "--config", coreYaml.toString())
                        .out())
                .contains("Grapevine can replace the Go peer");
    }

    @Test
    void listsAllObstaclesAtOnce() throws Exception {
        Files.writeString(
                coreYaml, Files.readString(coreYaml) + "  handlers: {authFilters: [{library: /opt/auth.so}]}");
        variables.put("CORE_PEER_GOSSIP_ENDPOINT", "peer0");
        Files.delete(folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp/keystore/priv_sk"));
        Files.write(data.resolve("ledgersData/chains/chains/other/blockfile_000000"), new byte[0]);
        // This database has keys, but none for the format, like the list of ledgers in Fabric v1.
        Files.move(data.resolve("ledgersData/ledgerProvider"), folder.resolve("aside"));
        Files.move(data.resolve("ledgersData/configHistory"), data.resolve("ledgersData/ledgerProvider"));
        try (RandomAccessFile sparse =
                new RandomAccessFile(data.resolve("ledgersData/state.ldb").toFile(), "rw")) {
            sparse.setLength(Files.getFileStore(data).getTotalSpace());
        }

        assertThat(obstacles())
                .satisfiesExactly(
                        fault -> assertThat(fault).contains("peer.gossip.endpoint is 'peer0'"),
                        plugin -> assertThat(plugin).contains("/opt/auth.so"),
                        key -> assertThat(key).contains("identity or TLS files cannot be used"),
                        space -> assertThat(space).contains("Enlarge the volume"),
                        format -> assertThat(format).contains("format of Fabric v1"),
                        channel -> assertThat(channel).contains("channel other cannot be taken over", "snapshot"));
    }

    @Test
    void namesTheToolsThatABuilderLacks() throws Exception {
        Path bin = Files.createDirectories(folder.resolve("builder/bin"));
        Map<String, String> scripts = Map.of(
                "detect", "#!/bin/sh\n# curl is not called\n[ \"$(jq -r .type \"$2\")\" = node ]\necho go away",
                "build", "#!/bin/sh\ncd \"$1\" && CI=1 npm ci",
                "release", "#!/usr/bin/env python3\ngo = 1");
        for (Map.Entry<String, String> script : scripts.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(script.getKey()), script.getValue()),
                    PosixFilePermissions.fromString("rwx------"));
        }
        variables.put("CORE_CHAINCODE_EXTERNALBUILDERS", "[{name: mine, path: " + bin.getParent() + "}]");

        assertThat(obstacles()).singleElement().asString().contains("not installed here: jq, npm, python3\n");
    }

    @Test
    void needsTheBuilderOfAKeptBuild() throws Exception {
        try (Stream<Path> builds = Files.list(data.resolve("externalbuilder/builds"))) {
            Files.delete(builds.findFirst().orElseThrow().resolve("release/chaincode/server/connection.json"));
        }

        assertThat(obstacles()).singleElement().asString().contains("whose bin/run is not available");
    }

    private void install(String type, Map<String, String> files) throws Exception {
        Path work = folder.resolve("package");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = work.resolve("code").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        Files.writeString(work.resolve("metadata.json"), "{\"label\": \"shop\", \"type\": \"" + type + "\"}");
        String pack = "cd code && tar -czf ../code.tar.gz * && cd .. && tar -czf \"$0\" metadata.json code.tar.gz";
        Path installed = data.resolve("lifecycle/chaincodes/shop." + "0".repeat(64) + ".tar.gz");
        assertThat(new ProcessBuilder("sh", "-c", pack, installed.toString())
                        .directory(work.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Test
    void needsDockerForPackagesThatNoBuilderHasBuilt() throws Exception {
        install("golang", Map.of("src/main.go", ""));
        assertThat(obstacles()).singleElement().asString().contains("shop:", "vm.endpoint is not set");

        variables.put("CORE_VM_ENDPOINT", "unix://" + folder.resolve("absent"));
        assertThat(obstacles()).singleElement().asString().contains("the engine does not respond");
    }

    @Test
    void notesTheEnginesThatHaveBeenTriedAndTheValuesThatWereNotMeant() throws Exception {
        install("golang", Map.of("src/main.go", ""));
        HttpServer engine = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        engine.createContext("/", request -> {
            request.getResponseHeaders().add("Api-Version", "1.41");
            request.sendResponseHeaders(200, -1);
            request.close();
        });
        engine.start();
        variables.put(
                "CORE_VM_ENDPOINT", "tcp://127.0.0.1:" + engine.getAddress().getPort());
        variables.put("CORE_PEER_GOSSIP_DIALTIMEOUT", "3");
        try {
            assertThat(new TakeoverCheck(GoPeerSettings.read(coreYaml, variables), variables).run())
                    .noneMatch(Finding::isWrong)
                    .anyMatch(note -> note.text().contains("Docker 20.10, and with Podman 4.3"))
                    .anyMatch(note -> note.text().contains("peer.gossip.dialTimeout is '3'"));
        } finally {
            engine.stop(0);
        }
    }

    @Test
    void findsTheIndexesThatOnlyCouchDbHas() throws Exception {
        install(
                "ccaas",
                Map.of(
                        "connection.json",
                        "{\"address\": \"shop:9999\"}",
                        "META-INF/statedb/couchdb/indexes/owner.json",
                        """
            {"index": {"fields": ["owner"]}, "ddoc": "ownerDoc", "name": "owner"}"""));
        Map<String, String> responses = Map.of("/_all_dbs", "[\"_users\", \"lab_$shop\"]", "/lab_$shop/_index", """
            {"indexes": [
              {"ddoc": null, "name": "_all_docs", "def": {"fields": [{"_id": "asc"}]}},
              {"ddoc": "_design/ownerDoc", "name": "owner", "def": {"fields": [{"owner": "asc"}]}},
              {"ddoc": "_design/sizeDoc", "name": "size", "def": {"fields": [{"size": "desc"}]}}]}""");
        HttpServer couchDb = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        couchDb.createContext("/", exchange -> {
            boolean known = "Basic YTpi".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(known ? 200 : 401, 0);
            exchange.getResponseBody()
                    .write(responses.get(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        couchDb.start();
        try {
            variables.put("CORE_LEDGER_STATE_STATEDATABASE", "CouchDB");
            variables.put(
                    "CORE_LEDGER_STATE_COUCHDBCONFIG_COUCHDBADDRESS",
                    "localhost:" + couchDb.getAddress().getPort());
            assertThat(obstacles()).singleElement().asString().contains("cannot be asked", "401");

            variables.put("CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME", "a");
            variables.put("CORE_LEDGER_STATE_COUCHDBCONFIG_PASSWORD", "b");
            assertThat(obstacles()).singleElement().asString().contains("the index size of", "lab_$shop");
        } finally {
            couchDb.stop(0);
        }
    }
}
