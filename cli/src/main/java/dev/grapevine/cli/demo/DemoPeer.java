package dev.grapevine.cli.demo;

import dev.grapevine.crypto.generate.NetworkMaterial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** One peer of the demonstration. */
final class DemoPeer extends NodeProcess {
    private final Path folder;
    private final int port;
    private final int operationsPort;

    /** @param folder has its configuration and its ledger; the log is beside it */
    DemoPeer(Path folder, int port, int operationsPort, int heapMebibytes) {
        super(
                folder.getFileName().toString(),
                DemoNetwork.command(
                        heapMebibytes,
                        "node",
                        "start",
                        "--config",
                        folder.resolve("core.yaml").toString()),
                Map.of(),
                folder.resolveSibling(folder.getFileName() + ".log"));
        this.folder = folder;
        this.port = port;
        this.operationsPort = operationsPort;
    }

    /**
     * Writes its configuration.
     *
     * @param material the folder with its keys and certificates
     */
    void configure(Path material, String bootstrap) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve("core.yaml"), """
            peer:
              id: %1$s
              networkId: demo
              address: %2$s
              listenAddress: 127.0.0.1:%3$d
              localMspId: %4$s
              mspConfigPath: %5$s/msp
              fileSystemPath: %6$s/data
              tls:
                enabled: true
                clientAuthRequired: true
                cert: {file: %5$s/tls/server.crt}
                key: {file: %5$s/tls/server.key}
                rootcert: {file: %5$s/tls/ca.crt}
                clientRootCAs: {files: [%5$s/tls/ca.crt]}
              gossip:
                bootstrap: %7$s
                endpoint: %2$s
                externalEndpoint: %2$s
                useLeaderElection: true
                orgLeader: false
                state: {enabled: true}
              deliveryclient: {reConnectBackoffThreshold: 5s}
            operations: {listenAddress: 127.0.0.1:%8$d}
            metrics: {provider: prometheus}
            """.formatted(
                name(), address(), port, NetworkMaterial.mspId(1), material, folder, bootstrap, operationsPort));
    }

    String address() {
        return "localhost:" + port;
    }

    Optional<PeerStatus> status() {
        return isAlive() ? PeerStatus.of(operationsPort, DemoNetwork.CHANNEL) : Optional.empty();
    }

    /** Where it shows the network to a browser. */
    String page() {
        return "http://127.0.0.1:" + operationsPort + "/";
    }
}
