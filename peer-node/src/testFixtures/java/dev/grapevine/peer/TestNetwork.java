package dev.grapevine.peer;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.gossipservice.GossipServiceBuilder;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** Organisations, an ordering service and peers, all in this JVM and connected by mutual TLS over the loopback interface. */
public final class TestNetwork implements AutoCloseable {
    public static final ChannelId CHANNEL = new ChannelId("mychannel");
    private static final BatchLimits ONE_EACH = new BatchLimits(1, 10 << 20, 2 << 20, Duration.ofSeconds(1));
    private static final int PEERS = 5;

    public final TestOrganisation org1;
    final TestOrganisation org2;
    public final Block genesis;
    private final Path folder;
    private final TestOrganisation ordering;
    private final NodeResources resources = NodeResources.create(2, 2);
    private final PrometheusMeters meters = new PrometheusMeters();
    private final NetworkDescription description;
    private final ChannelProfile profile;
    private final String ordererAddress;
    private final OrdererServer orderer;
    private final ManagedChannel toOrderer;
    private final List<GossipPeer> started = new ArrayList<>();

    /** Org1 is in the channel, Org2 is not. */
    public TestNetwork(Path folder) throws IOException {
        this(folder, List.of());
    }

    /** The channel has further organisations, which find each other through the anchor peers of Org1. */
    public TestNetwork(Path folder, List<TestOrganisation> others, String... anchors) throws IOException {
        this.folder = folder;
        org1 = TestOrganisation.peers("Org1", PEERS, folder);
        org2 = TestOrganisation.peers("Org2", 1, folder);
        ordering = TestOrganisation.orderers(folder);
        ordererAddress = freeAddress();
        description = new NetworkDescription(
                ordering.described(ordererAddress),
                Stream.concat(
                                Stream.of(org1.described(anchors)),
                                others.stream().map(TestOrganisation::described))
                        .toList());
        profile = description.profile(CHANNEL).withBatch(ONE_EACH);
        genesis = GenesisBlock.of(profile);
        orderer = startOrderer(others);
        toOrderer = NettyChannelBuilder.forTarget(ordererAddress)
                .sslContext(GrpcSslContexts.forClient()
                        .keyManager(TestOrganisation.tls(user()).keyManager())
                        .trustManager(ordering.tlsRoots())
                        .build())
                .build();
    }

    /** The genesis block of a channel. */
    Block genesis(ChannelId channel, List<ChannelProfile.Organisation> organisations) {
        return GenesisBlock.of(ChannelProfile.of(channel, organisations, profile.orderers(), Instant.now())
                .withBatch(ONE_EACH));
    }

    private OrdererServer startOrderer(List<TestOrganisation> others) throws IOException {
        List<X509Certificate> clientRoots = new ArrayList<>(org1.tlsRoots());
        clientRoots.addAll(org2.tlsRoots());
        others.forEach(other -> clientRoots.addAll(other.tlsRoots()));
        Endpoint listen =
                new Endpoint("127.0.0.1", description.ordering().endpoint().port());
        return OrdererServer.start(
                description.orderer(), folder.resolve("orderer"), listen, clientRoots, List.of(genesis), resources);
    }

    /** An address nobody listens on at the moment. */
    public static String freeAddress() throws IOException {
        return TestMembers.freeAddress();
    }

