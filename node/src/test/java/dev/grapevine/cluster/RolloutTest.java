package dev.grapevine.cluster;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.proto.health.Provoked;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of a rollout, through the public API. */
@Tag("system")
class RolloutTest {
    private TestCluster network;

    @BeforeEach
    void makeCertificates(@TempDir Path folder) throws IOException {
        network = new TestCluster(folder, "web1", "web2");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    @Provokes("data_incomplete")
    void aMemberIsUnreadyUntilItHasHeardFromItsSeed() throws IOException {
        String seed = TestMembers.freeAddress();
        Cluster waiting = network.start(network.member("web2").seeds(seed));
        Provoked.assertRaised("data_incomplete", waiting.member().findings().join(), "waits for");
        assertThat(waiting.member().readiness().join()).isNotEmpty();

        network.start(Cluster.of(network.identity("web1"), seed));

        eventually(() -> assertThat(waiting.member().readiness().join()).isEmpty());
    }

    @Test
    void theLastWritesBeforeADrainAndACloseArrive() throws IOException {
        Cluster staying = network.start(network.member("web1"));
        Queue<String> heard = new ConcurrentLinkedQueue<>();
        staying.data()
                .events("news")
                .onEvent(Runnable::run, event -> heard.add(event.value().toStringUtf8()));
        SharedData remaining = workers(staying);
        Cluster leaving = network.start(network.member("web2"));
        SharedData drained = workers(leaving);
        drained.complete().join();

        drained.map("jobs").put("last", ByteString.EMPTY).join();
        leaving.setProperties(Map.of("state", "draining")).join();
        assertThat(drained.isResponsible("job").join()).isFalse();
        assertThatThrownBy(drained.map("jobs").put("late", ByteString.EMPTY)::join)
                .hasMessageContaining("does not belong");
        CompletableFuture<?> published =
                leaving.data().events("news").publish(ByteString.copyFromUtf8("bye"), Duration.ofMinutes(1));
        published.join();
        leaving.close();

        assertThat(remaining.map("jobs").all()).containsOnlyKeys("last");
        eventually(() -> assertThat(heard).containsExactly("bye"));
        assertThatCode(staying::close).as("the close of the last member").doesNotThrowAnyException();
    }

    @Test
    @Tag("full")
    void closeFailsOnceIfNobodyHasTakenTheData() throws IOException {
        Cluster alone = network.start(network.member("web2").seeds(TestMembers.freeAddress()));
        alone.data().map("jobs").put("last", ByteString.EMPTY).join();

        assertThatThrownBy(alone::close)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("not handed over")
                .hasMessageContaining("keep its storage directory");

        assertThat(alone.members()).isCompletedExceptionally();
        alone.close();
    }

    private static SharedData workers(Cluster member) {
        return member.data("workers", each -> !each.properties().containsKey("state"))
                .join();
    }
}
