package dev.grapevine.channel.spread;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.DelayEstimate;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.BlockDigest;
import dev.grapevine.proto.extension.BlockRequest;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The blocks we have heard of and do not have. An announced block is waited for, since the tree is probably bringing it; an offered block is
 * asked for at once, unless a peer has promised a copy. When a peer does not answer in time, the next peer that announced the block is asked. A
 * false announcement costs a small entry and a request to the liar, and keeps nobody else's block from coming.
 */
final class BlockFetcher {
    /** Asking too early fetches the block twice; asking late keeps the others waiting. */
    private static final int PATIENT_DEVIATIONS = 3;

    private final Scheduler scheduler;
    private final Audience audience;
    private final Consumer<String> drop;
    private final DelayEstimate patience = SpreadContext.estimate(PATIENT_DEVIATIONS, SpreadTuning.LEAST_PATIENCE);
    private final DelayEstimate answers;
    private final LargeBlockWait large;
    private final Map<BlockName, AnnouncedBlock> wants = new LinkedHashMap<>();
    private final Map<PkiId, Integer> byDiscoverer = new HashMap<>();

    /** When each of the small blocks was announced that have lately been requested as overdue. */
    private final Map<BlockName, Long> overdue = BoundedMap.ofLastPut(SpreadTuning.HELD);

    BlockFetcher(Scheduler scheduler, Audience audience, DelayEstimate answers, Consumer<String> drop) {
        this.scheduler = scheduler;
        this.audience = audience;
        this.drop = drop;
        this.answers = answers;
        this.large = new LargeBlockWait(audience);
    }

    /** A peer says that it has a block. */
    void announced(BlockName block, PkiId by, BlockDigest digest) {
        AnnouncedBlock want = find(block, by);
        if (want == null) {
            return;
        }
        want.announcedBy(by);
        if (digest.getLarge()) {
            want.markLarge();
        }
        if (digest.hasRoute()) {
            want.handedOver(new AnnouncedBlock.Handed(by, digest.getRoute(), false));
        }
        boolean isOpen = want.stage().takesOffer(want.reliesOn(by));
        if (isOpen && digest.getFollows()) {
            expect(want, by, FetchStage.PROMISED);
        } else if (isOpen && digest.hasRoute()) {
            ask(want, by);
        } else if (!want.alarm().isSet()) {
            want.alarm().set(want.isLarge() ? large.forTree() : patience.late(), () -> due(want));
        }
    }

    /** Whether a large block has taken so long that other peers may ask for it before they hear of our copy. */
    boolean isLate(AnnouncedBlock want) {
        return want.isLarge()
                && scheduler.nanoTime() - want.since() >= large.forOwnCopy().toNanos();
    }

    /** A copy of a block has come and is about to be verified. */
    void arriving(BlockName block, PkiId from, @Nullable Route route) {
        AnnouncedBlock want = find(block, from);
        if (want == null) {
            return;
        }
        if (!want.reliesOn(from) && want.isAnnounced() && !want.isLarge()) {
            patience.observe(scheduler.nanoTime() - want.since());
        }
        for (AnnouncedBlock other : wants.values()) {
            other.compareWith(want, from);
            if (other.isLarge()
                    && other.reliesOn(from)
                    && other.stage().awaitsCopy()
                    && other.mayBeQueued(scheduler.nanoTime())) {
                watch(other);
            }
        }
        want.handedOver(new AnnouncedBlock.Handed(from, route, true));
        want.enter(FetchStage.VERIFYING, from);
        watch(want);
    }

    /** A further copy of a verified block has come. If the block was requested as overdue, this is how long the tree really took. */
    void repeated(BlockName block) {
        Long announced = overdue.remove(block);
        if (announced != null) {
            patience.observe(scheduler.nanoTime() - announced);
        }
    }

    /** The copy that came from a peer is none: another who has announced the block is asked at once, or once there is one. */
    void refused(BlockName block, PkiId from) {
        AnnouncedBlock want = wants.get(block);
        if (want != null && want.reliesOn(from)) {
            want.seek();
            want.enter(FetchStage.REFUSED, from);
            if (want.nextSource() == null) {
                watch(want);
            } else {
                another(want);
            }
        }
    }

    private @Nullable AnnouncedBlock find(BlockName block, PkiId by) {
        AnnouncedBlock known = wants.get(block);
        if (known != null) {
            return known;
        }
        if (!isPlausible(block.number())) {
            drop.accept("implausible-block-number");
            return null;
        }
        if (wants.size() >= SpreadTuning.WANTED || byDiscoverer.getOrDefault(by, 0) >= SpreadTuning.WANTED_PER_PEER) {
            drop.accept("too-many-blocks-announced");
            return null;
        }
        AnnouncedBlock want = new AnnouncedBlock(block, by, scheduler.nanoTime(), new Alarm(scheduler));
        wants.put(block, want);
        byDiscoverer.merge(by, 1, Integer::sum);
        return want;
    }

