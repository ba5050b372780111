package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.SnapshotReaders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A simulation reads the private values of the block at which it began, whatever is committed or arrives meanwhile. */
class PrivateSimulationTest {
    private static final Space OURS = space("ours");

    private PrivateDataChannel channel;

    @BeforeEach
    void open(@TempDir Path folder) {
        channel = new PrivateDataChannel(folder, 1000);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private Simulator simulation() {
        return new Simulator(
                channel.store.moment(snapshot -> new SnapshotReaders(channel.data.values(snapshot), Optional.empty())),
                "id");
    }

    private static String get(Simulator simulation, String key) {
        return simulation.getPrivate(OURS, copyFromUtf8(key)).toStringUtf8();
    }

    private static List<String> range(Simulator simulation) {
        List<String> found = new ArrayList<>();
        try (KeyCursor keys = simulation.scanPrivate(OURS, ByteString.EMPTY, ByteString.EMPTY)) {
            while (keys.next()) {
                found.add(keys.key().toStringUtf8() + "=" + keys.value().toStringUtf8());
            }
        }
        return found;
    }

    @Test
    void seesNoLaterWriteDeletionOrInsertion() {
        channel.write("ours", set("a", "1", "b", "1", "c", "1"));

        try (Simulator simulation = simulation()) {
            channel.write("ours", set("a", "2", "b", "", "d", "1"));

            assertThat(range(simulation)).containsExactly("a=1", "b=1", "c=1");
            assertThat(get(simulation, "a")).isEqualTo("1");
        }
    }

    @Test
    @Tag("full")
    void readsARangeOfManyKeysInPassesAndSaysHowMuchItHolds() {
        int keySize = 1 << 20;
        List<String> keys = IntStream.range(10, 22)
                .mapToObj(number -> number + "k".repeat(keySize))
                .toList();
        channel.write(
                "ours", set(keys.stream().flatMap(key -> Stream.of(key, "1")).toArray(String[]::new)));

        try (Simulator simulation = simulation();
                KeyCursor range = simulation.scanPrivate(OURS, copyFromUtf8("11"), copyFromUtf8("21"))) {
            assertThat(range.next()).isTrue();
            assertThat(range.heldBytes()).isBetween(6L * keySize, 8L * keySize);
            assertThat(range.take(100, Long.MAX_VALUE))
                    .map(next -> next.key().substring(0, 2).toStringUtf8())
                    .containsExactly("12", "13", "14", "15", "16", "17", "18", "19", "20");
            assertThat(range.heldBytes()).isZero();
        }
    }

    @Test
    void readsNothingAfterItsEnd() {
        Simulator simulation = simulation();
        simulation.close();
        simulation.close();

        assertThatThrownBy(() -> get(simulation, "k1")).hasMessage("the simulation has ended");
    }

    @Test
    void isToldToRetryAValueThatIsBeingPulled() {
        Height place = channel.writeWithout("ours", SECRET);

        try (Simulator simulation = simulation()) {
            RetryLaterException retry = assertThrows(RetryLaterException.class, () -> get(simulation, "k1"));
            channel.offer("ours", place, SECRET);

            assertThat(retry.ready()).isDone();
            assertThat(get(simulation, "k1")).isEqualTo("secret");
        }
    }

    @Test
    void getsTheLateValuesOfItsBlockThoughTheyAreOverwrittenByThen() {
        channel.write("ours", set("a", "2", "c", "1"));
        KVRWSet transfer = set("a", "1", "b", "1");
        Height place = channel.writeWithout("ours", transfer);

        try (Simulator simulation = simulation()) {
            RetryLaterException retry = assertThrows(RetryLaterException.class, () -> range(simulation));
            channel.write("ours", set("a", "0", "b", "2"));
            channel.offer("ours", place, transfer);

            assertThat(retry.ready()).isDone();
            assertThat(range(simulation)).containsExactly("a=1", "b=1", "c=1");
            assertThat(get(simulation, "b")).isEqualTo("1");
        }
    }

    @Test
    void waitsOnlyOnceAndOnlyForWhatHasJustGoneMissing() {
        channel.writeWithout("ours", SECRET);
        try (Simulator simulation = simulation()) {
            assertThrows(RetryLaterException.class, () -> get(simulation, "k1"));
            assertLacksTheValue(simulation);
        }

        channel.pass(Duration.ofSeconds(11));
        try (Simulator simulation = simulation()) {
            assertLacksTheValue(simulation);
        }
    }

    private static void assertLacksTheValue(Simulator simulation) {
        assertThatThrownBy(() -> get(simulation, "k1"))
                .isExactlyInstanceOf(EndorsementException.class)
                .hasMessageStartingWith(Simulator.NOT_AVAILABLE);
    }

    @Test
    void aRangeWaitsOnceAndThenFailsForAsLongAsAValueIsMissing() {
        channel.write("ours", set("a", "2", "b", "1"));
        channel.writeWithout("ours", set("a", "1", "c", "1"));
        channel.writeWithout("short", SECRET);
        try (Simulator simulation = simulation()) {
            assertThrows(RetryLaterException.class, () -> range(simulation));
            assertRangeFails(simulation);
        }

        channel.pass(Duration.ofSeconds(61));
        try (Simulator simulation = simulation()) {
            assertRangeFails(simulation);
        }
    }

    private static void assertRangeFails(Simulator simulation) {
        assertThatThrownBy(() -> range(simulation))
                .isExactlyInstanceOf(EndorsementException.class)
                .hasMessageStartingWith(Simulator.NOT_AVAILABLE);
    }

    @Test
    void failsRatherThanServeAValueThatHasBeenPurgedSinceItBegan() {
        channel.write("ours", set("kept", "1", "purged", "2"));

        try (Simulator simulation = simulation()) {
            channel.purge("ours", "purged");

            assertThat(get(simulation, "kept")).isEqualTo("1");
            assertThatThrownBy(() -> get(simulation, "purged")).hasMessageContaining("was purged");
            assertThatThrownBy(() -> range(simulation)).hasMessageContaining("was purged");
        }
        channel.write("ours", set("purged", "2"));
        try (Simulator simulation = simulation()) {
            channel.purge("ours", "another");

            assertThat(range(simulation)).containsExactly("kept=1", "purged=2");
        }
    }

    @Test
    void aRangeFailsRatherThanOmitAKeyThatWasPurgedBeforeItsValueArrived() {
        KVRWSet late = set("kept", "2", "late", "3");
        Height place = channel.writeWithout("ours", late);

        try (Simulator simulation = simulation()) {
            channel.purge("ours", "late");
            channel.offer("ours", place, late);

            assertRangeFails(simulation);
            assertThatThrownBy(() -> get(simulation, "late")).hasMessageStartingWith(Simulator.NOT_AVAILABLE);
        }
        try (Simulator simulation = simulation()) {
            assertThat(range(simulation)).containsExactly("kept=2");
        }
    }
}
