package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.time.VirtualTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("system")
class NodeChecksTest {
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
        VirtualTime time = new VirtualTime(1);
        VirtualTime.Node loop = time.newNode();
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (NodeResources resources = NodeResources.create(1, 1)) {
            for (int task = 0; task < 100; task++) {
                resources.services().execute(release::join);
                resources.workers().execute(release::join);
            }
            NodeWatch watch = new NodeWatch(loop, Meters.NONE);
            watch.start();
            PoolWatch pools = new PoolWatch(loop, resources::loads);
            pools.sample();
            InetSocketAddress neverCalled = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            NodeChecks checks = new NodeChecks(
                    watch,
                    pools,
                    new FileDataStorage(Path.of("unused")),
                    new LoopCalls(loop),
                    new ServerProbe(neverCalled, resources.network(), Optional.empty(), Duration.ZERO));

            time.runFor(Duration.ofSeconds(10));
            CompletableFuture<List<FailedCheck>> health = checks.health(Optional.empty(), List::of);
            time.runFor(Duration.ofSeconds(50));

            assertThat(List.of(health.join(), checks.liveness().join()))
                    .allSatisfy(failures -> assertThat(failures)
                            .extracting(FailedCheck::component)
                            .containsExactlyInAnyOrder("service threads", "worker threads"));
        } finally {
            release.complete(null);
        }
    }
}
