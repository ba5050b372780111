package dev.grapevine.state;

import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a block may be requested from outside this peer's zone. A label is a preference, and lag overrides it: a block is <em>overdue</em>
 * if another peer had it some seconds ago, and may then come from anywhere. The entrance waits less than the others, so that they need not ask.
 *
 * <p>The lag may be due to a full line, which further copies would only slow down. So a request for an overdue block is a <em>race</em> against the
 * zone and the stream, and begins with one block. After each race that the outside wins, one more block may race, and none has to be overdue. After a
 * race that it loses, the peer pauses. If the needless copy is still arriving after two seconds, the line is full, and the pause is the longest one.
 */
final class ZoneBorder {
    private static final Duration OVERDUE_AT_ENTRANCE = Duration.ofSeconds(2);
    private static final Duration OVERDUE = Duration.ofSeconds(3);

    /** A large block takes a while on any line, so only a copy that takes this long shows a full one. */
    private static final Duration ON_FULL_LINE = Duration.ofSeconds(2);

    /** A needless copy that is faster still occupies the line, so the next race begins only after this many times its duration. */
    private static final int COPY_TIMES = 10;

    /** The jitter keeps a faulty member from timing its blocks so that it just wins each race. */
    private static final Backoff PAUSE = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1), 4, 0.25);

    /** The ways to get a missing block. */
    enum Way {
        /** Only the zone's peers may be asked. */
        ZONE,
        /** Any peer may be asked, although the zone or the stream may still bring the block. */
        RACE,
        /** Any peer may be asked. */
        ANYWHERE
    }

    /** @param zoneHadIt whether a peer of the zone claimed to have the block at the start */
    private record Race(long number, Source asked, boolean zoneHadIt) {}

    private final Scheduler scheduler;
    private final ChannelPeers peers;
    private final PayloadBuffer buffer;
    private final StreamClaim stream;
    private final GapSightings sightings;

    private final Map<Long, Race> races = new HashMap<>();
    private @Nullable Race lost;
    private long wins;
    private int losses;
    private long pausedUntil;

    ZoneBorder(
            Scheduler scheduler, ChannelPeers peers, PayloadBuffer buffer, StreamClaim stream, GapSightings sightings) {
        this.scheduler = scheduler;
        this.peers = peers;
        this.buffer = buffer;
        this.stream = stream;
        this.sightings = sightings;
    }

    /** Returns the way to a block that the stream has no claim on, or that is {@linkplain #mayRace allowed to race}. */
    Way wayTo(long number, List<Sources.Offer> offers) {
        if (!peers.hasZones()) {
            return Way.ANYWHERE;
        }
        if (inZone(offers).anyMatch(offer -> isReliable(offer, number))) {
            return Way.ZONE;
        }
        long now = scheduler.nanoTime();
        boolean isEntrance = peers.isEntrance();
        if (isEntrance && !stream.willBring(number, now)) {
            return Way.ANYWHERE;
        }
        if (mayRace(number)) {
            return Way.RACE;
        }
        // A stream that moves will skip the blocks beyond its claim, so they cross the line only once.
        return isEntrance && isOverdue(number) && stream.isMoving(now) ? Way.ANYWHERE : Way.ZONE;
    }

    /** A race goes to a peer outside if one has the block, because the zone's peers have failed to bring it. */
    List<Sources.Offer> sources(Way way, long number, List<Sources.Offer> offers) {
        if (way == Way.ZONE) {
            return inZone(offers).toList();
        }
        List<Sources.Offer> outside = offers.stream()
                .filter(offer -> !peers.isInZone(offer.candidate()) && offer.has(number))
                .toList();
        return way == Way.RACE && !outside.isEmpty() ? outside : offers;
    }

    /** Returns the sources whose responses do not cross the zone's line; none without zones. */
    Set<Source> near(Supplier<List<Sources.Offer>> offers) {
        return peers.hasZones()
                ? inZone(offers.get()).map(Sources.Offer::source).collect(Collectors.toSet())
                : Set.of();
    }

    private Stream<Sources.Offer> inZone(List<Sources.Offer> offers) {
        return offers.stream().filter(offer -> peers.isInZone(offer.candidate()));
    }

    /** Whether a request to this peer is possible, and it has kept its word so far. */
    private boolean isReliable(Sources.Offer offer, long number) {
        Source source = offer.source();
        return offer.has(number)
                && source.overdue() == 0
                && source.score().failures() == 0
                && !peers.isPushing(source.peer(), number);
    }

    private boolean zoneClaims(long number, List<Sources.Offer> offers) {
        return inZone(offers)
                .anyMatch(offer ->
                        offer.has(number) || peers.isPushing(offer.source().peer(), number));
    }

    /** Whether the next block should race, but only peers of the zone have it, which have failed to bring it. An orderer is then the outside. */
    boolean lacksRival(Supplier<List<Sources.Offer>> current) {
        long next = buffer.next();
        if (racers().isEmpty() || buffer.holds(next)) {
            return false;
        }
        List<Sources.Offer> offers = current.get();
        return zoneClaims(next, offers)
                && offers.stream()
                        .noneMatch(
                                offer -> peers.isInZone(offer.candidate()) ? isReliable(offer, next) : offer.has(next));
    }

    boolean isOverdue(long number) {
        return Long.compareUnsigned(number, overdueEnd()) < 0;
    }

    private long overdueEnd() {
        return sightings.endBy(scheduler.nanoTime() - patience());
    }

    private long patience() {
        return isWinning() ? 0 : (peers.isEntrance() ? OVERDUE_AT_ENTRANCE : OVERDUE).toNanos();
    }

    boolean isWinning() {
        return wins > 0;
    }

    private boolean isPaused() {
        return losses > 0 && scheduler.nanoTime() - pausedUntil < 0;
    }

    /** Returns the blocks that may race now. They begin with the one that the chain waits for. */
    Optional<BlockRange> racers() {
        long next = buffer.next();
        if (!peers.hasZones() || isPaused() || !isOverdue(next)) {
            return Optional.empty();
        }
        long overdue = overdueEnd() - next;
        return Optional.of(new BlockRange(next, next + (Long.compareUnsigned(wins, overdue) < 0 ? wins : overdue - 1)));
    }

    private boolean mayRace(long number) {
        return racers().filter(range -> range.contains(number)).isPresent();
    }

    /** Notes a request that was sent as a {@link Way#RACE}. A loss against a source that keeps failing would say nothing about the line. */
    void raced(BlockRange range, Sources.Offer asked, List<Sources.Offer> offers) {
        races.keySet().removeIf(number -> Long.compareUnsigned(number, buffer.next()) < 0);
        if (!peers.isInZone(asked.candidate()) && !asked.source().score().isDoubtful()) {
            for (long number = range.first(); range.contains(number); number++) {
                races.put(number, new Race(number, asked.source(), zoneClaims(number, offers)));
            }
        }
    }

    /** Notes a verified block before the buffer takes it. A race is also lost if the zone has got the block meanwhile, and not yet passed it on. */
    void arrived(BlockSource source, long number, Supplier<List<Sources.Offer>> offers) {
        Race race = races.remove(number);
        if (Long.compareUnsigned(number, buffer.next()) < 0 || buffer.holds(number)) {
            return;
        }
        if (race == null) {
            wins = number == buffer.next() ? 0 : wins;
            losses = isPaused() || isOverdue(number) ? losses : 0;
        } else if (source == BlockSource.STATE_TRANSFER && (race.zoneHadIt() || !zoneClaims(number, offers.get()))) {
            wins++;
            losses = 0;
        } else {
            wins = 0;
            races.clear();
            lost = race;
            losses++;
            pauseFor(PAUSE.after(losses, scheduler.random()));
        }
    }

    /** Notes that the response to this request is arriving slowly. The longer a needless copy takes, the longer the pause. */
    void arrivesSlowly(Fetch fetch) {
        if (lost == null || lost.asked() != fetch.source() || !fetch.range().contains(lost.number())) {
            return;
        }
        long taken = scheduler.nanoTime() - fetch.sentAt();
        long until = fetch.sentAt() + COPY_TIMES * taken;
        if (taken >= ON_FULL_LINE.toNanos()) {
            lost = null;
            pauseFor(PAUSE.longest());
        } else if (until - pausedUntil > 0) {
            pausedUntil = until;
        }
    }

    private void pauseFor(Duration time) {
        pausedUntil = scheduler.nanoTime() + time.toNanos();
    }

    /** Returns the nanoseconds until a pause ends or a further block is overdue; empty if neither will happen. */
    Optional<Long> untilChange() {
        if (!peers.hasZones()) {
            return Optional.empty();
        }
        long now = scheduler.nanoTime();
        if (isPaused()) {
            return Optional.of(pausedUntil - now);
        }
        long since = now - patience();
        return sightings.firstAfter(since).stream().mapToObj(at -> at - since).findFirst();
    }
}