    static int portOf(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    MemberMaterial user() {
        return org1.material().users().get(0);
    }

    /** Options of an organisation's peer, to be found through the bootstrap peers. */
    public PeerOptions options(
            TestOrganisation organisation, MemberMaterial peer, String address, String... bootstrap) {
        Path files = organisation.folder(peer);
        PeerOptions options = PeerOptions.embedded(
                        files.resolve("msp"), organisation.mspId(), address, folder.resolve("storage-" + peer.name()))
                .withTls(files.resolve("tls"));
        return QuickSettings.of(options, bootstrap);
    }

    public PeerOptions options(int peer, String address, String... bootstrap) {
        return options(org1, org1.material().nodes().get(peer), address, bootstrap);
    }

    /** Returns the builder of a gossip service with the identity of a peer of Org1, and the timing of these peers. */
    public GossipServiceBuilder service(int peer, String address, String... bootstrap) {
        return QuickSettings.of(
                GossipService.of(org1.folder(org1.material().nodes().get(peer)), org1.mspId(), address)
                        .bootstrap(bootstrap)
                        .resources(resources));
    }

    /** A running peer; stopped with the network if it is not before. */
    public GossipPeer start(PeerOptions options) {
        return start(options, meters);
    }

    GossipPeer start(PeerOptions options, PrometheusMeters own) {
        GossipPeer peer = GossipPeer.create(options, resources, own);
        started.add(peer);
        peer.start().join();
        return peer;
    }

    /** A connection to a peer of Org1 as its user has it; the caller closes it. */
    public ManagedChannel connect(String address) throws IOException {
        return NettyChannelBuilder.forTarget(address)
                .sslContext(GrpcSslContexts.forClient()
                        .keyManager(TestOrganisation.tls(user()).keyManager())
                        .trustManager(org1.tlsRoots())
                        .build())
                .build();
    }

    /** So many running peers of Org1, joined to the channel. */
    public List<GossipPeer> startMembers(int count) throws IOException {
        String first = freeAddress();
        List<GossipPeer> peers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            GossipPeer peer = start(options(i, i == 0 ? first : freeAddress(), first));
            peer.join(genesis).join().value();
            peers.add(peer);
        }
        return peers;
    }

    /** Has a transaction ordered; it becomes a block of its own. */
    public void submit(String content) {
        submit(SignedEnvelope.of(
                CHANNEL, HeaderType.ENDORSER_TRANSACTION, ByteString.copyFromUtf8(content), org1.identity(user())));
    }

    /** Has a change of Org1's configuration ordered, signed by the administrators of all organisations. */
    void submit(ChannelConfig current, ChannelProfile.Organisation changed) {
        Block wanted = genesis(CHANNEL, List.of(changed));
        ChannelConfig next =
                ChannelConfig.ofBlock(wanted, SignatureProvider.fastest()).value();
        submit(current, next.message().getChannelGroup());
    }

    void submit(ChannelConfig current, ConfigGroup changed) {
        submit(ConfigChange.between(current, changed)
                .signedBy(List.of(
                        org1.identity(org1.material().admin()),
                        ordering.identity(ordering.material().admin()))));
    }

    void submit(Envelope envelope) {
        submit(toOrderer, envelope);
    }

    /** Has something ordered by whoever is at the other end. */
    static void submit(ManagedChannel orderer, Envelope envelope) {
        CompletableFuture<BroadcastResponse> answer = new CompletableFuture<>();
        StreamObserver<Envelope> stream = AtomicBroadcastGrpc.newStub(orderer).broadcast(new StreamObserver<>() {
            @Override
            public void onNext(BroadcastResponse response) {
                answer.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                answer.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                answer.completeExceptionally(new IllegalStateException("ended without an answer"));
            }
        });
        stream.onNext(envelope);
        BroadcastResponse response = answer.orTimeout(10, TimeUnit.SECONDS).join();
        if (response.getStatus() != Status.SUCCESS) {
            throw new AssertionError("refused: " + response);
        }
        stream.onCompleted();
    }

    /** How often peers have refused something for this reason, all together. */
    long refusals(String reason) {
        return meters.scrape()
                .lines()
                .filter(line -> line.startsWith("gossip_rejected{") && line.contains('"' + reason + '"'))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    /** Returns the metrics of all peers. */
    String scrape() {
        return meters.scrape();
    }

    String ordererAddress() {
        return ordererAddress;
    }

    /** Makes a peer dial another address in place of the orderer's. */
    public PeerOptions withOrdererAt(PeerOptions options, String address) {
        return options.with(
                "peer.deliveryclient.addressOverrides",
                List.of(Map.of(
                        "from",
                        ordererAddress,
                        "to",
                        address,
                        "caCertsFile",
                        ordering.node(0).tls().resolve("ca.crt").toString())));
    }

    /** Returns the connection of Org1's user to the orderer. */
    ManagedChannel toOrderer() {
        return toOrderer;
    }

    void stopOrderer() {
        orderer.close();
    }

    NodeResources resources() {
        return resources;
    }

    @Override
    public void close() throws InterruptedException {
        CompletableFuture.allOf(started.stream().map(GossipPeer::stop).toArray(CompletableFuture<?>[]::new))
                .join();
        toOrderer.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        orderer.close();
        resources.close();
    }
}
