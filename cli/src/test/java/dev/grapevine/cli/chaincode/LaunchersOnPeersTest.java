package dev.grapevine.cli.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.deploy.PackageFile;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.docker.DockerSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.server.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three peers on one host with the launchers of Fabric's sample file: a builder that does not exist, and an engine, which never responds. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class LaunchersOnPeersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path folder;

    @Test
    void servicesNeedNeitherTheEngineNorThePortAndAHangingEngineFailsOnlyItsInstallation() throws Exception {
        int chaincodePort = Ports.free();
        int servicePort = Ports.free();
        try (ServerSocket engine = new ServerSocket(0, 10, LOOPBACK);
                ChaincodeNetwork network =
                        new ChaincodeNetwork(folder, StateDatabase.LEVELDB, launchers(chaincodePort, engine));
                ScriptedChaincode service = new ScriptedChaincode(network.deploy("shop", servicePort), servicePort)) {
            commit(network);

            assertThat(network.org1.running.health().join()).isEmpty();
            new ServerSocket(chaincodePort, 1, LOOPBACK).close();
            engine.setSoTimeout(1);
            assertThatThrownBy(engine::accept).isInstanceOf(SocketTimeoutException.class);

            try (Connection admin = network.strict.connect()) {
                assertThatThrownBy(() -> new LifecycleClient(admin, "").install("sources", sources()))
                        .hasMessageContaining("has not finished within chaincode.installTimeout");
            }
            engine.setSoTimeout(0);
            try (Socket unanswered = engine.accept()) {
                long height = network.strict.height();
                commit(network);
                assertThat(network.strict.height()).isGreaterThan(height);
                assertThat(network.strict.running.health().join()).isEmpty();
            }
        }
    }

    private LaunchSettings launchers(int chaincodePort, ServerSocket engine) {
        return new LaunchSettings(
                Duration.ofSeconds(1),
                new ServerSettings("localhost", "127.0.0.1:" + chaincodePort, "", false),
                List.of(new ExternalBuilder("ccaas_builder", folder.resolve("absent"), List.of())),
                List.of(new DockerSettings(
                        "tcp://127.0.0.1:" + engine.getLocalPort(),
                        Optional.empty(),
                        "dev",
                        "peer",
                        DockerSettings.Images.defaults(),
                        Map.of(),
                        List.of(),
                        false)));
    }

    private static ByteString sources() {
        return PackageFile.pack(Map.of(
                "metadata.json", ByteString.copyFromUtf8("{\"type\": \"golang\", \"label\": \"sources\"}"),
                "code.tar.gz", PackageFile.pack(Map.of())));
    }

    private static void commit(ChaincodeNetwork network) {
        CommandRun run = network.org1.run("invoke", "-n", "shop", "put", "key", "value");
        assertThat(run.exitCode()).as(run.err()).isZero();
        network.settle();
    }
}
