package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingPublisherMetricsTest {
    private final VirtualTime time = new VirtualTime(1);
    private final PrometheusMeters meters = new PrometheusMeters();
    private final FindingPublisher publisher = new FindingPublisher(time.newNode(), meters);

    @Test
    void aNodeWhoseLoopIsStuckIsNotReady() {
        publisher.publish(List.of());
        time.runFor(Duration.ofSeconds(2));
        assertThat(meters.scrape()).contains("node_ready 1");

        time.runFor(Duration.ofSeconds(2));
        assertThat(meters.scrape()).contains("node_ready 0");

        publisher.publish(List.of());
        assertThat(meters.scrape()).contains("node_ready 1");
    }

    @Test
    void aFindingThatEndsWithItsChannelLeavesNoSeries() {
        publisher.publish(List.of(Problem.PEERS_OFFLINE.in(new ChannelId("lab"), "has lost a peer")));
        assertThat(meters.scrape()).contains("channel=\"lab\"");

        meters.remove("channel", "lab");
        publisher.publish(List.of());

        assertThat(meters.scrape()).doesNotContain("channel=\"lab\"");
    }
}
