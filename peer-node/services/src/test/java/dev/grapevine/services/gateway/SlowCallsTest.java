package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.gateway.VirtualConsortium.Fault;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.plan.ModelledPolicies;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowCallsTest {
    private final VirtualClock clock = new VirtualClock(1);
    private final List<String> lines = new ArrayList<>();
    private final SlowCalls calls = new SlowCalls(clock, lines::add);

    @Test
    void aSlowEndorsementNamesEachEndorser(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = new RecordedLedger(folder)) {
            VirtualConsortium network =
                    new VirtualConsortium(ledger, clock, ModelledPolicies.majorityOf(2), List.of(1, 1));
            assertThat(network.endorse(Duration.ofSeconds(15), false).status().isOk())
                    .isTrue();
            assertThat(network.slowCalls).isEmpty();

            network.inject("org1.peer0:7051", Fault.FAILS_SLOWLY);
            network.endorse(Duration.ofSeconds(15), false);

            assertThat(network.slowCalls)
                    .singleElement()
                    .asString()
                    .matches(
                            "Slow gateway call: method=Endorse result=failed channel=ledgerlab txId=[0-9a-f]{64} millis=3\\d{3}"
                                    + " steps=\\[endorser org0.peer0:7051 took 20 ms from 0,"
                                    + " endorser org1.peer0:7051 took 3\\d{3} ms from 20] omitted=0");
        }
    }

    /** Makes a call that waits for a commit until its client gives up. */
    private void abandon(Duration expected, Duration after) {
        CompletableFuture<Void> call = calls.watch("CommitStatus", () -> {
            CallTimes.name("trade", "line\nbreak");
            CallTimes.expect(expected);
            return CallTimes.measure("commit", "", CompletableFuture<Void>::new);
        });
        clock.time.runFor(after);
        call.cancel(false);
    }

    @Test
    void anExpectedWaitIsNotSlowAndAnAbandonedOneIsShown() {
        abandon(Duration.ofSeconds(2), Duration.ofMillis(2_999));
        abandon(Duration.ofSeconds(2), Duration.ofSeconds(3));

        assertThat(lines)
                .containsExactly(
                        "Slow gateway call: method=CommitStatus result=cancelled channel=trade txId=line\\nbreak"
                                + " millis=3000 steps=[commit unanswered for 3000 ms from 0] omitted=0");
    }

    @Test
    void aMinuteHasTenLinesAndTheNextLineCountsTheOthers() {
        for (int call = 0; call < 25; call++) {
            abandon(Duration.ZERO, Duration.ofSeconds(1));
        }
        assertThat(lines).hasSize(10);

        abandon(Duration.ZERO, Duration.ofMinutes(1));
        assertThat(lines).hasSize(11).last().asString().endsWith(" omitted=15");
    }
}
