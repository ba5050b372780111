package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The four peers of one mode behind their load balancers, under host names that follow them to new addresses. */
final class Fleet implements AutoCloseable {
    private static final int VALUE_BYTES = 250;
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Site site;
    private final Network network;
    private final Programs programs;
    private final TcpProxy proxy = new TcpProxy();

    /** The Go peer of a mixed organisation, which has no route to the orderers. */
    private @Nullable Peer goFollower;

    /** Starts the orderer. */
    Fleet(Site site, Programs programs, Path directory) throws IOException {
        this.site = site;
        this.programs = programs;
        this.network = new Network(site.chain(), directory, programs.orderer(), Site.ORDERER_LISTENER);
    }

    /** Starts the peers with the old or the measured release, joins them to the channel and installs the chaincode. */
    void start(boolean old, boolean mixed) throws IOException {
        network.serve(new LoadChaincode.Writes(1, VALUE_BYTES, VALUE_BYTES), Namespaces.HUB);
        for (int index = 0; index < Site.PEERS; index++) {
            boolean isGoFollower = mixed && index == 1;
            Program program = isGoFollower
                    ? new Program(Mode.GO_GOSSIP, programs.goPeer())
                    : new Program(programs.mode(), programs.peer());
            Peer peer = network.addGateway(Site.host(index), site.settle(index), program, variables(index));
            if (isGoFollower) {
                routeToOrderers(peer, "add");
                goFollower = peer;
            }
            reachAt(peer, peer.place().address());
        }
        for (Peer peer : peers()) {
            if (old) {
                peer.start(new Program(programs.mode(), programs.oldPeer()).command(peer.directory()), Map.of());
            } else {
                peer.start();
            }
        }
        peers().forEach(Peer::awaitReady);
        gateways().forEach(network::enter);
        afterElection(network::enter);
        awaitSettled();
    }

    private Map<String, String> variables(int index) {
        Map<String, String> variables = new HashMap<>();
        Stream.of("CORE_PEER_ADDRESS", "CORE_PEER_GOSSIP_ENDPOINT", "CORE_PEER_GOSSIP_EXTERNALENDPOINT")
                .forEach(key -> variables.put(key, Site.endpoint(index).toString()));
        variables.put(
                "CORE_PEER_GOSSIP_BOOTSTRAP", Site.endpoint(Site.partner(index)).toString());
        variables.put("TMPDIR", network.directory(Site.host(index)).toString());
        return variables;
    }

    /** Adds or deletes the routes that make all orderers unreachable from a peer. */
    private void routeToOrderers(Peer peer, String change) {
        site.orderers().forEach(orderer -> site.run(peer, "ip", "route", change, "unreachable", orderer));
    }

    /** Directs the clients and the other peers to an address of a peer. */
    private void reachAt(Peer peer, InetAddress front) {
        site.names().set(peer.name(), front);
        peer.balance(
                peer.connect(front.getHostAddress(), "User1"),
                peer.equals(goFollower) ? Mode.GO_GOSSIP : programs.mode());
    }

    /** Gives a stopped peer another IP address under its old name. */
    void move(Peer peer) {
        int index = Site.index(peer);
        boolean hasMoved = peer.place().address().equals(Namespaces.address(Site.MOVED_HOST + index));
        int host = (hasMoved ? Site.FIRST_HOST : Site.MOVED_HOST) + index;
        site.namespaces().move(index, host);
        peer.moveTo(Namespaces.address(host));
        reachAt(peer, peer.place().address());
    }

    /** Commits the chaincode's definition, with a collection of the first organisation or of both. */
    void define(int collectionMembers) {
        network.define(collectionMembers, Site.PEERS - 1);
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
        peers().forEach(peer -> peer.process().kill());
        if (behindProxy) {
            proxy.stop();
            startProxy();
            peers().forEach(peer -> reachAt(peer, front(peer)));
        }
        gateways().forEach(Peer::start);
        afterElection(Peer::start);
        awaitSettled();
    }

    void restartOrderer() {
        try {
            network.orderer().restart();
        } catch (IOException e) {
            throw new CommandFailure("cannot restart the orderer", e);
        }
    }

    void startProxy() {
        for (Peer peer : peers()) {
            proxy.forward(
                    new InetSocketAddress(front(peer), Site.PEER_PORT),
                    peer.place().endpoint().toListen());
        }
    }

    private static InetAddress front(Peer peer) {
        return Namespaces.address(Site.PROXY_HOST + Site.index(peer));
    }

    private void awaitSettled() {
        Await.until("the peers have not found each other or agreed on leaders", INTERVAL, this::isSettled);
    }

    /** Says whether every peer is ready and knows all others and, with gossip, each organisation has exactly one leader. */
    boolean isSettled() {
        return network.leadersOnceAllHaveMet()
                .filter(leaders ->
                        peers().stream().allMatch(peer -> peer.backend().isReady()))
                .map(leaders -> leaders.stream()
                        .map(leader -> leader.place().organisation())
                        .toList())
                .filter(led -> !isGossip() || led.equals(List.of(1, 2)))
                .isPresent();
    }

    boolean isGossip() {
        return programs.mode().isGossip();
    }

    /** Returns the leader of Org1, or its first peer if every peer pulls from the orderer. */
    Peer leader() {
        return peers().stream()
                .filter(peer -> peer.place().organisation() == 1)
                .filter(peer ->
                        !isGossip() || peer.status().filter(PeerStatus::leader).isPresent())
                .findFirst()
                .orElseThrow(() -> new CommandFailure("Org1 has no leader"));
    }

    Peer partner(Peer peer) {
        return peers().get(Site.partner(Site.index(peer)));
    }

    List<Peer> peers() {
        return network.peers();
    }

    /** Returns the peers that clients call. A Go peer without a route could submit nothing. */
    List<Peer> gateways() {
        return peers().stream().filter(peer -> !peer.equals(goFollower)).toList();
    }

    /** Returns the greatest height of any peer. */
    long height() {
        return peers().stream()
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
        peers().forEach(peer -> peer.process().kill());
        network.close();
        proxy.stop();
        if (goFollower != null) {
            routeToOrderers(goFollower, "delete");
        }
    }
}
