package dev.grapevine.proto.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RecordingMeters;
import org.junit.jupiter.api.Test;

class MetricTest {
    private final RecordingMeters meters = new RecordingMeters();
    private final Metric<Meters.Counter> metric = new MetricSection("Test")
            .counter("gossip.state.things_lost")
            .labels("channel", "reason")
            .describedAs("[Things](page.md#things) lost on `peer.address`. Only the manual has this sentence.");

    @Test
    void reportsUnderItsPrometheusNameWithItsLabelsInOrder() {
        metric.in(meters, "lab", "old").increment();

        assertThat(meters.toString()).contains("gossip_state_things_lost", "[channel, lab, reason, old]");
    }

    @Test
    void refusesTheWrongNumberOfLabelValues() {
        assertThatThrownBy(() -> metric.in(meters, "lab", "old", "extra"))
                .hasMessage("gossip_state_things_lost has the labels [channel, reason], but got 3 values");
    }

    @Test
    void hasItsFirstSentenceAsPlainHelpText() {
        assertThat(metric.help()).isEqualTo("Things lost on peer.address.");
    }

    @Test
    void ofAnApplicationIsDescribedByItsName() {
        Metric<?> own = MetricCatalogue.describe("shop_orders_placed", Metric.Kind.COUNTER);

        assertThat(own.statsdName()).isEqualTo("shop.orders_placed");
        assertThat(own.help()).isEqualTo("shop orders placed.");
    }
}
