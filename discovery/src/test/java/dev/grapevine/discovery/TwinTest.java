package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A second process has the identity of the member n1, over the production links. */
@Tag("full")
class TwinTest {
    private static final Duration SOON = Duration.ofSeconds(5);

    enum End {
        LEAVES,
        KILLED,
        VANISHES
    }

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (int size : List.of(2, 5)) {
            for (String advertised : List.of("n1:7051", "twin0:7051")) {
                for (End end : End.values()) {
                    for (int seconds : List.of(1, 3, 35)) {
                        cases.add(Arguments.of(cases.size(), size, advertised, end, Duration.ofSeconds(seconds)));
                    }
                }
            }
        }
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theMemberIsSeenAgainOnceItsTwinHasGone(int seed, int size, String advertised, End end, Duration life) {
        Members members = new Members(seed, size);
        LinkedNode twin = members.twin(0, advertised);
        members.time.runFor(life);

        end(twin, end);

        members.agreeAfter(SOON);
    }

    @ParameterizedTest
    @CsvSource({"2,LEAVES", "2,KILLED", "2,VANISHES", "5,LEAVES", "5,KILLED", "5,VANISHES"})
    void theTwinTakesOverOnceTheMemberHasGone(int size, End end) {
        Members members = new Members(1, size);
        LinkedNode twin = members.twin(0, "twin0:7051");
        members.time.runFor(Duration.ofSeconds(15));

        end(members.nodes.set(1, twin), end);

        members.agreeAfter(Duration.ofSeconds(8));
    }

    @ParameterizedTest
    @CsvSource({"2,1,n1:7051", "5,1,twin0:7051", "5,2,n1:7051"})
    void liveTwinsDoNotRaceAndTheSurvivorFallsQuiet(int size, int count, String advertised) {
        Members members = new Members(1, size);
        List<LinkedNode> twins = IntStream.range(0, count)
                .mapToObj(i -> members.twin(i, advertised))
                .toList();
        // The third claim begins after about 100 s, and lasts for two minutes.
        members.time.runFor(Duration.ofMinutes(2));
        LinkedNode member = members.nodes.get(1);
        long incarnation = member.incarnations.last();

        members.time.runFor(Duration.ofSeconds(80));
        assertThat(member.incarnations.last()).isEqualTo(incarnation);

        twins.forEach(twin -> end(twin, End.KILLED));
        members.time.runFor(Duration.ofMinutes(1));
        Discovery observer = members.nodes.get(0).discovery;
        var held = observer.membership().aliveMessages().subList(0, size - 1);
        members.agreeAfter(Duration.ZERO);
        assertThat(observer.membership().aliveMessages()).containsAll(held);
    }

    private static void end(LinkedNode node, End end) {
        if (end == End.LEAVES) {
            node.loop.execute(() -> {
                node.discovery.stop();
                node.comm.stop();
                node.loop.stop();
            });
        } else {
            node.transport.kill(end == End.KILLED ? DeadAddress.REFUSES : DeadAddress.SILENT);
            node.loop.stop();
        }
    }

    private static final class Members implements NetworkModel {
        final VirtualTime time;
        final MemoryNetwork network = new MemoryNetwork(this);
        final List<LinkedNode> nodes = new ArrayList<>();

        Members(long seed, int size) {
            time = new VirtualTime(seed);
            IntStream.range(0, size).forEach(i -> nodes.add(new LinkedNode(time, network, "n" + i)));
            time.runFor(Duration.ofSeconds(30));
        }

        @Override
        public Duration latency(Place from, Place to, int bytes) {
            return Duration.ofMillis(2);
        }

        @Override
        public boolean isReachable(Place from, Place to) {
            return true;
        }

        LinkedNode twin(int number, String advertised) {
            LinkedNode twin = new LinkedNode(
                    time,
                    network,
                    "n1",
                    "twin" + number + ":7051",
                    DiscoveryConfig.of(SettingValues.DEFAULTS
                            .with(MembershipKeys.ENDPOINT, advertised)
                            .with(MembershipKeys.BOOTSTRAP, List.of("n0:7051"))));
            twin.discovery.updateMetadata(ByteString.copyFromUtf8("twin"));
            return twin;
        }

        /** All see each other after this time, n1 with its own address and metadata, and that lasts. */
        void agreeAfter(Duration wait) {
            time.runFor(wait);
            assertThat(agree()).as("agreement after %s", wait).isTrue();
            assertThat(time.runUntil(() -> !agree(), Duration.ofSeconds(10)))
                    .as("a relapse")
                    .isFalse();
        }

        private boolean agree() {
            NetworkMember member = nodes.get(1).discovery.membership().self();
            return nodes.stream()
                    .allMatch(node -> node.seesAll(nodes)
                            && node.discovery
                                    .membership()
                                    .lookup(member.pkiId())
                                    .equals(Optional.of(member)));
        }
    }
}
