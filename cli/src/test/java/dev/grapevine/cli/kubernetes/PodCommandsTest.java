package dev.grapevine.cli.kubernetes;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.node.TestMembers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the process of a peer's container, and the chart's test against it. */
@Tag("system")
@Tag("full")
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems lack the address 127.0.0.2")
class PodCommandsTest {
    private final HttpClient http = HttpClient.newHttpClient();
    private final String address;
    private final String operations;

    PodCommandsTest() throws IOException {
        address = TestMembers.freeAddress();
        operations = TestMembers.freeAddress();
    }

    private int probe(String route) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + operations + route))
                .build();
        return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private CommandRun check(Path ca, String service) {
        return CommandRun.of("kubernetes", "check", "--tls-ca=" + ca, service, address);
    }

    private Process run(Path peer, Path maintenance) throws IOException {
        Files.writeString(peer.resolve("core.yaml"), """
            peer:
              address: %1$s
              listenAddress: %1$s
              localMspId: Org1MSP
              mspConfigPath: msp
              fileSystemPath: data
              tls:
                enabled: true
                clientAuthRequired: true
                cert: {file: tls/server.crt}
                key: {file: tls/server.key}
                rootcert: {file: tls/ca.crt}
                clientRootCAs: {files: [tls/ca.crt]}
              gossip: {bootstrap: %1$s}
              chaincodeListenAddress: %3$s
            operations: {listenAddress: %2$s}
            """.formatted(address, operations, TestMembers.freeAddress()));
        return ChildJvm.of(Grapevine.class)
                .logging()
                .builder("kubernetes", "run", "--config=" + peer, "--maintenance-file=" + maintenance)
                .redirectErrorStream(true)
                .redirectOutput(peer.resolve("log").toFile())
                .start();
    }

    @Test
    void thePeerRunsOnlyOutsideItsMaintenance(@TempDir Path directory) throws Exception {
        NetworkDescription network = NetworkDescription.local(directory, 1, 1);
        network.generate();
        Path peer = network.peer(1, 0).directory();
        Path ca = network.peer(1, 0).tlsCa();
        Path maintenance = Files.createFile(directory.resolve("maintenance"));
        Process container = run(peer, maintenance);
        try {
            eventually(() -> assertThat(peer.resolve("log")).content().contains("In maintenance"));
            assertThat(probe("/livez")).isEqualTo(200);
            assertThat(probe("/readyz")).isEqualTo(503);
            assertThat(peer.resolve("data")).doesNotExist();
            assertThat(check(ca, address).exitCode()).isOne();

            Files.delete(maintenance);
            assertThat(container.waitFor()).isZero();
            container = run(peer, maintenance);
            eventually(() -> assertThat(peer.resolve("log")).content().contains("Started peer"));
            eventually(() -> assertThat(probe("/readyz")).isEqualTo(200));
            assertThat(check(ca, address))
                    .extracting(CommandRun::exitCode, CommandRun::err)
                    .containsExactly(0, "");
            assertThat(check(network.orderer().tlsCa(), address).exitCode()).isOne();
            assertThat(check(ca, address.replace("127.0.0.1", "127.0.0.2")).err())
                    .contains(address + " fails: its certificate is valid for");

            Files.createFile(maintenance);
            assertThat(container.waitFor()).isZero();
        } finally {
            container.destroyForcibly().waitFor();
        }
    }
}
