package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.LoadChaincode;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Deployment;
import dev.grapevine.laboratory.bench.processes.Namespaces;
import dev.grapevine.laboratory.bench.processes.Orderers;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The running peers of one mode, with their chaincode. */
final class Network implements AutoCloseable {
    private static final int VALUE_BYTES = 250;
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Site site;
    private final Orderers.Running orderer;
    private final Programs programs;
    private final Path directory;
    private final LoadChaincode chaincode;
    private final TcpProxy proxy = new TcpProxy();
    private final List<Peer> peers = new ArrayList<>();

    /** The Go peer of a mixed organisation, which has no route to the orderers. */
    private @Nullable Peer goFollower;

    Network(Site site, Orderers.Running orderer, Programs programs, Path directory) throws IOException {
        this.site = site;
        this.orderer = orderer;
        this.programs = programs;
        this.directory = directory;
        this.chaincode = new LoadChaincode(
                new LoadChaincode.Writes(1, VALUE_BYTES, VALUE_BYTES), new Endpoint(Namespaces.HUB, Ports.free()));
    }

    /** Starts the peers with the old or the measured release, joins them to the channel and installs the chaincode. */
    void start(boolean old, boolean mixed) throws IOException {
        for (int index = 0; index < Site.PEERS; index++) {
            peers.add(new Peer(site, mixed && index == 1 ? programs.goFollower() : programs, index, directory));
        }
        peers.forEach(peer -> peer.start(old, Map.of()));
        if (mixed) {
            peers.get(1).routeToOrderers(false);
            goFollower = peers.get(1);
        }
        peers.forEach(Peer::awaitReady);
        Deployment deployment = new Deployment(site.chain(), chaincode);
        gateways().forEach(peer -> deployment.join(peer::connectAsAdmin));
        afterElection(peer -> deployment.join(peer::connectAsAdmin));
        awaitSettled();
    }

    /** Commits the chaincode's definition, with a collection of the first organisation or of both. */
    void define(int collectionMembers) {
        new Deployment(site.chain(), chaincode)
                .define(
                        List.of(peers.get(0)::connectAsAdmin, peers.get(2)::connectAsAdmin),
                        Site.PEERS - 1,
                        collectionMembers);
    }

    /** The Go peer of a mixed organisation enters the channel once its partner leads, so that it begins as a follower. */
    private void afterElection(Consumer<Peer> enter) {
        Peer follower = goFollower;
        if (follower != null) {
            Await.until(
                    "Org1 has no leader",
                    INTERVAL,
                    () -> partner(follower).status().filter(PeerStatus::leader).isPresent());
            enter.accept(follower);
        }
    }

    /** Restarts all peers at once, so that no connection and no cached address remains. */
    void restart(boolean behindProxy) {
        peers.forEach(peer -> peer.process().kill());
        if (behindProxy) {
            proxy.stop();
            startProxy();
            peers.forEach(peer -> peer.reachAt(front(peer)));
        }
        gateways().forEach(Peer::start);
        afterElection(Peer::start);
        awaitSettled();
    }

    void restartOrderer() {
        try {
            orderer.restart();
        } catch (IOException e) {
            throw new CommandFailure("cannot restart the orderer", e);
        }
    }

    void startProxy() {
        for (Peer peer : peers) {
            proxy.forward(
                    new InetSocketAddress(front(peer), Site.PEER_PORT),
                    new Endpoint(peer.address(), Site.PEER_PORT).toListen());
        }
    }

    private static InetAddress front(Peer peer) {
        return Namespaces.address(Site.PROXY_HOST + peer.index());
    }

    private void awaitSettled() {
        Await.until("the peers have not found each other or agreed on leaders", INTERVAL, this::isSettled);
    }

    /** Says whether every peer is ready and knows all others and, with gossip, each organisation has exactly one leader. */
    boolean isSettled() {
        List<Integer> led = new ArrayList<>();
        for (Peer peer : peers) {
            Optional<PeerStatus> status = peer.status().filter(each -> each.members() == Site.PEERS - 1);
            if (status.isEmpty() || !peer.backend().isReady()) {
                return false;
            }
            if (status.get().leader()) {
                led.add(peer.organisation());
            }
        }
        return !isGossip() || led.equals(List.of(1, 2));
    }

    boolean isGossip() {
        return programs.mode().isGossip();
    }

    /** Returns the leader of Org1, or its first peer if every peer pulls from the orderer. */
    Peer leader() {
        return peers.stream()
                .filter(peer -> peer.organisation() == 1)
                .filter(peer ->
                        !isGossip() || peer.status().filter(PeerStatus::leader).isPresent())
                .findFirst()
                .orElseThrow(() -> new CommandFailure("Org1 has no leader"));
    }

    Peer partner(Peer peer) {
        return peers.get(Site.partner(peer.index()));
    }

    List<Peer> peers() {
        return List.copyOf(peers);
    }

    /** Returns the peers that clients call. A Go peer without a route could submit nothing. */
    List<Peer> gateways() {
        return peers.stream().filter(peer -> !peer.equals(goFollower)).toList();
    }

    /** Returns the greatest height of any peer. */
    long height() {
        return peers.stream()
                .flatMap(peer -> peer.status().stream())
                .mapToLong(PeerStatus::height)
                .max()
                .orElseThrow(() -> new CommandFailure("no peer reports its height"));
    }

    Site site() {
        return site;
    }

    TcpProxy proxy() {
        return proxy;
    }

    @Override
    public void close() {
        peers.forEach(Peer::close);
        chaincode.close();
        proxy.stop();
        if (goFollower != null) {
            goFollower.routeToOrderers(true);
        }
    }
}
