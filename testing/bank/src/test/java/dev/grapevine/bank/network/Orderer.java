package dev.grapevine.bank.network;

import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.InProcessNetwork;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;

/** The development orderer, in the test's JVM, and the configuration of its channel. */
public final class Orderer implements AutoCloseable {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();
    private static final Duration BATCH_TIMEOUT = Duration.ofMillis(150);
    private static final int BATCH_SIZE = 10;

    private final NodeResources resources = NodeResources.create(1, 1);
    private final NetworkDescription network;
    private final Organisation first;
    private final Block genesis;
    private final InProcessNetwork nodes;
    private final Connection connection;

    /** @param anchors the anchor peer of each organisation of the channel, from the first organisation on */
    Orderer(NetworkDescription all, Path directory, List<Peer> anchors) throws IOException {
        Endpoint endpoint = new Endpoint("localhost", Ports.free());
        this.network = new NetworkDescription(
                all.ordering().withEndpoints(endpoint),
                IntStream.range(0, anchors.size())
                        .mapToObj(index -> all.organisation(index + 1)
                                .withEndpoints(anchors.get(index).endpoint()))
                        .toList());
        this.first = anchors.get(0).organisation();
        this.genesis = configuration(BATCH_SIZE);
        this.nodes = new InProcessNetwork(
                network,
                new Endpoint(PeerSpec.LOOPBACK, network.ordering().endpoint().port()),
                true,
                directory,
                List.of(genesis),
                resources);
        this.connection = Connection.open(
                endpoint.toString(),
                first.admin(),
                new TlsFiles(network.orderer().tlsCa(), null, null));
    }

    Block genesis() {
        return genesis;
    }

    /** No peer is higher than this. */
    public long height() {
        return nodes.orderer().height(Network.CHANNEL).orElseThrow();
    }

    /** Keeps the orderer from reading and writing its sockets while {@code meanwhile} runs. */
    public void frozen(Runnable meanwhile) {
        CompletableFuture<Boolean> thawed = new CompletableFuture<>();
        resources.netty().group().forEach(thread -> thread.execute(thawed::join));
        try {
            meanwhile.run();
        } finally {
            thawed.complete(true);
        }
    }

    /** Orders a configuration with another batch size, which revokes a client of the first organisation. Returns the number of its block. */
    public synchronized long reconfigure(int batchSize, IssuedCertificate revoked) {
        BlockClient blocks = BlockClient.ofOrderer(connection);
        ChannelConfig current = parse(blocks.configuration(Network.CHANNEL.name()));
        ChannelConfig wanted;
        try {
            first.revokeOnly(revoked);
            wanted = parse(configuration(batchSize));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<SigningIdentity> admins =
                List.of(first.admin(), network.ordering().user("Admin").identity());
        try (OrdererClient client = new OrdererClient(connection)) {
            client.submit(ConfigChange.between(current, wanted.message().getChannelGroup())
                    .signedBy(admins));
            client.finish();
        }
        return blocks.configuration(Network.CHANNEL.name()).getHeader().getNumber();
    }

    private static ChannelConfig parse(Block block) {
        return ChannelConfig.ofBlock(block, PROVIDER).value();
    }

    private Block configuration(int batchSize) throws IOException {
        return GenesisBlock.of(network.profile(Network.CHANNEL)
                .withBatch(new BatchLimits(batchSize, 10 << 20, 2 << 20, BATCH_TIMEOUT)));
    }

    @Override
    public void close() {
        connection.close();
        try (resources) {
            nodes.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
