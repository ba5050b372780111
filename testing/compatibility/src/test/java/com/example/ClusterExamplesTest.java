package com.example;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.ClusterMember;
import dev.grapevine.cluster.TestIdentities;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("system")
class ClusterExamplesTest extends ClusterExamples {
    private final Queue<String> printed = new ConcurrentLinkedQueue<>();

    @Override
    void print(String line) {
        printed.add(line);
    }

    @Override
    void serve() {
        eventually(() -> assertThat(printed).contains("web1 has JOINED"));
    }

    @Test
    void membersTalkShareAndTakeALease(@TempDir Path directory) throws Exception {
        List<Cluster> members = identities(directory);
        try (Cluster first = members.get(0);
                Cluster second = members.get(1)) {
            eventually(() -> assertThat(first.members().join()).hasSize(1));
            eventually(() -> assertThat(second.members().join()).hasSize(1));
            ClusterMember other = first.members().join().get(0);
            second.onQuestion("version", Runnable::run, question -> ByteString.copyFromUtf8("6"));
            second.self().join();

            assertThat(requests(first, other).toStringUtf8()).isEqualTo("6");
            events(first);
            sharedData(first);
            lease(first, List.of("web1", "web2"));

            eventually(() -> assertThat(second.data().counter("jobs").get()).isEqualTo(1));
            eventually(() -> assertThat(printed)
                    .contains("version 8", "billing")
                    .anyMatch(line -> line.startsWith("reporting with token")));
        }
    }

    @Test
    void aMemberJoinsThroughASeed(@TempDir Path directory) throws Exception {
        TestIdentities identities = TestIdentities.create(directory, "web1", "web2");
        try (Cluster seed = pauses(identities.of("web1"), "localhost:0").start().join()) {
            start(identities.of("web2"), "localhost:0", seed.self().join().address());

            eventually(() -> assertThat(seed.members().join()).isEmpty());
        }
    }
}
