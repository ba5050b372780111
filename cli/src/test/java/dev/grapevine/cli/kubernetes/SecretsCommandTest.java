package dev.grapevine.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsCommandTest {
    @TempDir
    private Path directory;

    private NetworkDescription network;
    private Path peer;

    @BeforeEach
    void generate() throws IOException {
        network = NetworkDescription.local(directory, 2, 2);
        network.generate();
        peer = network.peer(1, 0).directory();
    }

    private CommandRun run(Object... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of("kubernetes", "secrets", "--helm-release=org1", peer.toString()),
                        Stream.of(more).map(String::valueOf))
                .toArray(String[]::new));
    }

    private String refusal(Object... more) {
        CommandRun run = run(more);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        return run.err();
    }

    @Test
    void namesTheSecretsByOrdinal() {
        assertThat(run(network.peer(1, 1).directory()).json().findValuesAsText("name"))
                .containsExactly("org1-msp", "org1-0-enrollment", "org1-0-tls", "org1-1-enrollment", "org1-1-tls");
    }

    @Test
    void readsFabricCasLayoutAndLeavesOutOldKeys() throws IOException {
        JsonNode ofCryptogen = run().json();
        for (var file : Map.of("server.crt", "signcerts", "server.key", "keystore", "ca.crt", "tlscacerts")
                .entrySet()) {
            Files.move(
                    peer.resolve("tls/" + file.getKey()),
                    Files.createDirectory(peer.resolve("tls/" + file.getValue()))
                            .resolve("file"));
        }
        Files.copy(network.peer(1, 1).key(), peer.resolve("tls/keystore/0_sk"));
        Files.copy(network.peer(1, 1).key(), peer.resolve("msp/keystore/0_sk"));

        assertThat(run().json()).isNotEmpty().isEqualTo(ofCryptogen);
    }

    @Test
    void makesOnlyTheMspWhenTheKeysAreElsewhere() throws IOException {
        PrivateFiles.deleteTree(peer.resolve("msp/keystore"));
        PrivateFiles.deleteTree(peer.resolve("msp/signcerts"));

        assertThat(CommandRun.of("kubernetes", "secrets", "--helm-release=org1", "--organisation-dir=" + peer)
                        .json()
                        .findValuesAsText("name"))
                .containsExactly("org1-msp");
        assertThat(refusal()).contains("cannot be used");
    }

    @Test
    void refusesATwinAForeignPeerAndAnAdministrator() {
        assertThat(refusal(peer)).contains("has the same identity");
        assertThat(refusal(network.peer(2, 0).directory())).contains("is not of the same organisation");
        assertThat(refusal(network.user(1, "Admin").directory())).contains("is not a peer's identity");
    }

    @Test
    void refusesFilesThatWouldNotWorkInThePod() throws IOException {
        Files.write(
                peer.resolve("tls/server.key"),
                Files.readAllBytes(network.peer(1, 1).key()));
        assertThat(refusal()).contains("server.key does not have the key of its certificate");

        Path config = peer.resolve("msp/config.yaml");
        Files.writeString(config, Files.readString(config).replace("cacerts/", "elsewhere/"));
        assertThat(refusal()).contains("names elsewhere/");
    }
}
