package dev.grapevine.cli.warmup;

import com.google.common.io.Closer;
import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.Json;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.comm.grpc.wire.Buffers;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Block;

/**
 * A throw-away channel in this process. It has its own keys, threads, meters and signature caches. Its servers listen on the loopback interface,
 * and accept only TLS clients with a certificate of its own authority.
 */
final class ScratchNetwork {
    static final String HOST = "127.0.0.1";
    static final ChannelId CHANNEL = new ChannelId("warm-up");
    static final long PATIENCE_SECONDS = 30;
    private static final long LINGER_SECONDS = 5;

    private final Path directory;
    private final Closer closer;
    private final ScratchOrganisation own;
    private final IssuedCertificate tls;
    private final IssuedCertificate tlsAuthority;

    private final NodeResources resources;

    private final BlockFeed feed;
    private final String serverAddress;
    private final Block genesis;
    private final ByteString chaincodePackage;

    /** Starts the server that is both orderer and chaincode. The closer takes down everything that this network starts. */
    ScratchNetwork(Path directory, Closer closer, Exercise.Pace pace) throws IOException, InterruptedException {
        this.directory = directory;
        this.closer = closer;
        SignatureProvider provider = SignatureProvider.fastest().withOwnCaches();
        own = ScratchOrganisation.of(OrganisationSpec.peers("Own", "own.invalid", 0), provider);
        pace.awaitTurn();

        ScratchOrganisation ordering =
                ScratchOrganisation.of(OrganisationSpec.orderers("Ordering", "ordering.invalid", 0), provider);
        feed = new BlockFeed(new BlockSigner(ordering.identity(ordering.issue("orderer", NodeRole.ORDERER))));
        tls = own.issue("server", NodeRole.CLIENT).tls();
        tlsAuthority = own.material().tlsAuthority().own();
        pace.awaitTurn();
        resources = NodeResources.create(1, 2);
        // A peer cuts its chaincode off a second after it stops, and gRPC logs an error if the network's threads are
        // gone by then.
        closer.register(() -> CompletableFuture.delayedExecutor(LINGER_SECONDS, TimeUnit.SECONDS, resources.control())
                .execute(resources::close));
        serverAddress = HOST + ":" + startServer().getPort();
        chaincodePackage = ServicePackage.of(ScratchContract.NAME, chaincodeConnection());
        genesis = GenesisBlock.of(ChannelProfile.of(
                CHANNEL,
                List.of(ChannelProfile.Organisation.ofPeers("Own", own.config())),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Ordering",
                        ordering.config().toBuilder()
                                .addTlsRootCerts(tlsAuthority.pem())
                                .build(),
                        serverAddress)),
                Instant.now()));
    }

    private Server startServer() throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddresses.forString(HOST), 0))
                .withChildOption(ChannelOption.ALLOCATOR, Buffers.ALL)
                .bossEventLoopGroup(resources.netty().group())
                .workerEventLoopGroup(resources.netty().group())
                .channelType(resources.netty().server())
                .directExecutor()
                .sslContext(TlsProvider.configure(
                                SslContextBuilder.forServer(credentials(tls).keyManager()))
                        .trustManager(TlsTrust.manager(List.of(tlsAuthority.certificate())))
                        .clientAuth(ClientAuth.REQUIRE)
                        .build())
                .addService(feed)
                .addService(ScriptedShim.service(
                        peer -> new ScriptedShim(ScratchContract::transact).register(packageId(), peer)))
                .build();
        closer.register(server::shutdownNow);
        return server.start();
    }

    private static TlsCredentials credentials(IssuedCertificate certificate) {
        return TlsCredentials.ofPem(certificate.pem(), certificate.keyPem());
    }

    /** Starts a peer that leads, or that follows the given one. */
    GossipPeer startPeer(Optional<GossipPeer> leader)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        String name = leader.isEmpty() ? "leader" : "follower";
        MemberMaterial member = own.issue(name, NodeRole.PEER);
        TlsCredentials secured = credentials(member.tls());
        String address = freeAddress();
        NodeOptions node = new NodeOptions(
                own.msp(),
                own.identity(member),
                own.provider(),
                Optional.of(new NodeOptions.Tls(secured, secured, true, List.of(tlsAuthority.pem()), List.of(), false)),
                address,
                directory.resolve(name));
        PeerOptions options = PeerOptions.embedded(node)
                .with(Map.of(
                        LedgerKeys.FABRIC_RELEASE.name(), FabricRelease.NEWEST.toString(),
                        ElectionKeys.USE_LEADER_ELECTION.name(), false,
                        ElectionKeys.ORG_LEADER.name(), leader.isEmpty(),
                        MembershipKeys.BOOTSTRAP.name(),
                                leader.map(ScratchNetwork::address).orElse("")));
        GossipPeer peer = GossipPeer.create(options, resources, new PrometheusMeters());
        closer.register(peer::close);
        peer.start().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        return peer;
    }

    /** The port is an ephemeral one, so no server on this machine is configured to use it. */
    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddresses.forString(HOST))) {
            return HOST + ":" + socket.getLocalPort();
        }
    }

    private static String address(GossipPeer peer) {
        return HOST + ":" + peer.port();
    }

    /** Connects to a peer as its administrator. */
    Connection connect(GossipPeer peer) throws IOException {
        TlsFiles files = new TlsFiles(
                write("ca.crt", tlsAuthority.pem()), write("client.crt", tls.pem()), write("client.key", tls.keyPem()));
        Connection connection = Connection.openForManyCalls(
                address(peer), own.identity(own.material().admin()), files);
        closer.register(connection::close);
        return connection;
    }

    private Path write(String name, ByteString content) throws IOException {
        return Files.write(directory.resolve(name), content.toByteArray());
    }

    /** Returns the {@code connection.json} of the chaincode. */
    private String chaincodeConnection() {
        return Json.line(Json.object()
                .put("address", serverAddress)
                .put("dial_timeout", "10s")
                .put("tls_required", true)
                .put("client_auth_required", true)
                .put("root_cert", tlsAuthority.pem().toStringUtf8())
                .put("client_cert", tls.pem().toStringUtf8())
                .put("client_key", tls.keyPem().toStringUtf8()));
    }

    ByteString chaincodePackage() {
        return chaincodePackage;
    }

    String packageId() {
        return PackageId.of(ScratchContract.NAME, chaincodePackage).text();
    }

    ScratchOrganisation organisation() {
        return own;
    }

    BlockFeed feed() {
        return feed;
    }

    Block genesis() {
        return genesis;
    }
}
