package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Partitions and slow links between two to six peers. The seed chooses the number of peers and all timing. */
@ParameterizedClass
@MethodSource("seeds")
@Tag("full")
class PartitionRecoveryTest {
    private static final Duration RECOVERY = Duration.ofMillis(2500);

    private final long seed;
    private final VirtualTime time;
    private final Model model = new Model();
    private final List<LinkedNode> nodes;

    private static final class Model implements NetworkModel {
        BiPredicate<Place, Place> cut = (from, to) -> false;

        /** Holds up a stream for long after the partition, as TCP's retransmission backoff does. */
        BiPredicate<Place, Place> stalled = (from, to) -> false;

        int lost;

        /** The links carry 4 Mbit/s. */
        @Override
        public Duration latency(Place from, Place to, int bytes) {
            return stalled.test(from, to) ? Duration.ofMinutes(1) : Duration.ofMillis(2 + bytes / 500);
        }

        @Override
        public boolean isReachable(Place from, Place to) {
            boolean isCut = cut.test(from, to);
            lost += isCut ? 1 : 0;
            return !isCut;
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("partition.seeds", 5));
    }

    PartitionRecoveryTest(long seed) {
        this.seed = seed;
        time = new VirtualTime(seed);
        MemoryNetwork network = new MemoryNetwork(model);
        nodes = LongStream.range(0, 2 + seed % 5)
                .mapToObj(i -> new LinkedNode(time, network, "n" + i))
                .toList();
        time.runFor(Duration.ofSeconds(30));
        assertThat(isWhole()).isTrue();
    }

    private boolean isWhole() {
        return nodes.stream()
                .allMatch(node -> node.seesAll(nodes)
                        && nodes.stream()
                                .noneMatch(other -> node.discovery.membership().isSuspected(other.identity.pkiId())));
    }

    private static boolean isOdd(Place place) {
        return place.address().charAt(1) % 2 == 1;
    }

    private static boolean across(Place from, Place to) {
        return isOdd(from) != isOdd(to);
    }

    private void assertRecoversAfter(int seconds, Duration limit) {
        time.runFor(Duration.ofSeconds(seconds).plusMillis(seed * 1777 % 20_000));
        assertThat(isWhole()).as("during the partition").isFalse();
        model.cut = (from, to) -> false;
        model.stalled = (from, to) -> false;
        long healed = time.nanoTime();
        time.runUntil(this::isWhole, Duration.ofMinutes(1));
        assertThat(Duration.ofNanos(time.nanoTime() - healed)).isLessThanOrEqualTo(limit);
    }

    @Test
    void peersMeetSoonAfterAShortPartition() {
        model.cut = PartitionRecoveryTest::across;
        assertRecoversAfter(6, RECOVERY);
    }

    @Test
    void peersMeetSoonAfterAOneWayPartition() {
        model.cut = (from, to) -> isOdd(from) && !isOdd(to);
        // The side that still hears the other finds out later, and it may be the only side that has dialled.
        assertRecoversAfter(6, Duration.ofSeconds(5));
    }

    @Test
    void peersDoNotWaitForStalledConnections() {
        model.stalled = PartitionRecoveryTest::across;
        assertRecoversAfter(10, RECOVERY);
    }

    @Test
    void peersThatHadNoNewsForLongAreNotForgottenDuringAShortPartition() {
        time.runFor(Duration.ofMinutes(10));
        model.cut = PartitionRecoveryTest::across;
        time.runFor(Duration.ofSeconds(30));
        assertThat(nodes)
                .allMatch(node -> node.discovery.membership().alive().size()
                                + node.discovery.membership().dead().size()
                        == nodes.size() - 1);
        assertRecoversAfter(0, RECOVERY);
    }

    @Test
    void peersThatStayDeadAreDialledOnlyOnceInAReconnectInterval() {
        model.cut = (from, to) -> true;
        time.runFor(Duration.ofMinutes(3));
        model.lost = 0;
        time.runFor(Duration.ofSeconds(100));
        assertThat(model.lost).isBetween(1, 5 * nodes.size() * (nodes.size() - 1));
    }

    @Test
    void probesThatWaitBehindBlocksRaiseNoSuspicion() {
        GossipMessage.Builder block = GossipMessage.newBuilder();
        block.getDataMsgBuilder().getPayloadBuilder().setData(ByteString.copyFrom(new byte[4_000_000]));
        LinkedNode sender = nodes.get(0);
        LinkedNode receiver = nodes.get(1);
        sender.loop.execute(() -> sender.comm.send(
                SignedGossipMessage.unsigned(block.build()), new RemotePeer("n1:7051", receiver.identity.pkiId())));

        assertThat(time.runUntil(() -> !isWhole(), Duration.ofSeconds(7))).isFalse();
        assertThat(receiver.comm.isReceiving(sender.identity.pkiId())).isTrue();
        assertThat(time.runUntil(() -> !isWhole(), Duration.ofSeconds(7))).isFalse();
        assertThat(receiver.comm.isReceiving(sender.identity.pkiId())).isFalse();
    }
}
