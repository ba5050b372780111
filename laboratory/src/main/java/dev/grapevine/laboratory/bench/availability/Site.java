package dev.grapevine.laboratory.bench.availability;

import com.google.common.net.InetAddresses;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Testbed;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The namespaces, host names, keys and genesis block that all modes share. Peers 0 and 1 belong to Org1, and peers 2 and 3 to Org2. */
final class Site implements AutoCloseable {
    static final int PEERS = 4;
    static final int PEER_PORT = 7051;
    /** One orderer serves all three orderer addresses, so no Raft election enters the figures. */
    static final Endpoint ORDERER_LISTENER = new Endpoint("0.0.0.0", 7050);

    // A peer's index is added to these numbers to give the last byte of an address.
    static final int FIRST_HOST = 1;
    static final int MOVED_HOST = 11;
    static final int PROXY_HOST = 101;

    private static final BatchLimits BATCH = new BatchLimits(10, 10 << 20, 2 << 20, Duration.ofMillis(500));
    private static final String WITH_RESOLVER = """
            for file in resolv.conf nsswitch.conf; do
              [ ! -e /etc/$file ] || mount --no-mtab --bind "$0/$file" /etc/$file || exit
            done
            exec "$@"
            """;

    private final Namespaces namespaces;
    private final ValidChains chain;
    private final List<String> orderers;
    private final NameServer names;

    Site(Path directory) throws IOException {
        namespaces = new Namespaces(PEERS);
        orderers = Stream.of(201, 202, 203)
                .map(namespaces::addHubAddress)
                .map(InetAddress::getHostAddress)
                .toList();
        chain = generate(directory);
        for (int peer = 0; peer < PEERS; peer++) {
            Testbed.certify(
                    chain.network().peer(organisation(peer), peer % 2),
                    host(peer),
                    Namespaces.address(FIRST_HOST + peer).getHostAddress(),
                    Namespaces.address(MOVED_HOST + peer).getHostAddress(),
                    namespaces.addHubAddress(PROXY_HOST + peer).getHostAddress());
        }
        Files.writeString(directory.resolve("resolv.conf"), "nameserver " + Namespaces.HUB + "\n");
        Files.writeString(directory.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files dns\n");
        names = new NameServer(new InetSocketAddress(InetAddresses.forString(Namespaces.HUB), 53));
    }

    /** Every peer is an anchor peer. */
    private ValidChains generate(Path directory) throws IOException {
        NetworkDescription network = NetworkDescription.local(directory, 2, 2)
                .withOrderers(orderers.stream()
                        .map(host -> new Endpoint(host, ORDERER_LISTENER.port()))
                        .toArray(Endpoint[]::new))
                .withAnchorPeers(1, endpoint(0), endpoint(1))
                .withAnchorPeers(2, endpoint(2), endpoint(3));
        return Testbed.generate(directory, network, List.of(), List.of(BATCH));
    }

    static int organisation(int peer) {
        return peer / 2 + 1;
    }

    /** Returns the other peer of the same organisation. */
    static int partner(int peer) {
        return peer ^ 1;
    }

    static String host(int peer) {
        return "peer" + peer % 2 + ".org" + organisation(peer) + ".test";
    }

    static Endpoint endpoint(int peer) {
        return new Endpoint(host(peer), PEER_PORT);
    }

    static int index(Peer peer) {
        return 2 * (peer.place().organisation() - 1) + peer.place().number();
    }

    /** Gives a peer's network namespace its first address. The place also has a mount namespace, in which the peer uses this site's name server. */
    Place settle(int peer) {
        namespaces.move(peer, FIRST_HOST + peer);
        return namespaces
                .place(peer, organisation(peer), peer % 2)
                .within(List.of(
                        "unshare",
                        "--mount",
                        "sh",
                        "-c",
                        WITH_RESOLVER,
                        chain.folder().toString()));
    }

    /** Runs a tool in a peer's network namespace, and returns its output. */
    String run(Peer peer, String... command) {
        return Linux.run(namespaces.inside(index(peer), List.of(command)), "");
    }

    Namespaces namespaces() {
        return namespaces;
    }

    ValidChains chain() {
        return chain;
    }

    /** Returns the IP addresses of the ordering service. */
    List<String> orderers() {
        return orderers;
    }

    NameServer names() {
        return names;
    }

    @Override
    public void close() {
        names.close();
    }
}
