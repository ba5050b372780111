package dev.grapevine.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.node.Await;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.orderer.etcdraft.ConfigMetadata;
import org.hyperledger.fabric.protos.orderer.etcdraft.Consenter;

/** Each method brings one fault about, and returns its repair. */
record Faults(FaultyNetwork network) {
    private static final List<String> HOSTS = List.of("localhost", "127.0.0.1");

    private static Validity endingInDays(int days) {
        Instant now = Instant.now();
        return new Validity(now.minus(Duration.ofDays(365)), now.plus(Duration.ofDays(days)));
    }

    private static CertificateAuthority otherCa(int days) {
        return CertificateAuthority.root(
                "other", "other-ca", SubjectTemplate.defaults(), endingInDays(days), new Random(2));
    }

    private static AutoCloseable inOrder(AutoCloseable... steps) {
        return () -> {
            for (AutoCloseable step : steps) {
                step.close();
            }
        };
    }

    private static AutoCloseable fail(Route route, Route.State state) {
        route.become(state);
        return () -> route.become(Route.State.OPEN);
    }

    private static AutoCloseable replace(Path file, ByteString content) throws IOException {
        byte[] before = Files.readAllBytes(file);
        Files.write(file, content.toByteArray());
        return () -> Files.write(file, before);
    }

    private static AutoCloseable append(Path file, ByteString content) throws IOException {
        return replace(file, ByteString.copyFrom(Files.readAllBytes(file)).concat(content));
    }

    private static AutoCloseable reissue(MemberFiles member, CertificateAuthority ca, int days, List<String> hosts)
            throws IOException {
        IssuedCertificate issued = ca.withValidity(endingInDays(days)).issueTls(member.name(), hosts);
        String side = Files.exists(member.tls().resolve("client.crt")) ? "client" : "server";
        return inOrder(
                replace(member.tls().resolve(side + ".crt"), issued.pem()),
                replace(member.tls().resolve(side + ".key"), issued.keyPem()));
    }

    AutoCloseable ordererOutage() {
        network.stopOrderer();
        return network::startOrderer;
    }

    AutoCloseable silentOrderer() {
        return fail(network.toOrderer, Route.State.SILENT);
    }

    AutoCloseable leaderWithoutRoute() throws IOException {
        network.startSibling();
        network.awaitOtherPeer();
        return fail(network.toOrderer, Route.State.RESETTING);
    }

    AutoCloseable outageBehindPlainLeader() throws IOException {
        network.stop();
        network.start(false);
        network.startSibling(false);
        network.awaitOtherPeer();
        return ordererOutage();
    }

    /** The second address opens only after the peer has chosen the first one under the new configuration. */
    AutoCloseable lostOrderer() throws IOException {
        network.toSecondOrderer.become(Route.State.RESETTING);
        network.addSecondOrderer();
        network.awaitBlock();
        network.awaitBlock();
        AutoCloseable repair = silentOrderer();
        network.toSecondOrderer.become(Route.State.OPEN);
        return repair;
    }

    AutoCloseable deadConnections() {
        network.toOrderer.silenceConnections();
        return () -> {};
    }

    AutoCloseable packetLoss() {
        AutoCloseable repair = inOrder(partition(Route.State.LOSSY), fail(network.toOrderer, Route.State.LOSSY));
        network.order(20);
        return repair;
    }

    AutoCloseable proxyRestart() throws Exception {
        inOrder(partition(Route.State.RESETTING), fail(network.toOrderer, Route.State.RESETTING))
                .close();
        return () -> {};
    }

    /** The watched peer dials the first connection, so that the fault hits it. */
    AutoCloseable oneWayPartition() throws IOException {
        network.fromNeighbour.become(Route.State.RESETTING);
        network.startNeighbour();
        network.makeNeighbourAnAnchor();
        network.awaitOtherPeer();
        AutoCloseable repair = fail(network.toNeighbour, Route.State.SILENT);
        network.fromNeighbour.become(Route.State.OPEN);
        return repair;
    }

    AutoCloseable wrongClock() throws ReflectiveOperationException {
        network.startNeighbour();
        network.awaitOtherPeer();
        network.shiftClock(Duration.ofMinutes(10));
        return () -> network.shiftClock(Duration.ZERO);
    }

    AutoCloseable deadBootstrapPeer() throws IOException {
        network.stop();
        network.start(true, network.toNeighbour.endpoint());
        return network::restart;
    }

    AutoCloseable noLeader() throws IOException {
        network.stop();
        network.start(false);
        return network::restart;
    }

    AutoCloseable partition(Route.State state) {
        network.startNeighbour();
        network.awaitOtherPeer();
        return inOrder(fail(network.toNeighbour, state), fail(network.fromNeighbour, state));
    }

