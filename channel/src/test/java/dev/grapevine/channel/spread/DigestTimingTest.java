package dev.grapevine.channel.spread;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.BlockDigest;
import dev.grapevine.proto.extension.BlockDigests;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A peer announces a block after one delay, and asks for an announced block after another. */
class DigestTimingTest {
    private static final int SIZE = 10_000;
    private static final int LARGE = 100_000;

    private final VirtualTime world = new VirtualTime(1);
    private final VirtualTime.Node loop = world.newNode();
    private final List<NetworkMember> others = IntStream.range(0, 8)
            .mapToObj(number -> "peer" + number)
            .map(name -> new NetworkMember(new PkiId(hash(name)), name, name, ByteString.EMPTY, 1))
            .toList();
    private final BlockSpread spread = new BlockSpread(loop, 3, new Others(), reason -> {});
    /** The times of the digests and requests that were sent for the current block, in milliseconds since it began. */
    private final List<Long> sent = new ArrayList<>();

    private final List<String> kinds = new ArrayList<>();
    private final Map<PkiId, Duration> roundTrips = new HashMap<>();
    private boolean hasCarriedBulk;
    private boolean isRequested;
    private BlockName block = new BlockName(0, hash("block"));
    private long began;
    private Duration acknowledgement = Duration.ZERO;

    @ParameterizedTest
    @CsvSource({"1, 40", "100, 20"})
    void bothDigestsLeaveTogetherAndLaterWhereAcknowledgementsAreQuick(long roundTrip, long delay) {
        acknowledgement = Duration.ofMillis(roundTrip);

        for (int count = 0; count < 30; count++) {
            nextBlock(() -> spread.ordered(block, SIZE));
        }

        assertThat(sent).containsExactly(delay, delay);
    }

    /** A digest that arrives before its block is a measurement. */
    @ParameterizedTest
    @CsvSource({"0, 130", "30, 30"})
    void aPeerAsksSoonerOnceBlocksHaveCloselyFollowedTheirDigests(int measurements, long patience) {
        PkiId announcer = others.get(0).pkiId();
        PkiId parent = others.get(1).pkiId();
        for (int count = 0; count < measurements; count++) {
            nextBlock(() -> {
                announce(announcer);
                spread.arriving(block, parent, null);
                spread.verified(block, SIZE, parent, null, false);
            });
        }

        nextBlock(() -> announce(announcer));

        assertThat(sent).startsWith(patience);
    }

    @Test
    void aCopyOfALargeBlockIsPromisedFirst() {
        nextBlock(() -> spread.ordered(block, LARGE));

        assertThat(kinds).startsWith("promise", "copy");
    }

    @ParameterizedTest
    @CsvSource({"1, 150", "100, 300", "900, 1000"})
    void aLargeBlockIsRequestedAfterThreeRoundTripsToTheMostDistantPeer(long roundTrip, long wait) {
        roundTrips.put(others.get(0).pkiId(), Duration.ofMillis(1));
        roundTrips.put(others.get(5).pkiId(), Duration.ofMillis(roundTrip));

        nextBlock(() -> announce(others.get(0).pkiId(), digest().setLarge(true)));

        assertThat(sent).startsWith(wait);
    }

    @ParameterizedTest
    @CsvSource({"false, 150", "true, 350"})
    void aPromisedCopyHasLongerToShowBehindOtherData(boolean isBehindData, long wait) {
        roundTrips.put(others.get(0).pkiId(), Duration.ofMillis(100));
        hasCarriedBulk = isBehindData;

        nextBlock(() -> announce(others.get(0).pkiId(), digest().setLarge(true).setFollows(true)));

        assertThat(sent).startsWith(wait);
    }

    @Test
    void aLargeBlockIsRequestedAfterASecondIfNoRoundTripIsKnown() {
        nextBlock(() -> announce(others.get(0).pkiId(), digest().setLarge(true)));
        world.runFor(Duration.ofMillis(499));

        assertThat(sent).containsExactly(1000L);
    }

    @Test
    void aPromiseDelaysAnOfferOnceHoweverOftenItIsRepeated() {
        for (int millis = 0; millis < 1500; millis += 300) {
            loop.schedule(Duration.ofMillis(millis), () -> {
                announce(others.get(0).pkiId(), digest().setLarge(true).setFollows(true));
                announce(others.get(1).pkiId(), digest().setLarge(true).setRoute(Route.getDefaultInstance()));
            });
        }
        nextBlock(() -> {});
        world.runFor(Duration.ofMillis(500));

        assertThat(sent).startsWith(500L);
    }

    @Test
    void anOfferIsNotTakenUpWhileStateTransferExpectsTheBlock() {
        isRequested = true;
        nextBlock(() -> announce(others.get(0).pkiId(), digest().setRoute(Route.getDefaultInstance())));
        assertThat(kinds).isEmpty();

        isRequested = false;
        world.runFor(Duration.ofSeconds(1));

        assertThat(kinds).startsWith("request");
    }

    private void nextBlock(Runnable beginning) {
        block = new BlockName(block.number() + 1, block.headerHash());
        began = world.nanoTime();
        sent.clear();
        loop.execute(beginning);
        world.runFor(Duration.ofSeconds(1));
    }

    private void announce(PkiId by) {
        announce(by, digest());
    }

    private BlockDigest.Builder digest() {
        return BlockDigest.newBuilder().setNumber(block.number()).setHeaderHash(block.headerHash());
    }

    private void announce(PkiId by, BlockDigest.Builder digest) {
        spread.announced(BlockDigests.newBuilder().addDigest(digest).build(), by);
    }

    private static ByteString hash(String text) {
        return Sha256.of(ByteString.copyFromUtf8(text));
    }

    /** These peers acknowledge each copy of a block, and answer nothing else. */
    private final class Others implements Audience {
        @Override
        public void send(SignedGossipMessage message, PkiId peer) {
            kinds.add("copy");
            loop.schedule(acknowledgement, () -> announce(peer));
        }

        @Override
        public void send(Extension extension, PkiId peer) {
            sent.add(Math.round((world.nanoTime() - began) / 1e6));
            boolean isPromise =
                    extension.getBlockDigests().getDigestList().stream().anyMatch(BlockDigest::getFollows);
            kinds.add(isPromise ? "promise" : extension.hasBlockRequest() ? "request" : "digest");
        }

        @Override
        public boolean isRequested(long number) {
            return isRequested;
        }

        @Override
        public Optional<Duration> roundTripTo(PkiId peer) {
            return Optional.ofNullable(roundTrips.get(peer));
        }

        @Override
        public boolean hasCarriedBulk(PkiId peer) {
            return hasCarriedBulk;
        }

        @Override
        public PkiId self() {
            return new PkiId(hash("self"));
        }

        @Override
        public List<NetworkMember> capable() {
            return others;
        }

        @Override
        public List<NetworkMember> plain() {
            return List.of();
        }

        @Override
        public boolean isAlive(PkiId peer) {
            return true;
        }

        @Override
        public boolean isLinked(PkiId peer) {
            return true;
        }

        @Override
        public List<PkiId> neighbours() {
            return List.of();
        }

        @Override
        public long heightOf(PkiId peer) {
            return 0;
        }

        @Override
        public void heard(PkiId peer, long height) {}

        @Override
        public long height() {
            return block.number();
        }

        @Override
        public long limit() {
            return -1;
        }

        @Override
        public Optional<SignedGossipMessage> held(BlockName name) {
            return Optional.of(SignedGossipMessage.unsigned(GossipMessage.getDefaultInstance()));
        }
    }
}
