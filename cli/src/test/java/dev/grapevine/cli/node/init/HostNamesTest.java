package dev.grapevine.cli.node.init;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.doctor.HandshakeProbe;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.metrics.StatsdReporter;
import dev.grapevine.node.metrics.StatsdSettings;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM with its own hosts file stands for machines whose names and interfaces differ. */
@Tag("system")
@Tag("full")
@EnabledOnOs(OS.LINUX)
class HostNamesTest {
    @Test
    void theChaincodePortBehindNatCanBeBound() throws IOException {
        Endpoint router = new Endpoint("192.0.2.77", 8051);

        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new Addresses(router, router, router).chaincode().toListen());
            assertThat(socket.isBound()).isTrue();
        }
    }

    @Test
    void aMemberOnDebianIsFoundAtTheSecondAddressOfAName(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 web1\n127.0.0.2 both\n127.0.0.1 both\n");

        ChildJvm.Result run = ChildJvm.of(OnDebian.class)
                .logging()
                .under(List.of("env", "JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=\"" + directory.resolve("hosts") + "\""))
                .run(directory.toString());

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    /** Nobody listens at the first address of "both". The first one of "routed" lacks its interface, so it has no route. */
    @ParameterizedTest
    @ValueSource(strings = {"init", "check", "statsd-tcp", "statsd-udp"})
    void aPlainSocketTriesEveryAddressOfAName(String user, @TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(
                directory.resolve("hosts"),
                "127.0.0.1 localhost\n127.0.0.2 both\n127.0.0.1 both\nff01::1 routed\n127.0.0.1 routed\n");

        ChildJvm.Result run = ChildJvm.of(SecondAddress.class)
                .under(List.of(
                        "env",
                        "JAVA_TOOL_OPTIONS=-Djava.net.preferIPv6Addresses=true -Djdk.net.hosts.file=\"" + hosts + "\""))
                .run(user, directory.toString());

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    static final class SecondAddress {
        private static final int TIMEOUT_MILLIS = 30_000;

        private SecondAddress() {}

        public static void main(String[] arguments) throws IOException {
            Endpoint second = new Endpoint("127.0.0.1", Ports.free());
            switch (arguments[0]) {
                case "init" ->
                    assertThat(Addresses.hostTowards(new Endpoint("routed", second.port())))
                            .isEqualTo(second.host());
                case "check" -> check(second, Path.of(arguments[1]));
                case "statsd-tcp" -> {
                    try (ServerSocket server = new ServerSocket(
                                    second.port(), 1, second.toListen().getAddress());
                            StatsdReporter unused = reporter(true, new Endpoint("both", second.port()))) {
                        server.setSoTimeout(TIMEOUT_MILLIS);
                        server.accept().close();
                    }
                }
                default -> {
                    try (DatagramSocket server = new DatagramSocket(second.toListen());
                            StatsdReporter unused = reporter(false, new Endpoint("routed", second.port()))) {
                        server.setSoTimeout(TIMEOUT_MILLIS);
                        server.receive(new DatagramPacket(new byte[1], 1));
                    }
                }
            }
        }

        private static StatsdReporter reporter(boolean tcp, Endpoint server) {
            PrometheusMeters meters = new PrometheusMeters();
            meters.gauge("a_b").set(1);
            return StatsdReporter.start(new StatsdSettings(tcp, server, Duration.ofMillis(100), ""), meters);
        }

        /** Only a command that has reached the member can object to its certificate. */
        private static void check(Endpoint address, Path directory) throws IOException {
            TestOrganisation organisation = TestOrganisation.peers("Org1", 1, directory);
            Path files = organisation.folder(organisation.material().nodes().get(0));
            try (Cluster unused = Cluster.of(files, address.toString()).start().join()) {
                assertThat(CommandRun.of(
                                        "kubernetes",
                                        "check",
                                        "--tls-ca=" + files.resolve("tls/ca.crt"),
                                        "both:" + address.port())
                                .err())
                        .contains("its certificate is valid for", "not both");
            }
        }
    }

    static final class OnDebian {
        private OnDebian() {}

        public static void main(String[] arguments) throws IOException {
            TestOrganisation organisation = TestOrganisation.peers("Org1", 1, Path.of(arguments[0]));
            MemberMaterial member = organisation.material().nodes().get(0);
            try (NodeResources resources = NodeResources.create(1, 1)) {
                HandshakeProbe probe = new HandshakeProbe(
                        organisation.node(0).identity(),
                        Optional.of(TestOrganisation.tls(member)),
                        List.of(),
                        resources.netty(),
                        Clock.systemUTC());
                for (String host : List.of("web1", "localhost")) {
                    int port = Ports.free();
                    try (Cluster unused = Cluster.of(organisation.folder(member), host + ":" + port)
                            .start()
                            .join()) {
                        assertThat(probe.call("both:" + port).unreachable()).isEmpty();
                        assertThat(probe.call("127.0.0.2:" + port).unreachable().isEmpty())
                                .as("whether %s has all interfaces", host)
                                .isEqualTo(host.equals("web1"));
                    }
                }
            }
        }
    }
}
