package dev.grapevine.devnet.runner;

import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.node.NodeResources;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Runs the orderer of a network and any of its peers in this process.
 *
 * <p>The tests of {@code peer-node} cannot depend on {@code dev/network}, so their {@code TestNetwork} shares only the description and the
 * orderer's start, {@code OrdererServer.start}. The warm-up, the simulator and the interop tests assemble their own networks.
 */
public final class InProcessNetwork implements Closeable {
    private final NodeResources resources;
    private final OrdererServer server;
    private final List<GossipPeer> peers = new CopyOnWriteArrayList<>();

    /**
     * Starts the orderer.
     *
     * @param state the directory in which the orderer gets a directory with its name
     * @param channels the genesis blocks
     * @param resources the threads of all nodes, which the caller closes after this network
     */
    public InProcessNetwork(
            NetworkDescription network,
            Endpoint listen,
            boolean tls,
            Path state,
            Collection<Block> channels,
            NodeResources resources)
            throws IOException {
        this.resources = resources;
        Path data = state.resolve(network.orderer().name());
        this.server = tls
                ? OrdererServer.start(network.orderer(), data, listen, List.of(), channels, resources)
                : OrdererServer.start(network.orderer(), data, listen, Optional.empty(), channels, resources);
    }

    public DevelopmentOrderer orderer() {
        return server.orderer();
    }

    /** Begins to start a peer. The peer stops with the network unless it has been stopped before. */
    public CompletableFuture<?> start(GossipPeer peer) {
        peers.add(peer);
        return peer.start();
    }

    /** Stops all peers at the same time, and then the orderer. */
    @Override
    public void close() throws IOException {
        try (server) {
            Outcomes.await(
                    CompletableFuture.allOf(peers.stream()
                            .map(peer -> CompletableFuture.runAsync(peer::close, resources.control()))
                            .toArray(CompletableFuture<?>[]::new)),
                    "the peers to stop");
        }
    }
}
