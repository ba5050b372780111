package dev.grapevine.cli.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands as an administrator against a {@link FakeNode}. */
abstract class FakeNodeFixture {
    @TempDir
    private static Path material;

    FakeNode node;

    @BeforeAll
    static void makeAnIdentity() throws IOException {
        Path config = Files.writeString(
                material.resolve("crypto-config.yaml"),
                "PeerOrgs: [{Name: Org1, Domain: org1.example.com, EnableNodeOUs: true}]");
        CommandRun run =
                CommandRun.of("crypto", "generate", "--config", config.toString(), "--output", material.toString());
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @BeforeEach
    void start() throws IOException {
        node = new FakeNode();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    CommandRun run(String... command) {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--peer", node.address()));
        return asAdmin(arguments);
    }

    static CommandRun asAdmin(List<String> command) {
        return CommandRun.of(withAdmin(command));
    }

    static String[] withAdmin(List<String> command) {
        List<String> arguments = new ArrayList<>(command);
        Path admin = material.resolve("peerOrganizations/org1.example.com/users/Admin@org1.example.com/msp");
        arguments.addAll(List.of("--msp-id", "Org1MSP", "--msp-dir", admin.toString()));
        return arguments.toArray(new String[0]);
    }
}
