package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ServerProbeTest {
    private static final Duration LONG = Duration.ofSeconds(10);

    private final NettyThreads threads = NettyThreads.create(1);

    @AfterEach
    void stop() {
        threads.close();
    }

    private boolean answers(InetSocketAddress address, Optional<TlsCredentials> own, Duration patience) {
        return new ServerProbe(address, threads, own, patience).answers().join();
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @Test
    void aRunningNodeAnswersAlsoIfItDoesNotTrustItsOwnCertificate(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            GossipMember node = members.start(TestMembers.freeAddress(), Meters.NONE);
            TlsCredentials known = TestOrganisation.tls(
                    members.organisation().material().users().get(0));
            TestOrganisation others = TestOrganisation.peers("Org2", 1, folder);
            TlsCredentials unknown =
                    TestOrganisation.tls(others.material().nodes().get(0));

            assertThat(answers(new InetSocketAddress("0.0.0.0", node.port()), Optional.of(known), LONG))
                    .isTrue();
            assertThat(answers(loopback(node.port()), Optional.of(unknown), LONG))
                    .isTrue();
            assertThat(node.liveness().join()).isEmpty();
        }
    }

    @Test
    void aNodeThatIsNotOpenYetLetsThoseWhoCallWait(@TempDir Path folder) throws Exception {
        try (TestMembers members = new TestMembers(folder)) {
            TlsCredentials known = TestOrganisation.tls(
                    members.organisation().material().users().get(0));
            int other = members.start(TestMembers.freeAddress(), Meters.NONE).port();
            String address = TestMembers.freeAddress();
            int port = Endpoint.parse(address).value().port();
            List<CompletableFuture<Boolean>> early = new ArrayList<>();

            members.start(address, () -> {
                early.add(new ServerProbe(loopback(port), threads, Optional.of(known), LONG).answers());
                // Whoever calls the other node later than this one has an answer before.
                assertThat(answers(loopback(other), Optional.of(known), LONG)).isTrue();
                assertThat(early.get(0)).isNotDone();
            });

            assertThat(early.get(0).join()).isTrue();
        }
    }

    @Test
    void aServerThatTakesConnectionsAndSaysNothingDoesNotAnswer() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            assertThat(answers(loopback(silent.getLocalPort()), Optional.empty(), Duration.ofMillis(200)))
                    .isFalse();
        }
    }

    @Test
    void aServerThatHasGoneDoesNotAnswer() throws Exception {
        int port = Endpoint.parse(TestMembers.freeAddress()).value().port();

        assertThat(answers(loopback(port), Optional.empty(), LONG)).isFalse();
    }
}
