package dev.grapevine.cli.bench;

import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The development orderer in this process, serving the chains of a benchmark over TLS. */
final class RunningOrderer implements AutoCloseable {
    private final NodeResources resources = NodeResources.create();
    private final DevelopmentOrderer orderer;
    private final OrdererServer server;

    /** @param folder has the blocks; {@code chains} has the keys and the address */
    RunningOrderer(ValidChains chains, Path folder) throws IOException {
        try {
            orderer = DevelopmentOrderer.open(folder, chains.orderer(), SignatureProvider.fastest());
            Path tls = chains.material().orderer().resolve("tls");
            OrdererServer.Tls credentials = new OrdererServer.Tls(
                    TlsCredentials.ofFiles(tls.resolve("server.crt"), tls.resolve("server.key")), List.of());
            server = OrdererServer.start(orderer, chains.endpoint().toListen(), Optional.of(credentials), resources);
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    long height(ChannelId channel) {
        return orderer.height(channel).orElseThrow();
    }

    @Override
    public void close() {
        try (resources) {
            server.close();
        }
    }
}
