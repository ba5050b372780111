package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekNextCommit;
import org.hyperledger.fabric.protos.orderer.SeekOldest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.junit.jupiter.api.Test;

class SeekRangeTest {
    private static final long HEIGHT = 7;
    private static final long NEVER = -1;
    private static final SeekPosition OLDEST =
            SeekPosition.newBuilder().setOldest(SeekOldest.getDefaultInstance()).build();
    private static final SeekPosition NEWEST =
            SeekPosition.newBuilder().setNewest(SeekNewest.getDefaultInstance()).build();
    private static final SeekPosition NEXT = SeekPosition.newBuilder()
            .setNextCommit(SeekNextCommit.getDefaultInstance())
            .build();

    @Test
    void resolvesPositionsAgainstTheChain() {
        assertThat(range(OLDEST, NEWEST)).isEqualTo(new SeekRange(0, 6, false));
        assertThat(range(NEWEST, NEWEST)).isEqualTo(new SeekRange(6, 6, false));
        assertThat(range(OLDEST, OLDEST)).isEqualTo(new SeekRange(0, 0, false));
        assertThat(range(number(3), number(NEVER))).isEqualTo(new SeekRange(3, NEVER, false));
        assertThat(range(NEXT, number(9))).isEqualTo(new SeekRange(7, 9, false));
    }

    @Test
    void aStopByNumberBeforeTheStartIsRefused() {
        assertThat(SeekRange.of(seek(number(3), number(2)), 0, HEIGHT).isAccepted())
                .isFalse();
    }

    @Test
    void anyOtherStopBeforeTheStartNeverComes() {
        assertThat(range(NEXT, NEWEST)).isEqualTo(new SeekRange(7, NEVER, false));
    }

    @Test
    void theNextCommitAndAnEmptyPositionAreNoStops() {
        for (SeekPosition stop : List.of(NEXT, SeekPosition.getDefaultInstance())) {
            assertThat(SeekRange.of(seek(OLDEST, stop), 0, HEIGHT).isAccepted()).isFalse();
            assertThat(SeekRange.of(seek(number(3), stop), 0, HEIGHT).isAccepted())
                    .isFalse();
        }
    }

    @Test
    void aSeekNeedsAStartAndAStop() {
        assertThat(SeekRange.of(SeekInfo.newBuilder().setStart(OLDEST).build(), 0, HEIGHT)
                        .isAccepted())
                .isFalse();
        assertThat(SeekRange.of(SeekInfo.newBuilder().setStop(OLDEST).build(), 0, HEIGHT)
                        .isAccepted())
                .isFalse();
    }

    @Test
    void theVeryNextBlockIsReachableAndTheOneAfterIsNot() {
        assertThat(SeekRange.isReachable(number(HEIGHT), 0, HEIGHT)).isTrue();
        assertThat(SeekRange.isReachable(number(HEIGHT + 1), 0, HEIGHT)).isFalse();
        assertThat(SeekRange.isReachable(number(NEVER), 0, HEIGHT)).isFalse();
        assertThat(SeekRange.isReachable(NEXT, 0, HEIGHT)).isTrue();
        assertThat(SeekRange.isReachable(SeekPosition.getDefaultInstance(), 0, HEIGHT))
                .isFalse();
    }

    @Test
    void blocksOfASnapshotCannotBeReached() {
        assertThat(SeekRange.isReachable(number(4), 5, HEIGHT)).isFalse();
        assertThat(SeekRange.isReachable(OLDEST, 5, HEIGHT)).isFalse();
        assertThat(SeekRange.isReachable(number(5), 5, HEIGHT)).isTrue();
        assertThat(SeekRange.of(seek(NEWEST, NEWEST), HEIGHT, HEIGHT).value())
                .isEqualTo(new SeekRange(HEIGHT, HEIGHT, false));
    }

    private static SeekRange range(SeekPosition start, SeekPosition stop) {
        return SeekRange.of(seek(start, stop), 0, HEIGHT).value();
    }

    private static SeekInfo seek(SeekPosition start, SeekPosition stop) {
        return SeekInfo.newBuilder().setStart(start).setStop(stop).build();
    }

    private static SeekPosition number(long number) {
        return SeekPosition.newBuilder()
                .setSpecified(SeekSpecified.newBuilder().setNumber(number))
                .build();
    }
}
