package dev.grapevine.channel.store;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.channel.store.BlockStore.Sighting;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.junit.jupiter.api.Test;

class BlockStoreTest {
    private static final Duration LIFE = Duration.ofSeconds(400);
    private static final ByteString HASH = ByteString.copyFromUtf8("hash");

    private final VirtualTime time = new VirtualTime(1);
    private final HeldBytes memory = new HeldBytes(() -> 100_000);
    private final BlockStore store = new BlockStore(10, 11, memory, time.newNode(), LIFE);

    private static SignedGossipMessage message(long number, int size) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setDataMsg(DataMessage.newBuilder()
                        .setPayload(
                                Payload.newBuilder().setSeqNum(number).setData(ByteString.copyFrom(new byte[size]))))
                .build());
    }

    private boolean add(long number) {
        return store.add(number, HASH, message(number, 100));
    }

    @Test
    void keepsTheWindowBehindTheNewestBlock() {
        LongStream.rangeClosed(1, 50).forEach(this::add);

        assertThat(store.numbers()).containsExactly(40L, 41L, 42L, 43L, 44L, 45L, 46L, 47L, 48L, 49L, 50L);
        assertThat(store.sighting(39, HASH)).isEqualTo(Sighting.TOO_OLD);
        assertThat(add(39)).isFalse();
    }

    @Test
    void givesUpALargeBlockWhenItsMemoryIsNeeded() {
        boolean[] isShort = {false};
        HeldBytes ample = new HeldBytes(new MemoryBudget() {
            @Override
            public long ofEachKind() {
                return AMPLE.ofEachKind();
            }

            @Override
            public boolean isShort() {
                return isShort[0];
            }
        });
        BlockStore held = new BlockStore(10, 11, ample, time.newNode(), LIFE);
        held.add(1, HASH, message(1, LargeArrays.LARGE));
        held.add(2, HASH, message(2, 100));
        time.runFor(Duration.ofSeconds(5));
        assertThat(held.numbers()).containsExactly(1L, 2L);

        isShort[0] = true;
        time.runFor(LargeArrays.RETRY);
        assertThat(held.numbers()).containsExactly(2L);
    }

    @Test
    void takesALateBlockWithinTheWindow() {
        add(20);

        assertThat(add(10)).isTrue();
        assertThat(store.numbers()).containsExactly(10L, 20L);
    }

    @Test
    void tellsADuplicateFromALie() {
        add(7);

        assertThat(store.sighting(7, HASH)).isEqualTo(Sighting.SEEN);
        assertThat(store.sighting(7, ByteString.copyFromUtf8("other"))).isEqualTo(Sighting.CONFLICTING);
        assertThat(add(7)).isFalse();
    }

    @Test
    void offersABlockNoMoreAfterItsLifeAndTakesItAgainAfterTwice() {
        add(7);

        time.runFor(LIFE.plusSeconds(5));
        assertThat(store.get(7)).isEmpty();
        assertThat(store.numbers()).isEmpty();
        assertThat(store.sighting(7, HASH)).isEqualTo(Sighting.SEEN);

        time.runFor(LIFE);
        assertThat(add(7)).isTrue();
    }

    @Test
    void letsGoOfTheOldestBytesButRemembersThem() {
        LongStream.rangeClosed(1, 4).forEach(number -> store.add(number, HASH, message(number, 40_000)));

        assertThat(store.numbers()).containsExactly(3L, 4L);
        assertThat(store.sighting(1, HASH)).isEqualTo(Sighting.SEEN);
        assertThat(store.remembers(1)).isTrue();
    }

    @Test
    void leavesTheMemoryOfAnIdleChannelToABusyOne() {
        BlockStore idle = new BlockStore(10, 11, memory, time.newNode(), LIFE);
        idle.add(1, HASH, message(1, 40_000));
        idle.add(2, HASH, message(2, 40_000));

        LongStream.rangeClosed(1, 2).forEach(number -> store.add(number, HASH, message(number, 40_000)));

        assertThat(idle.numbers()).isEmpty();
        assertThat(idle.remembers(2)).isTrue();
        assertThat(store.numbers()).containsExactly(1L, 2L);
    }

    @Test
    void givesItsMemoryBackWhenItStops() {
        store.add(1, HASH, message(1, 90_000));
        store.stop();

        BlockStore next = new BlockStore(10, 11, memory, time.newNode(), LIFE);
        next.add(1, HASH, message(1, 45_000));
        next.add(2, HASH, message(2, 45_000));

        assertThat(next.numbers()).containsExactly(1L, 2L);
    }

    @Test
    void holdsTheNewestBlockEvenIfItAloneIsTooLarge() {
        store.add(1, HASH, message(1, 200_000));

        assertThat(store.get(1)).isPresent();
    }

    @Test
    void takesALateBlockThatIsFartherBehindThanWhatItHolds() {
        BlockStore wide = new BlockStore(100, 3, memory, time.newNode(), LIFE);
        LongStream.rangeClosed(20, 40).forEach(number -> wide.add(number, HASH, message(number, 100)));

        assertThat(wide.numbers()).containsExactly(38L, 39L, 40L);
        assertThat(wide.sighting(25, HASH)).isEqualTo(Sighting.SEEN);
        assertThat(wide.sighting(10, HASH)).isEqualTo(Sighting.NEW);
        assertThat(wide.add(10, HASH, message(10, 100))).isTrue();
        assertThat(wide.sighting(10, HASH)).isEqualTo(Sighting.SEEN);
    }

    @Test
    void neverGrowsBeyondItsWindow() {
        forAll(inputs -> {
            List<Long> numbers = inputs.list(inputs::longValue);
            for (long number : numbers) {
                add(number);
            }
            assertThat(store.numbers()).hasSizeLessThanOrEqualTo(11);
        });
    }
}
