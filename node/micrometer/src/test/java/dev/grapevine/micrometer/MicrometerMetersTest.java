package dev.grapevine.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class MicrometerMetersTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final Meters meters = new MicrometerMeters(registry);

    @Test
    void removesItsOwnSeriesOfASubjectAndBeginsThemAnew() {
        registry.counter("orders", "channel", "lab");
        meters.counter("ledger_wal_syncs", "channel", "lab").increment();
        meters.gauge("gossip_state_height", "channel", "lab").set(7);
        meters.gauge("gossip_state_height", "channel", "harbour").set(2);

        meters.remove("channel", "lab");

        assertThat(registry.getMeters())
                .map(meter -> meter.getId().getName() + " " + meter.getId().getTag("channel"))
                .containsExactlyInAnyOrder("orders lab", "gossip_state_height harbour");
        meters.gauge("gossip_state_height", "channel", "lab").set(8);
        assertThat(height("lab")).isEqualTo(8);
    }

    @Test
    void readsAFollowedGaugeWhenTheRegistryDoes() {
        AtomicLong source = new AtomicLong(1);
        meters.gauge("gossip_state_height", "channel", "lab").follow(source::get);

        source.set(2);

        assertThat(height("lab")).isEqualTo(2);
    }

    @Test
    void reportsToTheRegistry() {
        meters.counter("gossip_comm_messages_sent").add(3);
        meters.counter("gossip_comm_messages_sent").increment();
        meters.histogram("gossip_state_commit_duration", "channel", "lab").observe(0.5);
        meters.gauge("gossip_state_height", "channel", "lab").set(7);
        meters.gauge("gossip_state_height", "channel", "harbour").set(2);
        meters.gauge("gossip_state_height", "channel", "lab").set(8);

        assertThat(registry.get("gossip_comm_messages_sent").counter().count()).isEqualTo(4);
        assertThat(registry.get("gossip_state_commit_duration")
                        .tag("channel", "lab")
                        .summary()
                        .totalAmount())
                .isEqualTo(0.5);
        assertThat(height("lab")).isEqualTo(8);
        assertThat(height("harbour")).isEqualTo(2);
    }

    private double height(String channel) {
        return registry.get("gossip_state_height")
                .tag("channel", channel)
                .gauge()
                .value();
    }

    @Test
    void aRestartedMemberContinuesTheGauges() {
        meters.gauge("gossip_state_height", "channel", "lab").set(7);
        new MicrometerMeters(registry)
                .gauge("gossip_state_height", "channel", "lab")
                .set(8);
        new MicrometerMeters(new SimpleMeterRegistry())
                .gauge("gossip_state_height", "channel", "lab")
                .set(1);
        assertThat(height("lab")).isEqualTo(8);

        registry.clear();
        new MicrometerMeters(registry)
                .gauge("gossip_state_height", "channel", "lab")
                .set(9);
        assertThat(height("lab")).isEqualTo(9);
    }
}
