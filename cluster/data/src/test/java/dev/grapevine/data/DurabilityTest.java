package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Confirmations, churn, and the data of earlier releases. */
@Tag("slow")
class DurabilityTest {
    private final DataNetwork network = new DataNetwork(1, 3);
    private final Peer writer = network.peers.get(0);
    private final Peer other = network.peers.get(1);
    private final Peer third = network.peers.get(2);
    private final List<Integer> having = new ArrayList<>();

    @BeforeEach
    void start() {
        network.run(Duration.ofSeconds(3));
    }

    private void putAndConfirm(String key, int peers) {
        writer.data.confirm(
                Scope.EVERYBODY, writer.write(Statement.of("map/test", key, ByteString.EMPTY)), peers, having::add);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberThatCannotSaveDoesNotConfirm(int member) {
        network.peers.get(member).diskFull = true;

        putAndConfirm("key", 3);
        network.run(Duration.ofSeconds(11));

        assertThat(having).containsExactly(2);
    }

    @Test
    void concurrentConfirmationsShareTheirDiskWrites() {
        network.peers.forEach(peer -> peer.node.setWorkDuration(Duration.ofMillis(10)));

        for (int key = 0; key < 200; key++) {
            putAndConfirm("key" + key, 3);
            network.run(Duration.ofNanos(100_000));
        }
        network.run(Duration.ofSeconds(1));

        assertThat(having).hasSize(200).containsOnly(3);
        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.saves).isBetween(1, 5));
    }

    /** {@code -Ddata.keys=1000000} has so many come and go. */
    @Test
    void keysComeAndGoInBoundedRoomAndStayDeletedForAMemberThatWasAway() {
        writer.put("kept", "1");
        third.put("deleted", "1");
        network.run(Duration.ofMinutes(1));
        network.remove(third);
        writer.delete("deleted");

        for (int first = 0; first < Integer.getInteger("data.keys", 25_000); first += 500) {
            IntStream.range(first, first + 500).forEach(job -> writer.put("job" + job, ""));
            network.run(Duration.ofSeconds(5));
            IntStream.range(first, first + 500).forEach(job -> (job % 2 == 0 ? writer : other).delete("job" + job));
            network.run(Duration.ofSeconds(5));
            assertThat(network.peers).allSatisfy(peer -> {
                assertThat(peer.store().size()).isLessThan(15_000);
                assertThat(peer.store().retired().summaries().stream()
                                .mapToInt(DataContent::getSerializedSize)
                                .sum())
                        .isLessThan(10_000);
                assertThat(peer.load(Scope.EVERYBODY).stream()
                                .mapToInt(DataEntries::getSerializedSize)
                                .sum())
                        .isLessThan(5 << 20);
            });
        }
        assertThat(writer.store().all("map/test")).doesNotContainKey("deleted");
        network.crash(third);
        network.run(Duration.ofMinutes(1));

        assertThat(network.peers)
                .hasSize(3)
                .allSatisfy(peer -> assertThat(peer.map()).containsOnlyKeys("kept"));
    }

    @Test
    void tombstonesStayWhileAMemberOfAnEarlierReleaseNeedsThem() {
        network.earlierReleases.add(other.identity.pkiId());
        IntStream.range(0, 10_000).forEach(job -> writer.delete("job" + job));
        assertThat(writer.store().size()).isEqualTo(10_000);

        network.earlierReleases.clear();
        writer.put("next", "");
        assertThat(writer.store().size()).isEqualTo(5_001);
    }

    @Test
    void oneHeirCarriesAnAdditionAndAConcurrentRemoval() {
        writer.write(SetRule.REMOVAL_WINS.word(true, "set/test", "element", Slot.EMPTY));
        other.write(SetRule.REMOVAL_WINS.word(false, "set/test", "element", Slot.EMPTY));
        network.run(Duration.ofSeconds(1));
        network.remove(writer);
        network.remove(other);
        network.skip(Duration.ofDays(30));
        network.run(Duration.ofMinutes(11));

        Peer late = network.add("late");
        network.run(Duration.ofSeconds(5));

        Slot slot = late.store().get("set/test", "element");
        assertThat(SetRule.ADDITION_WINS.contains(slot, network.now())).isTrue();
        assertThat(SetRule.REMOVAL_WINS.contains(slot, network.now())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aValueOfAnEarlierReleaseIsSetAsideOnlyIfTheOthersWentOnWithoutIt(boolean wentOn) {
        network.remove(third);
        Entry earlier = Words.entry(0, 1, Statement.of("map/test", "old", ByteString.EMPTY));
        DataEntries file =
                MessagePacker.of(Scope.EVERYBODY, List.of(earlier), true).get(0).build();
        third.save(Scope.EVERYBODY, List.of(file));
        network.skip(Duration.ofDays(30));
        if (wentOn) {
            writer.put("new", "");
        }
        network.run(Duration.ofHours(1));

        Peer returned = network.crash(third);
        network.run(Duration.ofMinutes(2));

        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.map()).containsOnlyKeys(wentOn ? "new" : "old"));
        assertThat(returned.aside).isEqualTo(wentOn ? List.of(file) : List.of());
    }
}