    /** The first block too far ahead of us to be wanted. */
    long limit() {
        long plausible = audience.height() + SpreadTuning.AHEAD;
        return Long.compareUnsigned(audience.limit(), plausible) < 0 ? audience.limit() : plausible;
    }

    private boolean isPlausible(long number) {
        long distance = number - audience.height();
        return Long.compareUnsigned(distance, SpreadTuning.AHEAD) < 0;
    }

    /** Starts the timer of a block's stage. */
    private void watch(AnnouncedBlock want) {
        Duration time = switch (want.stage()) {
            case ANNOUNCED, REFUSED -> patience.late();
            case DEFERRED -> answers.late();
            case PROMISED, REQUESTED -> want.isLarge() ? large.forCopyOf(want.source()) : answers.late();
            case VERIFYING -> SpreadContext.ALWAYS_LATE;
        };
        want.alarm().set(time, () -> due(want));
    }

    private void due(AnnouncedBlock want) {
        switch (want.stage().whenDue(mayBeArriving(want), isBehindOurData(want))) {
            case WAIT -> watch(want);
            case ASK_SOURCE -> ask(want, want.source());
            case ASK_ANOTHER -> another(want);
        }
    }

    /** A request waits behind a block that we are sending to the same peer. */
    private boolean isBehindOurData(AnnouncedBlock want) {
        long now = scheduler.nanoTime();
        Duration betweenReports = want.isLarge() ? LargeBlockWait.LONGEST : answers.late();
        return want.mayBeQueued(now)
                && audience.progressAt(want.source()).stream().anyMatch(at -> now - at < betweenReports.toNanos());
    }

    /** A digest overtakes the blocks that wait for its link, and the tree may bring the block over any link. */
    private boolean mayBeArriving(AnnouncedBlock want) {
        return want.mayBeQueued(scheduler.nanoTime())
                && audience.capable().stream().anyMatch(member -> audience.isBusy(member.pkiId()));
    }

    /** Whether a peer has announced a block that is still awaited. One whose timer an exception has ended is left to state transfer. */
    boolean awaits(PkiId peer, long number) {
        return wants.values().stream()
                .anyMatch(want -> want.name().number() == number
                        && want.announcers().contains(peer)
                        && want.alarm().isSet());
    }

    private void another(AnnouncedBlock want) {
        if (want.stage() == FetchStage.ANNOUNCED) {
            want.seek();
        }
        want.alarm().cancel();
        PkiId source = want.nextSource();
        if (source == null && want.mayGuess()) {
            source = anybody(want);
        }
        if (source == null) {
            drop.accept("announced-block-not-given");
            remove(want);
        } else {
            ask(want, source);
        }
    }

    /** A random peer that did not announce it: a block that exists has reached most. */
    private @Nullable PkiId anybody(AnnouncedBlock want) {
        List<NetworkMember> others = PeerSelection.pick(
                audience.capable(), 1, member -> !want.announcers().contains(member.pkiId()), scheduler.random());
        return others.isEmpty() ? null : others.get(0).pkiId();
    }

    private void ask(AnnouncedBlock want, PkiId source) {
        if (audience.isRequested(want.name().number())) {
            want.enter(FetchStage.DEFERRED, source);
            watch(want);
            return;
        }
        expect(want, source, FetchStage.REQUESTED);
        audience.send(
                Extension.newBuilder()
                        .setBlockRequest(BlockRequest.newBuilder()
                                .setNumber(want.name().number())
                                .setHeaderHash(want.name().headerHash()))
                        .build(),
                source);
    }

    /** A peer cannot gain time by repeating its promise or its offer. */
    private void expect(AnnouncedBlock want, PkiId source, FetchStage stage) {
        boolean isRepeated = want.reliesOn(source) && want.alarm().isSet();
        want.enter(stage, source);
        want.expect(scheduler.nanoTime());
        if (!isRepeated) {
            watch(want);
        }
    }

    /** A block was verified; returns the record of its announcements, if there is one. Others of its number are lies. */
    Optional<AnnouncedBlock> verified(BlockName block) {
        Optional<AnnouncedBlock> found = Optional.ofNullable(wants.get(block));
        found.filter(want -> want.isSought() && !want.isLarge()).ifPresent(want -> overdue.put(block, want.since()));
        removeIf(number -> number == block.number());
        return found;
    }

    /** Blocks below this number are here, whichever way they came. */
    void committed(long height) {
        removeIf(number -> Long.compareUnsigned(number, height) < 0);
    }

    private void removeIf(LongPredicate condition) {
        wants.values().stream()
                .filter(want -> condition.test(want.name().number()))
                .toList()
                .forEach(this::remove);
    }

    private void remove(AnnouncedBlock want) {
        want.alarm().cancel();
        if (wants.remove(want.name(), want)) {
            byDiscoverer.computeIfPresent(want.discoverer(), (peer, count) -> count > 1 ? count - 1 : null);
        }
    }

    void stop() {
        removeIf(any -> true);
    }
}
