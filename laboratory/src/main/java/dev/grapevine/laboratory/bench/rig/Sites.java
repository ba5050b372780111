package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Peers at two sites, each with a bridge, and a {@link LongLine} between the bridges. The orderer is at the near site. The driver is at both, so
 * every peer has its clients and its chaincode nearby, and their bytes do not cross the line.
 */
public final class Sites {
    private static final int ORDERER_HOST = 253;
    private static final int FAR_BRIDGE_HOST = 252;

    /** The driver's namespace has this address too, but sends its packets only through the near bridge. */
    public static final String ORDERER = Namespaces.address(ORDERER_HOST).getHostAddress();

    private static final int PROBES = 4;
    private static final int CLOSED_PORT = 9;
    private static final int PROBE_TIMEOUT_MILLIS = 60_000;

    private final Line line;
    private final Namespaces namespaces;
    private final LongLine cable;
    private final Duration measuredRoundTrip;

    /** Creates the sites, and checks that the line delays packets. At least one peer must be far. */
    public Sites(Supervisor.Assignment assignment, Line line, int peers, IntPredicate isFar) throws IOException {
        if (!assignment.isolated()) {
            throw new CommandFailure("cannot create network namespaces. " + LineOptions.NEEDS);
        }
        this.line = line;
        namespaces = new Namespaces(peers);
        cable = new LongLine(line);
        String hubMac = Namespaces.mac(Namespaces.BRIDGE_HOST);
        String farMac = Namespaces.mac(FAR_BRIDGE_HOST);
        Linux.run(Namespaces.IP, """
            link add name far address %1$s up type bridge
            link set dev %2$s master hub up
            link set dev %3$s master far up
            address add %4$s/32 dev hub
            rule add from %4$s table 1
            route add default dev hub table 1
            """.formatted(farMac, LongLine.NEAR_END, LongLine.FAR_END, ORDERER));
        for (int peer = 0; peer < peers; peer++) {
            Linux.run(Namespaces.IP, "link set dev %s mtu %d\n".formatted(namespaces.linkTo(peer), line.mtu()));
            Linux.run(namespaces.inside(peer, Namespaces.IP), """
                link set dev eth0 mtu %d
                neighbour replace %s lladdr %s dev eth0 nud permanent
                neighbour replace %s lladdr %s dev eth0 nud permanent
                """.formatted(
                            line.mtu(), ORDERER, hubMac, Namespaces.HUB, isFar.test(peer) ? farMac : hubMac));
        }
        List<Integer> far = IntStream.range(0, peers).filter(isFar).boxed().toList();
        far.forEach(peer -> namespaces.attach(peer, "far"));
        measuredRoundTrip = probe(Namespaces.address(far.get(0) + 1));
        if (measuredRoundTrip.compareTo(line.roundTrip()) < 0 || cable.bytesBack() == 0) {
            throw new CommandFailure(
                    "the line has no effect: a round trip took " + measuredRoundTrip.toMillis() + " ms");
        }
    }

    /** Returns how many of some peers or organisations are at the near site if they are divided evenly. */
    public static int near(int all) {
        return (all + 1) / 2;
    }

    /** Returns the shortest time in which a far address refuses a connection from the orderer's address. */
    private static Duration probe(InetAddress far) throws IOException {
        long shortest = Long.MAX_VALUE;
        for (int probe = 0; probe < PROBES; probe++) {
            long start = System.nanoTime();
            try (Socket socket = new Socket()) {
                socket.bind(new InetSocketAddress(ORDERER, 0));
                socket.connect(new InetSocketAddress(far, CLOSED_PORT), PROBE_TIMEOUT_MILLIS);
            } catch (ConnectException refused) {
                shortest = Math.min(shortest, System.nanoTime() - start);
            }
        }
        return Duration.ofNanos(shortest);
    }

    public Namespaces namespaces() {
        return namespaces;
    }

    public LongLine cable() {
        return cable;
    }

    /** Returns the report's fields about the line. */
    public Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("round_trip_ms", line.roundTrip().toMillis());
        figures.put("measured_round_trip_ms", measuredRoundTrip.toMillis());
        figures.put("mbit_per_s", line.mbitPerSecond());
        figures.put("loss_percent", line.lossPercent());
        return figures;
    }
}
