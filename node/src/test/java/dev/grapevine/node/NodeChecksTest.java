package dev.grapevine.node;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class NodeChecksTest {
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();

    @AutoClose
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    NodeChecksTest() throws IOException {}

    @Test
    void aLoopWithoutATurnForSomeSecondsIsStuck() {
        assertThat(NodeChecks.loop(Duration.ofSeconds(14))).isEmpty();
        assertThat(NodeChecks.loop(Duration.ofSeconds(16)))
                .singleElement()
                .satisfies(failure -> assertThat(failure.reason()).isEqualTo("has been blocked for 16 seconds"));
    }

    @Test
    @Timeout(60)
    void parkedPoolsFailTheHealthCheckAndLaterTheLivenessCheck() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (NodeResources resources = NodeResources.create(1, 1)) {
            for (int task = 0; task < 100; task++) {
                resources.services().execute(release::join);
                resources.workers().execute(release::join);
            }
            NodeChecks checks = checks(resources);

            time.runFor(Duration.ofSeconds(10));
            assertThat(health(checks)).containsExactlyInAnyOrder("service threads", "worker threads");

            eventually(() -> {
                time.runFor(Duration.ofMinutes(1));
                assertThat(liveness(checks)).containsExactlyInAnyOrder("service threads", "worker threads");
            });
        } finally {
            release.complete(null);
        }
    }

    /** To Java, a thread that waits for input is at work, like one that computes or reads from a slow disk. */
    @Test
    @Timeout(60)
    void aPoolThatIsAtWorkOnLongTasksIsUnhealthyButNeedsNoRestart() throws Exception {
        Pipe input = Pipe.open();
        CompletableFuture<Thread> worker = new CompletableFuture<>();
        try (NodeResources resources = NodeResources.create(1, 1)) {
            for (int task = 0; task < 2; task++) {
                Future<Integer> unused = resources.workers().submit(() -> {
                    worker.complete(Thread.currentThread());
                    return input.source().read(ByteBuffer.allocate(1));
                });
            }
            eventually(() -> assertThat(worker.join().getStackTrace())
                    .anyMatch(frame ->
                            frame.isNativeMethod() && frame.getMethodName().equals("read0")));
            NodeChecks checks = checks(resources);

            time.runFor(Duration.ofMinutes(10));

            assertThat(health(checks)).containsExactly("worker threads");
            assertThat(liveness(checks)).doesNotContain("worker threads");
        } finally {
            input.sink().close();
            input.source().close();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 0", "true, 3", "false, 3"})
    @Timeout(60)
    void oneStuckNetworkThreadFailsEveryLivenessCheckUntilItRunsAgain(boolean ofChaincodes, int thread) {
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (NodeResources resources = NodeResources.create(4, 1)) {
            NodeChecks checks = checks(resources);
            NettyThreads threads = ofChaincodes ? resources.chaincodeNetty() : resources.netty();

            Iterables.get(threads.group(), thread).execute(release::join);
            assertThat(liveness(checks)).contains("network threads");
            assertThat(liveness(checks)).contains("network threads");

            release.complete(null);
            eventually(() -> assertThat(liveness(checks)).doesNotContain("network threads"));
        } finally {
            release.complete(null);
        }
    }

    @Test
    @Timeout(60)
    void aNetworkThreadThatHasEndedFailsTheLivenessCheck() {
        try (NodeResources resources = NodeResources.create(1, 1)) {
            resources.chaincodeNetty().close();

            assertThat(liveness(checks(resources))).contains("network threads");
        }
    }

    private NodeChecks checks(NodeResources resources) {
        NodeWatch watch = new NodeWatch(loop, Meters.NONE);
        watch.start();
        PoolWatch pools = new PoolWatch(loop, resources::loads);
        pools.sample();
        InetSocketAddress address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
        return new NodeChecks(
                watch,
                pools,
                List.of(),
                findings -> findings,
                new FindingPublisher(loop, Meters.NONE),
                new LastLook(loop::nanoTime),
                new LoopCalls(loop),
                new ServerProbe(address, resources.netty(), Optional.empty(), Duration.ZERO),
                () -> resources.networkResponds(Duration.ofMillis(200)));
    }

    private List<String> health(NodeChecks checks) {
        CompletableFuture<List<HealthFinding>> health = checks.findings();
        time.runFor(Duration.ofSeconds(1));
        return health.join().stream().map(HealthFinding::component).toList();
    }

    private static List<String> liveness(NodeChecks checks) {
        return checks.liveness().join().stream().map(FailedCheck::component).toList();
    }
}
