package dev.grapevine.bank.network;

import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.orderer.OrdererServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;

/** The development orderer, in the test's JVM, and the configuration of its channel. No fault is injected here. */
public final class Orderer implements AutoCloseable {
    private static final SignatureProvider PROVIDER = SignatureProvider.fastest();
    private static final Duration BATCH_TIMEOUT = Duration.ofMillis(150);
    private static final int BATCH_SIZE = 10;

    private final NodeResources resources = NodeResources.create(1, 1);
    private final TestOrganisation organisation;
    private final List<Peer> anchors;
    private final String address;
    private final Block genesis;
    private final DevelopmentOrderer service;
    private final OrdererServer server;
    private final Connection connection;

    /** @param anchors the anchor peer of each organisation of the channel */
    Orderer(Path directory, List<Peer> anchors) throws IOException {
        int port = Ports.next();
        this.organisation = TestOrganisation.orderers(directory);
        this.anchors = anchors;
        this.address = "localhost:" + port;
        this.genesis = configuration(BATCH_SIZE, List.of());
        MemberMaterial node = organisation.material().nodes().get(0);
        this.service = DevelopmentOrderer.open(directory.resolve("chains"), organisation.identity(node), PROVIDER);
        service.join(genesis);
        this.server = OrdererServer.start(
                service,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Optional.of(new OrdererServer.Tls(TestOrganisation.tls(node), List.of())),
                resources);
        Path roots = organisation.folder().resolve("orderers/" + node.name() + "/tls/ca.crt");
        this.connection =
                Connection.open(address, anchors.get(0).organisation().admin(), new TlsFiles(roots, null, null));
    }

    Block genesis() {
        return genesis;
    }

    /** No peer is higher than this. */
    public long height() {
        return service.height(Network.CHANNEL).orElseThrow();
    }

    /** Orders a configuration with another batch size, which revokes a client of the first organisation. Returns the number of its block. */
    public synchronized long reconfigure(int batchSize, IssuedCertificate revoked) {
        BlockClient blocks = BlockClient.ofOrderer(connection);
        ChannelConfig current = parse(blocks.configuration(Network.CHANNEL.name()));
        ChannelConfig wanted = parse(configuration(batchSize, List.of(revoked)));
        List<SigningIdentity> admins = List.of(
                anchors.get(0).organisation().admin(),
                organisation.identity(organisation.material().admin()));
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

    private Block configuration(int batchSize, List<IssuedCertificate> revoked) {
        List<ChannelProfile.Organisation> members = new ArrayList<>();
        for (Peer anchor : anchors) {
            TestOrganisation member = anchor.organisation().generated();
            ChannelProfile.Organisation plain = member.asPeers(anchor.address());
            FabricMSPConfig.Builder msp = plain.msp().toBuilder();
            if (members.isEmpty() && !revoked.isEmpty()) {
                msp.addRevocationList(Revocation.list(member.material().authority(), revoked));
            }
            members.add(new ChannelProfile.Organisation(plain.name(), msp.build(), plain.anchorPeers(), List.of()));
        }
        return GenesisBlock.of(
                ChannelProfile.of(Network.CHANNEL, members, List.of(organisation.asOrderers(address)), Instant.now())
                        .withBatch(new BatchLimits(batchSize, 10 << 20, 2 << 20, BATCH_TIMEOUT)));
    }

    @Override
    public void close() {
        connection.close();
        server.close();
        resources.close();
    }
}
