package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The development orderer in this process, serving the chains of a benchmark over TLS. */
public final class RunningOrderer implements AutoCloseable {
    private static final int WARM_UP_BLOCKS = 500;

    private final ValidChains chains;
    private final NodeResources resources = NodeResources.create();
    private final OrdererServer server;

    /** Serves the blocks in {@code folder}, with the keys and at the address of {@code chains}. */
    public RunningOrderer(ValidChains chains, Path folder) throws IOException {
        this(chains, chains.endpoint(), folder);
    }

    /** Listens at another address than the one that the peers dial. */
    public RunningOrderer(ValidChains chains, Endpoint listen, Path folder) throws IOException {
        this.chains = chains;
        try {
            server = OrdererServer.start(chains.network().orderer(), folder, listen, List.of(), List.of(), resources);
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    /**
     * Serves the first blocks of a chain once, to this process. The ordering node shares the processors with the peer that is measured, and
     * would otherwise compile its code during the peer's first seconds.
     *
     * @return the number of transactions in the last block
     */
    public int warmUp(ChannelId channel) {
        try (Connection connection = chains.connectToOrderer("Admin")) {
            BlockClient client = BlockClient.ofOrderer(connection);
            for (long number = 0; number < Math.min(height(channel), WARM_UP_BLOCKS); number++) {
                client.block(channel.name(), number);
            }
            return client.newest(channel.name()).getData().getDataCount();
        }
    }

    public long height(ChannelId channel) {
        return server.orderer().height(channel).orElseThrow();
    }

    @Override
    public void close() {
        try (resources) {
            server.close();
        }
    }
}
