package dev.grapevine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Hosts in network namespaces, which have no route to this machine's network. They end with this object or this JVM. */
final class HistoryHosts implements AutoCloseable {
    /** The first process holds the namespace with the bridges, and each further one that of a host. */
    private final List<Process> holders = new ArrayList<>();

    HistoryHosts(int count) throws IOException, InterruptedException {
        hold(List.of("unshare", "--user", "--map-root-user", "--net"));
        run(0, "for side in 0 1; do ip link add side$side up type bridge; done");
        for (int host = 1; host <= count; host++) {
            hold(Stream.concat(enter(0).stream(), Stream.of("unshare", "--net")).toList());
            run(
                    0,
                    "ip link add host" + host + " type veth peer name eth0 netns "
                            + holders.get(host).pid());
            run(host, "ip link set lo up; ip link set eth0 up; ip address add 10.0.0." + host + "/24 dev eth0");
            move(host, 0);
        }
    }

    static String address(int host) {
        return "10.0.0." + host + ":7946";
    }

    private void hold(List<String> wrapper) throws IOException {
        Process holder = shell(wrapper, "echo; exec cat");
        holders.add(holder);
        assertThat(holder.getInputStream().read())
                .as("this test needs user namespaces")
                .isEqualTo('\n');
    }

    /** Returns the command that runs its further arguments on a host. */
    List<String> enter(int host) {
        return List.of("nsenter", "--target=" + holders.get(host).pid(), "--user", "--net", "--preserve-credentials");
    }

    /** Connects a host to side 0 or 1 of a partition. */
    void move(int host, int side) throws IOException, InterruptedException {
        run(0, "ip link set host" + host + " master side" + side + " up");
    }

    void run(int host, String script) throws IOException, InterruptedException {
        Process process = shell(enter(host), script);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
    }

    private static Process shell(List<String> wrapper, String script) throws IOException {
        return new ProcessBuilder(Stream.concat(wrapper.stream(), Stream.of("sh", "-ec", script))
                        .toList())
                .redirectErrorStream(true)
                .start();
    }

    @Override
    public void close() {
        holders.forEach(Process::destroy);
    }
}
