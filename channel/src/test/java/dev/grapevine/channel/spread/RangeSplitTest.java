package dev.grapevine.channel.spread;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.spread.RangeSplit.Chunk;
import dev.grapevine.channel.spread.RangeSplit.Placed;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Dividing the ring: nobody falls between two chunks, and nobody is in two. */
class RangeSplitTest {
    private static NetworkMember member(long place) {
        PkiId peer =
                new PkiId(ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, place)));
        return new NetworkMember(peer, "", "", ByteString.EMPTY, 1);
    }

    private static Set<Long> union(Set<Long> some, Set<Long> others) {
        Set<Long> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private static PeerRing ring(Set<Long> places) {
        return new PeerRing(places.stream().map(RangeSplitTest::member).toList());
    }

    @Test
    void chunksCoverExactlyTheIntervalAndFollowEachOther() {
        forAll(inputs -> {
            Set<Long> places = inputs.set(1, 60, inputs::longValue);
            int parts = inputs.integer(1, 10);
            long place = inputs.longValue();
            RingInterval interval = RingInterval.allBut(place);
            List<Placed> members = ring(places).within(interval);
            if (members.isEmpty()) {
                return;
            }
            List<Chunk> chunks = RangeSplit.split(interval, members, parts, all -> 0);

            assertThat(chunks).hasSize(Math.min(parts, members.size()));
            long next = interval.first();
            long covered = 0;
            for (Chunk chunk : chunks) {
                assertThat(chunk.interval().first()).isEqualTo(next);
                next += chunk.interval().length();
                covered += chunk.interval().length();
            }
            assertThat(covered).isEqualTo(interval.length());
        });
    }

    @Test
    void everyPeerIsInTheIntervalOfItsChunkAndOfNoOther() {
        forAll(inputs -> {
            Set<Long> places = inputs.set(1, 60, inputs::longValue);
            int parts = inputs.integer(1, 10);
            long place = inputs.longValue();
            List<Placed> members = ring(places).within(RingInterval.allBut(place));
            if (members.isEmpty()) {
                return;
            }
            List<Chunk> chunks = RangeSplit.split(RingInterval.allBut(place), members, parts, all -> 0);

            for (Placed member : members) {
                assertThat(chunks)
                        .filteredOn(chunk -> chunk.interval().contains(member.position()))
                        .singleElement()
                        .satisfies(chunk -> assertThat(chunk.members()).contains(member.member()));
            }
            int smallest = chunks.stream()
                    .mapToInt(chunk -> chunk.members().size())
                    .min()
                    .orElseThrow();
            assertThat(chunks).allSatisfy(chunk -> assertThat(chunk.members()).hasSizeBetween(smallest, smallest + 1));
        });
    }

    @Test
    void whenAllSeeTheSameEachPeerIsReachedOnce() {
        forAll(inputs -> {
            Set<Long> places = inputs.set(1, 60, inputs::longValue);
            int parts = inputs.integer(1, 10);
            PeerRing ring = ring(places);
            List<Placed> members = ring.within(RingInterval.allFrom(1));
            Map<PkiId, Integer> reached = new TreeMap<>();

            descend(RingInterval.allFrom(1), ring, parts, reached);

            assertThat(reached).hasSize(members.size());
            assertThat(reached.values()).allMatch(times -> times == 1);
        });
    }

    @Test
    void whoeverIsLinkedTheChunksCoverTheIntervalAndEachHasOneAtItsHeadIfThereAreEnough() {
        forAll(inputs -> {
            Set<Long> places = inputs.set(1, 60, inputs::longValue);
            Set<Long> linked = inputs.set(0, 60, inputs::longValue);
            int parts = inputs.integer(1, 10);
            long place = inputs.longValue();
            RingInterval interval = RingInterval.allBut(place);
            List<Placed> members = ring(union(places, linked)).within(interval);
            if (members.isEmpty()) {
                return;
            }
            List<Chunk> chunks = RangeSplit.split(
                    interval, members, parts, member -> linked.contains(PeerRing.place(member.pkiId())) ? 0 : 1);

            long near = members.stream()
                    .filter(each -> linked.contains(each.position()))
                    .count();
            assertThat(chunks).hasSize(Math.min(parts, members.size()));
            assertThat(chunks.stream().flatMap(chunk -> chunk.members().stream()))
                    .containsExactlyInAnyOrderElementsOf(
                            members.stream().map(Placed::member).toList());
            assertThat(chunks.stream()
                            .mapToLong(chunk -> chunk.interval().length())
                            .sum())
                    .isEqualTo(interval.length());
            assertThat(chunks)
                    .filteredOn(chunk -> linked.contains(
                            PeerRing.place(chunk.members().get(0).pkiId())))
                    .hasSizeGreaterThanOrEqualTo((int) Math.min(near, chunks.size()));
        });
    }

    /** The head of an interval knows nothing of those above; its own place divides what it gets. */
    private static void descend(RingInterval interval, PeerRing all, int parts, Map<PkiId, Integer> reached) {
        for (Chunk chunk : RangeSplit.split(interval, all.within(interval), parts, any -> 0)) {
            PkiId head = chunk.members().get(0).pkiId();
            reached.merge(head, 1, Integer::sum);
            long place = PeerRing.place(head);
            descend(chunk.interval().before(place), all, parts, reached);
            descend(chunk.interval().behind(place), all, parts, reached);
        }
    }
}
