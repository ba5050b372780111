package dev.grapevine.interop.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.NodeLog;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Runs the example sql-ledger as peer2.org1, with only its own class path. Its {@code localhost} is another loopback address, so all its
 * connections pass through {@link Wires}. The property {@code interop.example} names the directory in which Maven has packaged it.
 */
final class ReplicaProcess implements AutoCloseable {
    static final String ADDRESS = "localhost:17171";
    private static final String LAB_HOST = "127.0.0.1";
    private static final String OWN_HOST = "127.0.0.2";
    private static final String STORED = "stored block ";
    private static final String OPENED = "at height ";

    final NodeLog log;
    private final FabricNetwork network;
    private final Path logFile;
    private final List<Integer> ordererPorts;
    private final Wires wires = new Wires();
    private final Thread ending = new Thread(this::kill);
    private volatile Optional<Process> process = Optional.empty();

    ReplicaProcess(FabricNetwork network) throws IOException {
        this.network = network;
        this.logFile = network.folder().resolve("logs/sql-ledger.log");
        this.log = new NodeLog(logFile);
        this.ordererPorts = network.ordering().names().stream()
                .map(name -> portOf(network.ordering().address(name)))
                .toList();
        wires.lay(LAB_HOST, OWN_HOST, portOf(ADDRESS));
        for (int port : ordererPorts) {
            wires.lay(OWN_HOST, LAB_HOST, port);
        }
        for (GoPeer peer : network.goPeers()) {
            wires.lay(OWN_HOST, LAB_HOST, portOf(peer.address()));
        }
        Runtime.getRuntime().addShutdownHook(ending);
    }

    private static int portOf(String address) {
        return Integer.parseInt(address.substring(address.indexOf(':') + 1));
    }

    /** Returns the height that the example has found in its database. */
    long start(String... settings) throws IOException {
        Path built = Path.of(System.getProperty(
                        "interop.example", Checkout.path("examples/sql-ledger").toString()))
                .toAbsolutePath()
                .resolve("target");
        assertThat(built.resolve("lib"))
                .as("the libraries of the packaged example")
                .isDirectory();
        Organisation organisation = network.peer0().organisation();
        List<String> command = new ArrayList<>(List.of(
                ChildJvm.java(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + network.folder(),
                "-Djdk.net.hosts.file="
                        + Files.writeString(network.folder().resolve("hosts"), OWN_HOST + " localhost\n"),
                "-cp",
                built + "/classes:" + built + "/lib/*",
                "com.example.SqlReplica",
                organisation.peer("peer2").toString(),
                organisation.mspId().name(),
                ADDRESS,
                network.genesis().toString(),
                "jdbc:sqlite:" + network.folder().resolve("data/blocks.db"),
                "peer.gossip.bootstrap=" + network.peer0().address()));
        command.addAll(List.of(settings));
        log.mark();
        Process started = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()))
                .start();
        process = Optional.of(started);
        Await.until("the example joins the channel", () -> log.says("Joined channel") || !started.isAlive());
        assertThat(started.isAlive()).as("the example runs: %s", log.lines()).isTrue();
        return numbersAfter(OPENED).get(0);
    }

    /** Returns the height by the example's output, which must name each block once and in order. */
    long height() {
        long opened = numbersAfter(OPENED).get(0);
        List<Long> stored = numbersAfter(STORED);
        assertThat(stored)
                .isEqualTo(
                        LongStream.range(opened, opened + stored.size()).boxed().toList());
        return opened + stored.size();
    }

    private List<Long> numbersAfter(String words) {
        return log.lines().stream()
                .filter(line -> line.startsWith(words))
                .map(line -> Long.valueOf(line.substring(words.length())))
                .toList();
    }

    boolean leads() {
        List<String> lines = log.lines();
        return lines.lastIndexOf("leading") > lines.lastIndexOf("following");
    }

    void reachNobody() {
        wires.cutOnly(port -> true);
    }

    void reachOnlyPeers() {
        wires.cutOnly(ordererPorts::contains);
    }

    void reachEverybody() {
        wires.cutOnly(port -> false);
    }

    /** Sends SIGKILL. */
    void kill() {
        process.ifPresent(running -> running.destroyForcibly().onExit().join());
    }

    @Override
    public void close() throws IOException {
        kill();
        Runtime.getRuntime().removeShutdownHook(ending);
        wires.close();
    }
}
