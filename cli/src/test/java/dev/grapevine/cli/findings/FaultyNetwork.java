package dev.grapevine.cli.findings;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.node.server.Ports;
import dev.grapevine.orderer.OrdererServer;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.standalone.StandalonePeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/** An orderer and a watched peer of Org1 in this process, with routes that can fail. Other peers are started on demand. */
final class FaultyNetwork implements AutoCloseable {
    static final ChannelId CHANNEL = new ChannelId("lab");

    private final int ordererPort = Ports.free();
    private final int neighbourPort = Ports.free();
    final int operationsPort = Ports.free();
    final Endpoint address = new Endpoint("127.0.0.1", Ports.free());
    final Route toOrderer = new Route(ordererPort);
    final Route toSecondOrderer = new Route(ordererPort);
    final Route toNeighbour = new Route(neighbourPort);
    final Route fromNeighbour = new Route(address.port());
    final Path directory;
    final NetworkDescription files;
    final OrganisationMaterial org1;
    final ChannelProfile profile;

    private final NodeResources resources = NodeResources.create(1, 2);
    private final Block genesis;
    private final List<GossipPeer> others = new ArrayList<>();
    private ChannelConfig config;
    private OrdererServer orderer;
    private StandalonePeer watched;

    FaultyNetwork(Path directory) throws IOException {
        this.directory = directory;
        files = NetworkDescription.local(directory, 2, 2)
                .withOrderers(new Endpoint("127.0.0.1", ordererPort))
                .withAnchorPeers(1, fromNeighbour.endpoint());
        org1 = OrganisationMaterial.generate(
                files.organisation(1).spec(), Validity.startingNow(Instant.now()), new Random(1));
        org1.writeTo(directory);
        for (Organisation other : List.of(files.ordering(), files.organisation(2))) {
            other.generateInto(other.directory());
        }
        profile = files.profile(CHANNEL).withBatch(new BatchLimits(1, 1 << 20, 1 << 20, Duration.ofSeconds(1)));
        genesis = GenesisBlock.of(profile);
        config = read(genesis);
        startOrderer();
        start(true);
        peer().join(genesis).join().value();
    }

    private static ChannelConfig read(Block block) {
        return ChannelConfig.ofBlock(block, SignatureProvider.fastest()).value();
    }

    Path coreYaml() {
        return directory.resolve("core.yaml");
    }

    private PeerSpec spec(MemberFiles member, Endpoint endpoint) {
        return PeerSpec.of(member, endpoint, directory.resolve(member.name()))
                .with(
                        "peer.gossip.bootstrap",
                        member.mspId().equals(org1.customaryMspId()) ? address.toString() : endpoint.toString())
                .with("peer.gossip.reconnectInterval", "2s")
                .with("peer.shutdown.delay", "0s");
    }

    void start(boolean leads) throws IOException {
        start(leads, address);
    }

    void start(boolean leads, Endpoint bootstrap) throws IOException {
        start(leads, bootstrap, fromNeighbour.endpoint().toString());
    }

    void start(boolean leads, Endpoint bootstrap, String external) throws IOException {
        Map<String, String> detour = Map.of(
                "from",
                "127.0.0.1:" + ordererPort,
                "to",
                toOrderer.endpoint().toString(),
                "caCertsFile",
                files.orderer().tlsCa().toString());
        spec(files.peer(1, 0), address)
                .with("peer.gossip.orgLeader", leads)
                .with("peer.gossip.bootstrap", bootstrap.toString())
                .with("peer.gossip.externalEndpoint", external)
                .with("peer.tls.clientAuthRequired", true)
                .with("peer.deliveryclient.addressOverrides", List.of(detour))
                .with("operations.listenAddress", "127.0.0.1:" + operationsPort)
                .with("metrics.provider", "prometheus")
                .writeCoreYaml(directory);
        StandalonePeer.Host host = new StandalonePeer.Host(
                "test", LogSpec.UNMANAGED, (method, body) -> Reply.json(404, "{}"), identities -> {});
        watched = new StandalonePeer(
                assertDoesNotThrow(() -> CoreYaml.read(coreYaml(), Map.of())),
                resources,
                new PrometheusMeters(),
                host,
                StandalonePeer.Probes.GRAPEVINE);
        watched.start();
    }

    void stop() {
        watched.close();
    }

    void restart() throws IOException {
        stop();
        start(true);
    }

    void renew() {
        watched.renew();
    }

    GossipPeer peer() {
        return (GossipPeer) assertThat(watched).extracting("peer").actual();
    }

    void makeNeighbourAnAnchor() throws IOException {
        configure(files.withAnchorPeers(2, toNeighbour.endpoint())
                .profile(CHANNEL)
                .withBatch(profile.batch()));
    }

