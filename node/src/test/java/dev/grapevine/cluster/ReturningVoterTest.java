package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.lease.Lease;
import dev.grapevine.proto.health.Provoked;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The host of a replaced voter boots again, with its old certificate and its old votes. */
@Tag("system")
class ReturningVoterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    @Provokes("voter_replaced")
    void theOldHostReportsThatItIsReplaced(@TempDir Path folder) throws IOException {
        try (TestCluster network = new TestCluster(folder, "web1", "web2")) {
            Cluster witness = network.start(network.member("web2"));
            String seed = witness.self().join().address();
            try (Cluster first = network.member("web1").start().join()) {
                awaitLease(first, "first");
            }
            Path old = Files.move(network.identity("web1"), folder.resolve("old"));
            network.renew("web1");
            awaitLease(network.start(network.member("web1")), "second");

            Cluster returned = network.start(Cluster.of(old, "localhost:0").seeds(seed));

            eventually(
                    PATIENCE,
                    () -> Provoked.assertRaised(
                            "voter_replaced", returned.member().findings().join()));
            awaitLease(returned, "third");
        }
    }

    private static void awaitLease(Cluster member, String name) {
        eventually(PATIENCE, () -> {
            try (Lease lease = member.data()
                    .leases(List.of("web1", "web2"))
                    .take(name, Duration.ofSeconds(2))
                    .join()) {
                assertThat(lease.reason()).isEmpty();
            }
        });
    }
}