    /** The peer returns at another address. */
    AutoCloseable stoppedSibling() throws IOException {
        try (GossipPeer sibling = network.startSibling()) {
            network.awaitOtherPeer();
        }
        return network::startSibling;
    }

    AutoCloseable slowLink() throws IOException {
        network.stop();
        network.order(400);
        GossipPeer neighbour = network.startNeighbour();
        Await.until(
                "the neighbour has the blocks",
                () -> neighbour.ledger(FaultyNetwork.CHANNEL).height() > 400);
        AutoCloseable repair = inOrder(Stream.of(network.toOrderer, network.toNeighbour, network.fromNeighbour)
                .map(route -> fail(route, Route.State.SLOW))
                .toArray(AutoCloseable[]::new));
        network.start(true);
        return repair;
    }

    AutoCloseable hiddenAnchor(String host) throws IOException {
        network.configure(network.files
                .withAnchorPeers(1, new Endpoint(host, network.address.port()))
                .profile(FaultyNetwork.CHANNEL)
                .withBatch(network.profile.batch()));
        network.stop();
        network.start(true, network.address, "");
        return network::restart;
    }

    AutoCloseable deadAnchor() throws IOException {
        network.makeNeighbourAnAnchor();
        return network::startNeighbour;
    }

    AutoCloseable revocation() {
        ByteString list = Revocation.list(
                network.org1.authority(), List.of(network.org1.nodes().get(0).identity()));
        network.configureOrg1(msp -> msp.addRevocationList(list));
        network.order(1);
        return () -> network.configure(network.profile);
    }

    AutoCloseable expiredOrderer() throws IOException {
        network.stopOrderer();
        AutoCloseable files = reissue(
                network.files.orderer(),
                network.files.ordering().readAuthorities().tlsAuthority(),
                -1,
                HOSTS);
        network.startOrderer();
        return inOrder(network::stopOrderer, files, network::startOrderer);
    }

    AutoCloseable neighbourWithoutHostName() throws IOException {
        AutoCloseable files = reissue(
                network.files.peer(2, 0),
                network.files.organisation(2).readAuthorities().tlsAuthority(),
                365,
                List.of("elsewhere"));
        GossipPeer neighbour = network.startNeighbour();
        network.makeNeighbourAnAnchor();
        return inOrder(neighbour, files, network::startNeighbour);
    }

    AutoCloseable expiredClient() throws IOException {
        return inOrder(reissue(network.files.user(1, "User1"), network.org1.tlsAuthority(), -1, HOSTS), keepCalling());
    }

    AutoCloseable clientWithOtherCa() throws IOException {
        return inOrder(
                replace(
                        network.files.user(1, "User1").tlsCa(),
                        otherCa(365).own().pem()),
                keepCalling());
    }

    private AutoCloseable keepCalling() {
        ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
        Future<?> unused = client.scheduleWithFixedDelay(() -> network.channelInfo("User1"), 0, 2, TimeUnit.SECONDS);
        return () -> {
            client.shutdown();
            assertThat(client.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            assertThat(network.channelInfo("User1").exitCode()).isZero();
        };
    }

    AutoCloseable ownCertificate(int days) throws IOException {
        AutoCloseable files = reissue(network.files.peer(1, 0), network.org1.tlsAuthority(), days, HOSTS);
        network.restart();
        return inOrder(files, network::restart);
    }

    AutoCloseable ownRoot(int days) throws IOException {
        CertificateAuthority root = otherCa(days);
        MemberFiles own = network.files.peer(1, 0);
        AutoCloseable files = inOrder(
                reissue(own, root, 365, HOSTS),
                append(own.tlsCa(), root.own().pem()),
                append(network.files.user(1, "Admin").tlsCa(), root.own().pem()));
        network.restart();
        return inOrder(files, network::restart);
    }

    AutoCloseable renewalWithoutHostName() throws IOException {
        AutoCloseable files = reissue(network.files.peer(1, 0), network.org1.tlsAuthority(), 365, List.of("elsewhere"));
        network.renew();
        return inOrder(files, network::renew);
    }

    AutoCloseable channelCa(int days) {
        network.configureOrg1(msp -> msp.addTlsRootCerts(otherCa(days).own().pem()));
        return () -> network.configure(network.profile);
    }

    AutoCloseable consenter(int days) {
        Consenter.Builder consenter = Consenter.newBuilder()
                .setHost("orderer0")
                .setServerTlsCert(otherCa(days).issueTls("orderer0", HOSTS).pem());
        network.configure(network.profile.withConsensusMetadata(
                ConfigMetadata.newBuilder().addConsenters(consenter).build().toByteString()));
        return () -> network.configure(network.profile);
    }

    AutoCloseable hugeBlocks() {
        network.configure(network.profile.withBatch(new BatchLimits(1, 1 << 30, 1 << 20, Duration.ofSeconds(1))));
        return () -> network.configure(network.profile);
    }
}
