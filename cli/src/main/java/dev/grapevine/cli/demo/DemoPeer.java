package dev.grapevine.cli.demo;

import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
        ignoreCoreVariables();
    }

    /** Writes its configuration. */
    void configure(MemberFiles member, String bootstrap) throws IOException {
        PeerSpec.of(member, endpoint(), folder.resolve("data"))
                .with("peer.id", name())
                .with("peer.networkId", "demo")
                .with("peer.tls.clientAuthRequired", true)
                .with("peer.tls.clientRootCAs.files", List.of(member.tlsCa().toString()))
                .with("peer.gossip.bootstrap", bootstrap)
                .with("peer.gossip.useLeaderElection", true)
                .with("peer.gossip.orgLeader", false)
                .with("peer.gossip.state.enabled", true)
                .with("peer.deliveryclient.reConnectBackoffThreshold", "5s")
                .with("operations.listenAddress", PeerSpec.LOOPBACK + ":" + operationsPort)
                .with("metrics.provider", "prometheus")
                .writeCoreYaml(folder);
    }

    Endpoint endpoint() {
        return new Endpoint("localhost", port);
    }

    String address() {
        return endpoint().toString();
    }

    Optional<PeerStatus> status() {
        return isAlive() ? PeerStatus.of(operationsPort, DemoNetwork.CHANNEL) : Optional.empty();
    }

    /** Where it shows the network to a browser. */
    String page() {
        return "http://127.0.0.1:" + operationsPort + "/";
    }
}