    /** Gives the orderer a second address, which peers take for another orderer. */
    void addSecondOrderer() throws IOException {
        configure(files.withOrderers(files.ordering().endpoint(), toSecondOrderer.endpoint())
                .profile(CHANNEL)
                .withBatch(profile.batch()));
    }

    /** Replaces the wall clock of the watched peer's event loop. No option does that, and faketime would affect the whole process. */
    void shiftClock(Duration offset) throws ReflectiveOperationException {
        Field clock = EventLoop.class.getDeclaredField("clock");
        clock.setAccessible(true);
        clock.set(assertThat(peer()).extracting("runtime.loop").actual(), Clock.offset(Clock.systemUTC(), offset));
    }

    /** Starts the peer of Org2. */
    GossipPeer startNeighbour() {
        return startOther(spec(files.peer(2, 0), new Endpoint("127.0.0.1", neighbourPort))
                .with("peer.gossip.externalEndpoint", toNeighbour.endpoint().toString()));
    }

    /** Starts a second static leader of Org1, at a new address each time. */
    GossipPeer startSibling() throws IOException {
        return startSibling(true);
    }

    GossipPeer startSibling(boolean extensions) throws IOException {
        return startOther(spec(files.peer(1, 1), new Endpoint("127.0.0.1", Ports.free()))
                .with("peer.gossip.extensions", extensions));
    }

    private GossipPeer startOther(PeerSpec spec) {
        GossipPeer other = GossipPeer.create(spec.options(), resources, Meters.NONE);
        others.add(other);
        other.start().join();
        if (other.channels().isEmpty()) {
            other.join(genesis).join().value();
        }
        return other;
    }

    void awaitOtherPeer() {
        eventually(
                Duration.ofMinutes(1),
                () -> assertThat(peer().peers(CHANNEL).join()).isNotEmpty());
    }

    /** Has a block ordered, and waits until the watched peer has committed it. */
    void awaitBlock() {
        long height = orderedHeight();
        order(1);
        eventually(
                Duration.ofMinutes(2),
                () -> assertThat(peer().ledger(CHANNEL).height()).isGreaterThan(height));
    }

    void startOrderer() throws IOException {
        orderer = OrdererServer.start(
                files.orderer(),
                directory.resolve("orderer"),
                files.ordering().endpoint(),
                List.of(),
                List.of(genesis),
                resources);
    }

    void stopOrderer() {
        orderer.close();
    }

    /** Has so many incompressible blocks ordered. */
    void order(int blocks) {
        SigningIdentity user = files.user(1, "Admin").identity();
        Random random = new Random(orderedHeight());
        for (int block = 0; block < blocks; block++) {
            byte[] content = new byte[16_000];
            random.nextBytes(content);
            submit(SignedEnvelope.of(CHANNEL, HeaderType.ENDORSER_TRANSACTION, ByteString.copyFrom(content), user));
        }
    }

    long orderedHeight() {
        return orderer.orderer().height(CHANNEL).orElseThrow();
    }

    void configure(ChannelProfile wanted) {
        Envelope update = ConfigChange.between(
                        config, read(GenesisBlock.of(wanted)).message().getChannelGroup())
                .signedBy(List.of(
                        files.user(1, "Admin").identity(),
                        files.user(2, "Admin").identity(),
                        files.ordering().user("Admin").identity()));
        submit(update);
        config = config.next(config.propose(update).value()).value();
    }

    void configureOrg1(UnaryOperator<FabricMSPConfig.Builder> change) {
        ChannelProfile.Organisation before = profile.application().get(0);
        ChannelProfile.Organisation after = new ChannelProfile.Organisation(
                before.name(), change.apply(before.msp().toBuilder()).build(), before.anchorPeers(), List.of());
        configure(ChannelProfile.of(
                        CHANNEL, List.of(after, profile.application().get(1)), profile.orderers(), Instant.now())
                .withBatch(profile.batch()));
    }

    private void submit(Envelope envelope) {
        BroadcastResponse response = orderer.orderer().submit(envelope).join();
        assertThat(response.getStatus()).as(response.getInfo()).isEqualTo(Status.SUCCESS);
    }

    CommandRun channelInfo(String user) {
        return CommandRun.of(
                "channel",
                "info",
                "--channel=lab",
                "--peer=" + address,
                "--msp-id=Org1MSP",
                "--identity=" + files.user(1, user).directory());
    }

    @Override
    public void close() throws IOException {
        try (resources;
                toOrderer;
                toSecondOrderer;
                toNeighbour;
                fromNeighbour) {
            stop();
            others.forEach(GossipPeer::close);
            stopOrderer();
        }
    }
}
