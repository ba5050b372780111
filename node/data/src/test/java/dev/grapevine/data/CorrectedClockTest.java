package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.DataNetwork.Peer;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member has written while its clock was two hours ahead, and the clock has been corrected since. */
class CorrectedClockTest {
    private static final Duration ERROR = Duration.ofHours(2);
    private static final String JOBS = "counter/jobs";

    private final DataNetwork network = new DataNetwork(1, 2);
    private final Peer writer = network.peers.get(0);
    private final Peer other = network.peers.get(1);

    @BeforeEach
    void writeWithTheWrongClock() {
        writer.put("retired", "1");
        network.run(Duration.ofSeconds(1));
        writer.node.setClockOffset(ERROR);
        writer.put("early", "1");
        writer.delete("retired");
        add(10);
        network.run(Duration.ofMinutes(1));
        writer.node.setClockOffset(Duration.ZERO);
    }

    @Test
    void otherKeysAndCountersCanBeWrittenAtOnce() {
        writer.put("late", "1");
        writer.put("late", "2");
        add(1);
        add(2);
        network.run(Duration.ofSeconds(1));

        assertThat(other.map()).containsEntry("late", "2");
        assertThat(total(other)).isEqualTo(3);
        assertThat(total(writer)).isEqualTo(13);
    }

    @Test
    void aWriteThatTheEarlierOneWouldOverrideIsRefusedWithTheReason() {
        Statement deletion = Statement.deletion("map/test", "early");

        assertThat(writer.data
                        .write(Scope.EVERYBODY, held -> deletion)
                        .join()
                        .rejection()
                        .detail())
                .startsWith("this node's clock has been set back")
                .contains("map/test/early");
    }

    @Test
    void acknowledgedWritesSurviveARestartAndReachEverybodyWhenTheirTimeComes() {
        Peer restarted = network.crash(writer);
        network.run(Duration.ofSeconds(1));
        assertThat(total(restarted)).isEqualTo(10);
        assertThat(restarted.map()).isEqualTo(Map.of("early", "1"));

        network.run(ERROR.plusMinutes(10));

        assertThat(network.peers).allSatisfy(peer -> {
            assertThat(total(peer)).isEqualTo(10);
            assertThat(peer.map()).isEqualTo(Map.of("early", "1"));
        });
    }

    private void add(long amount) {
        assertThat(writer.data
                        .write(
                                Scope.EVERYBODY,
                                held -> CounterShares.addition(
                                        held, JOBS, writer.data.session(), amount, writer.node.wallTime()))
                        .join()
                        .isAccepted())
                .isTrue();
    }

    private static long total(Peer peer) {
        return CounterShares.total(peer.store(), JOBS, peer.node.wallTime());
    }
}
