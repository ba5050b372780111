package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.comm.grpc.TlsCredentials;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The development orderer in this process, serving the chains of a benchmark over TLS. */
public final class RunningOrderer implements AutoCloseable {
    private static final int WARM_UP_BLOCKS = 500;

    private final ValidChains chains;
    private final NodeResources resources = NodeResources.create();
    private final DevelopmentOrderer orderer;
    private final OrdererServer server;

    /** Serves the blocks in {@code folder}, with the keys and at the address of {@code chains}. */
    public RunningOrderer(ValidChains chains, Path folder) throws IOException {
        this(chains, chains.endpoint(), folder);
    }

    /** Listens at another address than the one that the peers dial. */
    public RunningOrderer(ValidChains chains, Endpoint listen, Path folder) throws IOException {
        this.chains = chains;
        try {
            orderer = DevelopmentOrderer.open(folder, chains.orderer(), SignatureProvider.fastest());
            Path tls = chains.material().orderer().resolve("tls");
            OrdererServer.Tls credentials = new OrdererServer.Tls(
                    TlsCredentials.ofFiles(tls.resolve("server.crt"), tls.resolve("server.key")), List.of());
            server = OrdererServer.start(orderer, listen.toListen(), Optional.of(credentials), resources);
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    /**
     * Serves the first blocks of a chain once, to this process. The ordering node shares the processors with the peer that is measured, and
     * would otherwise compile its code during the peer's first seconds.
     */
    void warmUp(ChannelId channel) {
        TlsFiles tls = new TlsFiles(chains.material().orderer().resolve("tls/ca.crt"), null, null);
        try (Connection connection = Connection.open(chains.endpoint().toString(), chains.user("Admin"), tls)) {
            BlockClient client = BlockClient.ofOrderer(connection);
            for (long number = 0; number < Math.min(height(channel), WARM_UP_BLOCKS); number++) {
                client.block(channel.name(), number);
            }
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
