package dev.grapevine.laboratory.bench.rig;

import com.google.common.net.InetAddresses;
import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A network namespace for each peer, joined by veth pairs to a bridge in the driver's namespace, as a container engine does it. The namespaces
 * last until the driver exits.
 */
public final class Namespaces {
    /** This range is reserved for benchmarks (RFC 2544). */
    private static final String SUBNET = "198.18.0.";

    static final int BRIDGE_HOST = 254;
    /** The address of the driver, and of the orderer if there is only one site. */
    public static final String HUB = SUBNET + BRIDGE_HOST;

    static final List<String> IP = List.of("ip", "-batch", "-");

    /** Each of these processes keeps one namespace alive while its peer is down. It exits when the driver's end of its pipe closes. */
    private final List<Process> holders = new ArrayList<>();

    /** The peers that are not on the first bridge. */
    private final Map<Integer, String> bridges = new HashMap<>();

    private final int peers;

    public Namespaces(int peers) throws IOException {
        this.peers = peers;
        if (Files.readAllLines(Path.of("/proc/net/route")).size() > 1) {
            throw new CommandFailure("the driver's network namespace is in use, so no links are added to it");
        }
        Linux.run(IP, "link add name hub type bridge\n" + configuration("hub", BRIDGE_HOST));
        for (int peer = 0; peer < peers; peer++) {
            holders.add(hold());
            Linux.run(IP, """
                link add name veth%1$d type veth peer name eth0 netns %2$d
                link set dev veth%1$d master hub up
                """.formatted(peer, holders.get(peer).pid()));
            Linux.run(inside(peer, IP), configuration("eth0", peer + 1));
        }
    }

    private static Process hold() throws IOException {
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
        if (holder.getInputStream().read() < 0) {
            throw new CommandFailure("cannot create a network namespace: unshare has exited");
        }
        return holder;
    }

    /**
     * Neighbours are permanent for two reasons. Learned entries of all namespaces count against one limit of the host, and a failed ARP request
     * would tell a peer that an address has vanished.
     */
    private String neighbours(String device, int host) {
        return IntStream.concat(IntStream.rangeClosed(1, peers), IntStream.of(BRIDGE_HOST))
                .filter(other -> other != host)
                .mapToObj(other -> "neighbour replace %s%d lladdr %s dev %s nud permanent\n"
                        .formatted(SUBNET, other, mac(other), device))
                .collect(Collectors.joining());
    }

    private String configuration(String device, int host) {
        return """
            link set dev lo up
            link set dev %1$s address %2$s up
            address add %3$s%4$d/24 dev %1$s
            """.formatted(device, mac(host), SUBNET, host) + neighbours(device, host);
    }

    static String mac(int host) {
        return "02:00:00:00:00:%02x".formatted(host);
    }

    /** Returns the place in one of the namespaces for an organisation's peer. */
    public Place place(int peer, int organisation, int number) {
        return new Place(organisation, number, address(peer + 1), 7051, 7052, 9443, inside(peer, List.of()));
    }

    /** Returns a command that runs in a peer's namespace. */
    public List<String> inside(int peer, List<String> command) {
        return Linux.prefixed(
                List.of("nsenter", "--net=/proc/" + holders.get(peer).pid() + "/ns/net"), command);
    }

    /** Gives the driver's namespace a further address, and returns it. */
    public InetAddress addHubAddress(int host) {
        Linux.run(IP, "address add " + SUBNET + host + "/24 dev hub\n");
        return address(host);
    }

    /** Returns the address in the bridge's subnet that ends with a number. */
    public static InetAddress address(int host) {
        return InetAddresses.forString(SUBNET + host);
    }

    /** Replaces a peer's address. Packets to the old address are then dropped without an answer. */
    public void move(int peer, int host) {
        Linux.run(
                inside(peer, IP),
                "address flush dev eth0\naddress add " + SUBNET + host + "/24 dev eth0\n"
                        + neighbours("eth0", peer + 1));
    }

    /** Returns the interface of the driver's namespace through which all packets to a peer pass. */
    public String linkTo(int peer) {
        return "veth" + peer;
    }

    /** Takes a peer off the bridge, so that packets to its address are dropped without an answer. */
    public void disconnect(int peer) {
        Linux.run(IP, "link set dev veth" + peer + " nomaster\n");
    }

    public void reconnect(int peer) {
        Linux.run(IP, "link set dev veth" + peer + " master " + bridges.getOrDefault(peer, "hub") + "\n");
    }

    /** Moves a peer to another bridge, through which the driver then reaches it. */
    void attach(int peer, String bridge) {
        bridges.put(peer, bridge);
        reconnect(peer);
        Linux.run(IP, """
            route add %1$s%2$d/32 dev %3$s src %4$s
            neighbour replace %1$s%2$d lladdr %5$s dev %3$s nud permanent
            """.formatted(SUBNET, peer + 1, bridge, HUB, mac(peer + 1)));
    }

    /** Returns the bytes that the orderer, the driver and the peers have sent to all peers so far, with their packet headers. */
    public long bytesSentToPeers() {
        return holders.stream()
                .mapToLong(holder -> Linux.receivedBytes(holder.toHandle(), "eth0"))
                .sum();
    }
}
