package dev.grapevine.state.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are in milliseconds, and the settings have their defaults. */
class DialScheduleTest {
    /** Draws the longest wait that the jitter allows. */
    private static final RandomGenerator LONGEST = () -> -1L;

    private final DialSchedule schedule = new DialSchedule(new DeliverConfig(SettingValues.DEFAULTS));

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    private static Failure failure(Failure.Kind kind) {
        return new Failure(kind, new Rejection("reason", "detail"));
    }

    private void fail(Failure.Kind kind, int times) {
        for (int i = 0; i < times; i++) {
            schedule.count(failure(kind), 0);
        }
    }

    private void assertWait(int orderers, long age, long expected) {
        assertThat(schedule.nextWait(LONGEST, orderers, Duration.ofMillis(age)))
                .isCloseTo(Duration.ofMillis(expected), Duration.ofNanos(10));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # urgent, orderers, unreached, then declined, age, longest wait
            false,    3,        1,         0,             0,   100
            false,    3,        3,         0,             0,   144
            false,    3,        100,       0,             0,   30000
            false,    3,        100,       0,             300, 29700
            true,     3,        3,         0,             0,   144
            true,     3,        100,       0,             0,   500
            true,     1,        100,       0,             0,   1500
            true,     0,        100,       0,             0,   1500
            true,     50,       100,       0,             0,   100
            true,     3,        100,       0,             300, 200
            true,     3,        100,       0,             450, 100
            true,     3,        100,       2,             0,   500
            true,     3,        100,       3,             0,   30000
            """)
    void theWaitGrowsToItsLimit(boolean urgent, int orderers, int unreached, int declined, long age, long wait) {
        schedule.setUrgent(urgent);
        fail(Failure.Kind.TROUBLE, unreached);
        fail(Failure.Kind.DECLINED, declined);

        assertWait(orderers, age, wait);
    }

    @Test
    void aWorkingStreamResetsTheWait() {
        fail(Failure.Kind.TROUBLE, 100);
        schedule.succeeded();
        fail(Failure.Kind.TROUBLE, 1);

        assertWait(3, 0, 100);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # since the dial, wait
            0,                1500
            1000,             500
            9000,             0
            """)
    void aSignOfLifeLeavesTheRestOfTheRound(long since, long wait) {
        schedule.dialled(nanos(5000));

        assertThat(schedule.restOfRound(nanos(5000 + since))).hasMillis(wait);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # orderers, informed at, other dial at, replaces ours at 1000
            3,          0,           601,           true
            3,          0,           600,           false
            1,          0,           600,           false
            5,          0,           801,           true
            5,          0,           800,           false
            3,          899,         900,           true
            3,          900,         900,           false
            """)
    void onlyAFreshDialOfAnotherChannelReplacesOurs(int orderers, long informed, long other, boolean replaces) {
        schedule.informed(nanos(informed));
        schedule.dialled(nanos(1000));

        assertThat(schedule.isReplacedBy(new FailedDials.Failed(nanos(other), "refused"), orderers))
                .isEqualTo(replaces);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # a failure each second, for seconds, reported in the seconds
            REFUSAL,                 100,         '[10, 30, 70]'
            DECLINED,                100,         []
            TROUBLE,                 8000,        '[3601, 7202]'
            """)
    void lastingFailuresAreReportedAgainAndAgain(Failure.Kind kind, int seconds, String expected) {
        List<Integer> reports = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            long now = nanos(1000L * second);
            schedule.count(failure(kind), now);
            if (schedule.isDueForReport(failure(kind), now)) {
                reports.add(second);
            }
        }

        assertThat(reports).hasToString(expected);
    }
}
