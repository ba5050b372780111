package dev.grapevine.node.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StatsdReporterTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final PrometheusMeters meters = new PrometheusMeters();

    private static StatsdSettings settings(boolean tcp, int port) {
        return new StatsdSettings(tcp, new Endpoint(LOOPBACK.getHostAddress(), port), Duration.ofMillis(10), "p0");
    }

    @Test
    void sendsFabricsNamesWithGrowthGaugesAndSeconds() {
        meters.keepObservations();
        meters.counter("grpc_server_unary_requests_completed", "service", "a.b", "method", "c|d:e f", "code", "OK")
                .add(3);
        meters.gauge("gossip_leader_election_leader", "channel", "lab").set(1);
        meters.gauge("fabric_version", "version", "v3.1.5").set(1);
        meters.gauge("jvm_memory_max_bytes", "area", "nonheap").set(-1);
        meters.histogram("endorser_proposal_duration", "channel", "", "chaincode", "cscc", "success", "true")
                .observe(0.009727);

        assertThat(meters.drain("p0"))
                .containsExactly(
                        "p0.endorser.proposal_duration..cscc.true:0.009727|ms\n",
                        "p0.fabric_version.v3_1_5:1.000000|g\n",
                        "p0.gossip.leader_election.leader.lab:1.000000|g\n",
                        "p0.grpc.server.unary_requests_completed.a_b.c_d_e_f.OK:3.000000|c\n");
        assertThat(meters.drain("p0.")).hasSize(2).allMatch(line -> line.matches("p0\\.\\w.*\\|g\n"));
    }

    @Test
    void samplesAHistogramWithManyObservations() {
        meters.keepObservations();
        IntStream.range(0, 4 * Reservoir.CAPACITY)
                .forEach(each -> meters.histogram("a_b").observe(1));

        assertThat(meters.drain("")).hasSize(Reservoir.CAPACITY).containsOnly("a.b:1.000000|ms|@0.250000\n");
    }

    @Test
    void sendsOneLineInEachDatagram() throws IOException {
        meters.counter("a_b").increment();
        meters.counter("a_c").increment();
        try (DatagramSocket server = new DatagramSocket(0, LOOPBACK)) {
            StatsdReporter reporter = StatsdReporter.start(settings(false, server.getLocalPort()), meters);
            DatagramPacket packet = new DatagramPacket(new byte[100], 100);
            server.receive(packet);
            reporter.close();

            assertThat(new String(packet.getData(), 0, packet.getLength(), UTF_8))
                    .isEqualTo("p0.a.b:1.000000|c\n");
        }
    }

    @Test
    void givesUpOnAServerThatStallsAndGoesOnWithTheNextInterval() throws IOException {
        try (ServerSocket server = new ServerSocket()) {
            server.setReceiveBufferSize(1024);
            server.bind(new InetSocketAddress(LOOPBACK, 0));
            try (StatsdReporter reporter =
                    new StatsdReporter(settings(true, server.getLocalPort()), meters, Duration.ofSeconds(1))) {
                IntStream.range(0, 1000)
                        .forEach(each -> meters.histogram("a_b", "long", "x".repeat(20_000))
                                .observe(1));
                assertThat(reporter.report()).isFalse();
                server.accept().close();

                meters.counter("a_c").increment();
                assertThat(reporter.report()).isTrue();
                try (Socket next = server.accept()) {
                    assertThat(next.getInputStream()).hasContent("p0.a.c:1.000000|c\n");
                }
            }
        }
    }

    @Test
    void dropsTheIntervalWhenTheServerIsAway() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(LOOPBACK, 0));
            try (StatsdReporter reporter =
                    new StatsdReporter(settings(true, notListening.getLocalPort()), meters, Duration.ofSeconds(10))) {
                meters.histogram("a_b").observe(1);

                assertThat(reporter.report()).isFalse();
                assertThat(meters.drain("")).isEmpty();
            }
        }
    }
}
