package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Linux;
import dev.grapevine.laboratory.bench.processes.Namespaces;
import dev.grapevine.laboratory.bench.processes.Testbed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One peer across its restarts, upgrades and changes of address. */
final class Peer implements AutoCloseable {
    private final Site site;
    private final Programs programs;
    private final int index;
    private final Path directory;
    private MeasuredPeer.Place place;
    private NodeProcess process;
    private volatile Backend backend;

    Peer(Site site, Programs programs, int index, Path parent) throws IOException {
        this.site = site;
        this.programs = programs;
        this.index = index;
        this.directory = Files.createDirectories(parent.resolve(name()));
        this.place = settleAt(Site.FIRST_HOST);
        this.process = newProcess(false, Map.of());
        this.backend = publish(place.address());
    }

    int index() {
        return index;
    }

    String name() {
        return Site.host(index);
    }

    int organisation() {
        return Site.organisation(index);
    }

    String address() {
        return place.host();
    }

    Backend backend() {
        return backend;
    }

    /** Returns this peer if it is ready, and otherwise a ready peer of its organisation. */
    Optional<Peer> orSubstitute(List<Peer> peers) {
        return Stream.concat(Stream.of(this), peers.stream())
                .filter(other -> other.organisation() == organisation()
                        && other.backend().isReady())
                .findFirst();
    }

    /** Adds or deletes the routes that make all orderers unreachable from this peer. */
    void routeToOrderers(boolean reachable) {
        for (String orderer : site.orderers()) {
            Linux.run(
                    site.namespaces()
                            .inside(
                                    index,
                                    List.of("ip", "route", reachable ? "delete" : "add", "unreachable", orderer)),
                    "");
        }
    }

    NodeProcess process() {
        return process;
    }

    void start() {
        start(false, Map.of());
    }

    /** Starts the old or the measured release, with further variables. */
    void start(boolean old, Map<String, String> further) {
        process = newProcess(old, further);
        process.start();
    }

    private NodeProcess newProcess(boolean old, Map<String, String> further) {
        Map<String, String> variables =
                new HashMap<>(MeasuredPeer.variables(site.keys(index), place, directory.resolve("data")));
        variables.putAll(programs.mode().variables());
        Stream.of("CORE_PEER_ADDRESS", "CORE_PEER_GOSSIP_ENDPOINT", "CORE_PEER_GOSSIP_EXTERNALENDPOINT")
                .forEach(key -> variables.put(key, Site.endpoint(index).toString()));
        variables.put(
                "CORE_PEER_GOSSIP_BOOTSTRAP", Site.endpoint(Site.partner(index)).toString());
        variables.put("CORE_PEER_DISCOVERY_ENABLED", "true");
        variables.put("CORE_PEER_GATEWAY_ENABLED", "true");
        variables.put("FABRIC_CFG_PATH", directory.toString());
        variables.put("TMPDIR", directory.toString());
        variables.put("NO_PROXY", "*");
        variables.putAll(further);
        return new NodeProcess(
                name(), site.command(index, programs.command(old, directory)), variables, directory.resolve("log"));
    }

    /** Gives the stopped peer another IP address under its old name. */
    void move() {
        boolean hasMoved = place.address().equals(Namespaces.address(Site.MOVED_HOST + index));
        place = settleAt(hasMoved ? Site.FIRST_HOST : Site.MOVED_HOST);
        reachAt(place.address());
    }

    private MeasuredPeer.Place settleAt(int firstHost) {
        site.namespaces().move(index, firstHost + index);
        MeasuredPeer.Place usual = site.namespaces().place(index);
        return new MeasuredPeer.Place(
                index,
                Namespaces.address(firstHost + index),
                Site.PEER_PORT,
                usual.chaincodePort(),
                usual.operationsPort());
    }

    /** Directs the clients and the other peers to an address. */
    void reachAt(InetAddress front) {
        Backend former = backend;
        backend = publish(front);
        former.close();
    }

    private Backend publish(InetAddress front) {
        site.names().set(name(), front);
        return new Backend(
                connect(front, "User1"),
                URI.create("http://" + address() + ":" + place.operationsPort()
                        + programs.mode().readinessRoute()));
    }

    Connection connectAsAdmin() {
        return connect(place.address(), "Admin");
    }

    private Connection connect(InetAddress address, String user) {
        return Connection.open(
                address.getHostAddress() + ":" + place.port(),
                site.chain().network().user(organisation(), user).identity(),
                new TlsFiles(site.keys(index).tlsCa(), null, null));
    }

    /** Reads the peer's metrics, and fails if the peer has exited. */
    Optional<PeerStatus> status() {
        requireAlive();
        return PeerStatus.of(address(), place.operationsPort(), Testbed.CHANNEL);
    }

    void awaitReady() {
        Await.until(name() + " is not ready", () -> {
            requireAlive();
            return backend.isReady();
        });
    }

    private void requireAlive() {
        if (!process.isAlive()) {
            throw new CommandFailure(name() + " has exited; its log says:\n" + process.lastWords());
        }
    }

    @Override
    public void close() {
        backend.close();
        process.kill();
    }
}
