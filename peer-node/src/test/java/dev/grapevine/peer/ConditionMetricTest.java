package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConditionMetricTest {
    private final PrometheusMeters meters = new PrometheusMeters();

    @TempDir
    private Path directory;

    @Test
    void aHundredChannelsStayWithinTheLimitOfSeries() throws IOException {
        try (LedgerDirectory ledgers = LedgerDirectory.open(directory, meters)) {
            for (int number = 1; number <= 100; number++) {
                Conditions conditions =
                        ledgers.lifecycles().of(new ChannelId("c" + number)).conditions();
                conditions.raise(Condition.SCANNING, "it reads old blocks");
                conditions.clear(Condition.SCANNING);
                conditions.raise(Condition.STALLED, "it gets no blocks");
            }

            assertThat(meters.scrape().lines().filter(line -> line.startsWith("ledger_condition{channel=\"c100\"")))
                    .containsExactly(
                            "ledger_condition{channel=\"c100\",condition=\"scanning\"} 0",
                            "ledger_condition{channel=\"c100\",condition=\"stalled\"} 1");
        }
    }

    /** A peer that restarts with new certificates keeps its meters, but no longer knows of a failed join. */
    @Test
    void noConditionOutlastsItsPeer() throws IOException {
        try (LedgerDirectory ledgers = LedgerDirectory.open(directory, meters)) {
            ledgers.lifecycles().of(new ChannelId("lab")).conditions().raise(Condition.JOIN_FAILED, "a full disk");
        }

        assertThat(meters.scrape()).contains("ledger_condition{channel=\"lab\",condition=\"join_failed\"} 0");
    }
}
