package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.console.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialTest {
    private static final long SECOND = 1_000_000_000;

    private final AtomicLong clock = new AtomicLong();
    private final Trial trial = new Trial(clock::get, Instant.EPOCH);

    /** Peer a is faulty from 10 s and peer b from 20 s, and the fault ends at 30 s. */
    @BeforeEach
    void strikeTwoPeers() {
        clock.set(10 * SECOND);
        trial.run(() -> {
            trial.strike("a");
            clock.set(20 * SECOND);
            trial.strike("b");
            clock.set(30 * SECOND);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "a, 8, 9, 0",
        "a, 9, 11, 1",
        "a, 19, 25, 1",
        "a, 21, 22, 0",
        "b, 12, 13, 0",
        "b, 19, 21, 1",
        "b, 31, 32, 1",
        "c, 9, 32, 0",
        "'', 12, 13, 0"
    })
    void aFailureBelongsToThePeerThatWasFaultyDuringTheCall(String peer, int start, int end, long atFaulty) {
        assertThat(trial.figures(List.of(failure(peer, start, end, "refused"))))
                .containsEntry("failed_at_faulty_peer", atFaulty)
                .containsEntry("failed_elsewhere", 1 - atFaulty);
    }

    @Test
    void delaysComeFromSuccessesAndTheLastFailureCountsFromTheEnd() {
        assertThat(trial.figures(List.of(
                        success(11, 18),
                        failure("a", 19, 34, "late"),
                        failure("a", 25, 26, "refused"),
                        success(31, 33))))
                .containsEntry("calls", 4)
                .containsEntry("failed", 2)
                .containsEntry("longest_delay_s", 7.0)
                .containsEntry("longest_delay_after_end_s", 2.0)
                .containsEntry("last_failure_after_end_s", 4.0)
                .containsEntry("fault_s", 20.0);
        assertThat(trial.figures(List.of(success(11, 12)))).doesNotContainKey("last_failure_after_end_s");
    }

    @Test
    void failuresThatDifferOnlyInAddressesIdsAndTimesHaveOneCause() {
        List<Call> calls = List.of(
                failure("a", 1, 2, "Submit: DEADLINE_EXCEEDED; after 4.99s, open=[198.18.0.1:7051]"),
                failure("a", 1, 2, "Submit: DEADLINE_EXCEEDED; after 5.01s, closed=[198.18.0.13:7051]"),
                failure("a", 1, 2, "Endorse: 0123456789abcdef01 failed after 9.98s at peer0.org1.test:7051 of Org1MSP"),
                failure(
                        "a",
                        1,
                        2,
                        "Endorse: fedcba987654321001 failed after 1002ns at peer1.org2.test:7051 of Org2MSP"));

        assertThat(trial.figures(calls))
                .containsEntry(
                        "causes", Map.of("Submit: DEADLINE_EXCEEDED", 2L, "Endorse: ID failed after TIME at HOST", 2L));
    }

    @Test
    void theQuietTimeBeginsWhenTheLastFailureHasBeenSeen() {
        List<Call> calls = List.of(failure("a", 1, 16, "late"), success(10, 11), success(19, 25));

        assertThat(Call.quietTime(calls.subList(0, 2), 0)).isZero();
        assertThat(Call.quietTime(calls, 0)).hasSeconds(3);
        assertThat(Call.quietTime(calls, 18 * SECOND)).hasSeconds(1);
    }

    @Test
    void theLogPutsCallsBetweenTheStepsOfTheFault() {
        assertThat(trial.log(List.of(failure("a", 15, 16, "refused"))))
                .containsSequence(
                        "1970-01-01T00:00:15Z Call failed: write=private peer=a ms=1000 refused",
                        "1970-01-01T00:00:20Z The faulty peer is b");
    }

    @Test
    void theReportShowsFiguresCausesAndWhatWasNotMeasured() {
        trial.note("recovered", false);
        Map<String, Object> events = Map.of(
                "partition",
                trial.figures(List.of(success(11, 18), failure("b", 31, 32, "refused"))),
                "wrong-clock",
                Map.of("skipped", "faketime is not installed"));

        String text = AvailabilityReport.text(Json.of(Map.of("modes", Map.of("go-direct", Map.of("events", events)))));

        assertThat(text.replaceAll(" +", " "))
                .containsSubsequence(
                        "partition go-direct 2 1 1 0 7.0 2.0 - -\n",
                        "had not recovered",
                        "1 x refused",
                        "wrong-clock, go-direct:",
                        "skipped, because faketime")
                .doesNotContain("wrong-clock go-direct", "killed-peer");
    }

    @Test
    void repetitionsKeepTheFirstRunsFieldsAndShowRangesAndEveryRunsCauses() {
        Map<String, Object> first = trial.figures(List.of(success(11, 18), success(12, 13)));
        Map<String, Object> second = trial.figures(List.of(success(11, 14), failure("b", 31, 32, "refused")));

        Map<String, Object> both = Repetitions.figures(List.of(first, second));
        String text = AvailabilityReport.text(Json.of(Map.of(
                "modes", Map.of("go-direct", Map.of("events", Map.of("partition", both))))));

        assertThat(Repetitions.figures(List.of(first))).isEqualTo(first);
        assertThat(both).containsAllEntriesOf(first);
        assertThat(text.replaceAll(" +", " "))
                .contains("go-direct 2 0 to 1 0 to 1 0 3.0 to 7.0 2.0", "Run 2: 1 x refused");
    }

    private static Call success(int start, int end) {
        return new Call("public", "c", start * SECOND, end * SECOND, Optional.empty());
    }

    private static Call failure(String peer, int start, int end, String text) {
        return new Call("private", peer, start * SECOND, end * SECOND, Optional.of(text));
    }
}
