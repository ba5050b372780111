package dev.grapevine.interop.distance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.Command;
import dev.grapevine.laboratory.bench.rig.Line;
import dev.grapevine.laboratory.bench.rig.LongLine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Routes every connection to some ports of the loopback interface over a {@link LongLine}, for as long as the network namespace exists. */
final class FarPorts {
    /** Packets to a port enter the line at its near end, and replies at its far end. Both come out in the same namespace. */
    private static final String LINE = """
        for end in 0 1; do
          ip link set dev line$end address 02:00:00:00:00:0$end up
          ip neighbour replace 127.0.0.1 lladdr 02:00:00:00:00:0$((1 - end)) dev line$end nud permanent
          echo 1 | tee /proc/sys/net/ipv4/conf/line$end/route_localnet /proc/sys/net/ipv4/conf/line$end/accept_local
          echo 0 | tee /proc/sys/net/ipv4/conf/line$end/rp_filter /proc/sys/net/ipv4/conf/all/rp_filter
          ip route add default dev line$end src 127.0.0.1 table 1$end
        done
        ip rule add pref 100 table local
        ip rule delete pref 0
        for port in "$@"; do
          ip rule add pref 1 iif lo ipproto tcp dport $port table 10
          ip rule add pref 1 iif lo ipproto tcp sport $port table 11
        done
        """;

    private FarPorts() {}

    /** Whether this process has a network namespace that nothing else uses. */
    static boolean isPossible() throws IOException {
        Path routes = Path.of("/proc/net/route");
        return Files.exists(routes) && Files.readAllLines(routes).size() <= 1;
    }

    /** Moves the servers at these addresses away from all their clients, and checks that on the first one. */
    static void move(Path directory, Line line, List<String> addresses) throws IOException {
        List<String> ports = addresses.stream()
                .map(address -> address.replaceFirst(".*:", ""))
                .toList();
        LongLine cable = new LongLine(line);
        String script = ports.stream().collect(Collectors.joining(" ", "set -- ", "\n")) + LINE;
        Command.succeed(directory, Map.of(), List.of("sh", "-ec", script));

        long start = System.nanoTime();
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(ports.get(0))).close();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(line.roundTrip());
        assertThat(cable.bytesBack()).isPositive();
    }
}
