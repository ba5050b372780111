package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.state.ZoneBorder.Way;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This peer waits for block 1, and has just heard that a peer outside its zone has 100 blocks. */
class ZoneBorderTest implements ChannelPeers {
    private static final PkiId INSIDE =
            ModelledCrypto.identity(Chain.ORG, "inside").pkiId();
    private static final PkiId OUTSIDE =
            ModelledCrypto.identity(Chain.ORG, "outside").pkiId();
    private static final long HEIGHT = 100;

    enum Role {
        UNLABELLED,
        ENTRANCE,
        MEMBER
    }

    enum Sibling {
        LACKS_IT,
        HAS_IT,
        HAS_PRUNED_IT,
        HAS_FAILED,
        ONLY_PROMISES_IT
    }

    enum Stream {
        NONE,
        MOVING,
        TRICKLING,
        SILENT
    }

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node node = time.newNode();
    private final PayloadBuffer buffer = new PayloadBuffer(1, 1000, new SharedBytes(MemoryBudget.AMPLE), () -> {});
    private final StreamClaim claim = new StreamClaim();
    private final GapSightings sightings = new GapSightings();
    private final Sources sources = new Sources(this, node);
    private final ZoneBorder border = new ZoneBorder(node, this, buffer, claim, sightings);
    private Role role = Role.MEMBER;
    private Sibling sibling = Sibling.LACKS_IT;

    @BeforeEach
    void hearHeight() {
        sightings.add(HEIGHT, node.nanoTime());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # role,     sibling,          stream,    block, after ms, way
            UNLABELLED, HAS_IT,           NONE,      1,     0,        ANYWHERE
            ENTRANCE,   LACKS_IT,         NONE,      1,     0,        ANYWHERE
            ENTRANCE,   LACKS_IT,         SILENT,    1,     600,      ANYWHERE
            ENTRANCE,   HAS_IT,           NONE,      1,     9000,     ZONE
            ENTRANCE,   LACKS_IT,         TRICKLING, 1,     1900,     ZONE
            ENTRANCE,   LACKS_IT,         TRICKLING, 1,     2000,     RACE
            ENTRANCE,   LACKS_IT,         TRICKLING, 50,    9000,     ZONE
            ENTRANCE,   LACKS_IT,         MOVING,    50,    1900,     ZONE
            ENTRANCE,   LACKS_IT,         MOVING,    50,    2000,     ANYWHERE
            MEMBER,     LACKS_IT,         NONE,      1,     2900,     ZONE
            MEMBER,     LACKS_IT,         NONE,      1,     3000,     RACE
            MEMBER,     LACKS_IT,         NONE,      2,     9000,     ZONE
            MEMBER,     LACKS_IT,         MOVING,    50,    9000,     ZONE
            MEMBER,     HAS_IT,           NONE,      1,     9000,     ZONE
            MEMBER,     HAS_PRUNED_IT,    NONE,      1,     3000,     RACE
            MEMBER,     HAS_FAILED,       NONE,      1,     2900,     ZONE
            MEMBER,     HAS_FAILED,       NONE,      1,     3000,     RACE
            MEMBER,     ONLY_PROMISES_IT, NONE,      1,     3000,     RACE
            """)
    void lagOverridesTheLabel(Role ours, Sibling theirs, Stream stream, long block, long millis, Way way) {
        role = ours;
        sibling = theirs;
        if (sibling == Sibling.HAS_FAILED) {
            sources.offers().get(0).source().score().silent(node.nanoTime());
        }
        if (stream != Stream.NONE) {
            claim.begin(1, node.nanoTime());
            claim.watch(() -> stream == Stream.TRICKLING);
        }
        if (stream != Stream.MOVING) {
            claim.claim(HEIGHT, node.nanoTime());
        }

        time.runFor(Duration.ofMillis(millis));

        assertThat(border.wayTo(block, sources.offers())).isEqualTo(way);
    }

    @Test
    void eachWinLetsOneMoreBlockRaceUntilTheZoneBringsTheAwaitedOne() {
        time.runFor(border.untilChange().map(Duration::ofNanos).orElseThrow());
        race();
        border.arrived(BlockSource.STATE_TRANSFER, 1, sources::offers);
        assertThat(border.racers()).contains(new BlockRange(1, 2));

        border.arrived(BlockSource.GOSSIP, 9, sources::offers);
        assertThat(border.racers()).contains(new BlockRange(1, 2));

        border.arrived(BlockSource.GOSSIP, 1, sources::offers);
        assertThat(border.racers()).contains(new BlockRange(1, 1));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # first copy,     sibling by then, response ms,   least pause, longest pause
            GOSSIP,           LACKS_IT,        0,             750,         1000
            ORDERING_SERVICE, LACKS_IT,        0,             750,         1000
            STATE_TRANSFER,   HAS_IT,          0,             750,         1000
            GOSSIP,           LACKS_IT,        500,           4500,        4500
            GOSSIP,           LACKS_IT,        2000,          60000,       60000
            """)
    void aLostRaceIsFollowedByAPause(BlockSource first, Sibling byThen, long slowFor, long least, long longest) {
        time.runFor(Duration.ofSeconds(3));
        race();
        sibling = byThen;

        border.arrived(first, 1, sources::offers);
        if (slowFor > 0) {
            long askedAt = node.nanoTime() - Duration.ofMillis(slowFor).toNanos();
            border.arrivesSlowly(new Fetch(1, outside().source(), new BlockRange(1, 1), 1, askedAt, 1));
        }

        time.runFor(Duration.ofMillis(least - 1));
        assertThat(border.racers()).isEmpty();
        time.runFor(Duration.ofMillis(longest - least + 1));
        assertThat(border.racers()).contains(new BlockRange(1, 1));
    }

    private void race() {
        border.raced(border.racers().orElseThrow(), outside(), sources.offers());
    }

    private Sources.Offer outside() {
        return sources.offers().get(1);
    }

    @Override
    public List<Candidate> peers() {
        long height = sibling == Sibling.LACKS_IT ? 1 : HEIGHT;
        return List.of(
                new Candidate(INSIDE, height, sibling == Sibling.HAS_PRUNED_IT ? 90 : 0, true, 1),
                new Candidate(OUTSIDE, HEIGHT, 0, true, 1));
    }

    @Override
    public boolean isInZone(Candidate peer) {
        return peer.pkiId().equals(INSIDE);
    }

    @Override
    public boolean hasZones() {
        return role != Role.UNLABELLED;
    }

    @Override
    public boolean isEntrance() {
        return role == Role.ENTRANCE;
    }

    @Override
    public boolean isPushing(PkiId peer, long number) {
        return peer.equals(INSIDE) && sibling == Sibling.ONLY_PROMISES_IT;
    }

    @Override
    public void send(SignedGossipMessage message, PkiId peer) {
        throw new AssertionError("the border only decides");
    }
}
