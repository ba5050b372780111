package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.data.repair.PartDigest;
import dev.grapevine.data.repair.PartDigest.Part;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataDigest;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds entries that one of two neighbours lacks. Each peer sends a digest of its entries to one neighbour after the other, and the
 * neighbour names its entries in the parts that differ. Turns are a second apart while entries change, and half a minute when all is
 * quiet.
 *
 * <p>A new run has caught up when its digest equals that of a neighbour that has caught up, or when it has the entries of all its neighbours
 * and one of them has caught up. Busy keys, refused entries or a silent neighbour can prevent both, so it also ends when comparisons with such
 * a neighbour no longer yield older entries. If {@link Sources} knows that no member has caught up, the entries of the other newcomers are enough.
 */
final class Repair {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Backoff PAUSES = Backoff.doubling(SHORTEST, Duration.ofSeconds(32));
    private static final Duration AT_ONCE = Duration.ofMillis(10);

    /** Catching up ends when comparisons have yielded no entry from before the start for this long. */
    private static final Duration FRUITLESS = Duration.ofSeconds(10);

    /** It also takes so many turns with a response, because a pause of the only source is no lack of progress. */
    private static final int FRUITLESS_TURNS = 3;

    private static final Duration OVERDUE = Duration.ofMinutes(5);

    /** Of a part with more names than these a finer digest is asked for, unless the other has nothing there. */
    private static final int NAMED = 128;

    private static final int NAMES_OF_AN_ANSWER = 4_000;
    private static final int FINER_AT_ONCE = 4;

    private final Scope scope;
    private final Scheduler scheduler;
    private final DataPeers peers;
    private final EntryStore store;
    private final Sources sources;
    private final Alarm alarm;
    private int calmTurns;
    private @Nullable PkiId partner;
    private boolean suspicious;
    private boolean askedPartner;
    private final long begun;
    private final Runnable complete;
    private boolean isComplete;
    private final Instant started;
    private boolean hasMore;

    /** The neighbours whose responses are being fetched. */
    private final Set<PkiId> compared = new HashSet<>();

    /** The neighbours whose entries this member has, while it catches up. */
    private final Set<PkiId> matched = new HashSet<>();

    /** A response does not say which digest it answers, so it proves nothing after a finer digest or a failed fetch. */
    private boolean needsEqualDigest;

    /** The time of the first response since an entry from before the start has arrived. */
    private OptionalLong fruitlessSince = OptionalLong.empty();

    private int fruitlessTurns;
    private boolean hasSourceResponded;

    /** @param complete run once, when we have what the others have */
    Repair(Scope scope, DataPorts ports, EntryStore store, Sources sources, Runnable complete) {
        this.scope = scope;
        this.scheduler = ports.scheduler();
        this.peers = ports.peers();
        this.store = store;
        this.sources = sources;
        this.alarm = new Alarm(scheduler);
        this.begun = scheduler.nanoTime();
        this.started = scheduler.wallTime();
        this.complete = complete;
    }

    void answered(DataNames response, PkiId from) {
        hasMore |= response.getMore();
        if (response.getCompared() || response.getComplete() || response.getSearching()) {
            heard(from, response.getComplete(), response.getSearching());
        }
        if (response.getCompared() && !isComplete) {
            hasSourceResponded |= sources.isComplete(from);
            compared.add(from);
            fruitlessSince = OptionalLong.of(fruitlessSince.orElse(scheduler.nanoTime()));
        }
    }

    /** What a member had as a newcomer says nothing about what it has now that it has caught up. */
    void heard(PkiId member, boolean hasCaughtUp, boolean isSearching) {
        if (!isComplete && sources.heard(member, hasCaughtUp, isSearching)) {
            matched.remove(member);
            compared.remove(member);
        }
    }

    void received(Entry entry) {
        if (!isComplete && entry.time().isBefore(started) && !isOverdue()) {
            fruitlessSince = OptionalLong.empty();
            fruitlessTurns = 0;
        }
    }

    /** Notes that an entry that a neighbour has named was not fetched. */
    void missedSome() {
        needsEqualDigest = true;
    }

    /** Notes that no named entry is awaited any more. */
    void fetched() {
        if (hasMore) {
            hasMore = false;
            hurry(AT_ONCE);
        } else if (!needsEqualDigest) {
            compared.forEach(this::match);
        }
        compared.clear();
    }

    private void match(PkiId neighbour) {
        if (isComplete) {
            return;
        }
        boolean isNew = matched.add(neighbour);
        if (matched.containsAll(peers.neighbours(scope))
                && (matched.stream().anyMatch(sources::isComplete)
                        || (sources.areAbsent() && matched.containsAll(peers.in(scope))))) {
            caughtUp();
        } else if (isNew) {
            hurry(AT_ONCE);
        }
    }

    private void caughtUp() {
        if (!isComplete) {
            isComplete = true;
            complete.run();
        }
    }

    /** Whether catching up should long have ended. */
    boolean isOverdue() {
        return scheduler.nanoTime() - begun > OVERDUE.toNanos();
    }

    /** The entries or the members have changed. */
    void stir() {
        suspicious = false;
        hurry(SHORTEST);
    }

    private void hurry(Duration delay) {
        calmTurns = 0;
        alarm.setAtLatest(delay, this::turn);
    }

    private void turn() {
        alarm.set(scheduler.untilNext(PAUSES.after(calmTurns + 1)), this::turn);
        // Whoever has just started may have asked in vain while its links were being made.
        if (isComplete) {
            calmTurns++;
        }
        store.expire(scheduler.wallTime());
        List<PkiId> neighbours = peers.neighbours(scope);
        boolean askedLastTime = askedPartner;
        askedPartner = partner != null && neighbours.contains(partner);
        if (!neighbours.isEmpty()) {
            PartDigest digest = PartDigest.of(Part.ALL, scheduler.random().nextLong(), store.names());
            if (askedPartner && partner != null) {
                send(digest, partner);
            }
            // Two peers whose difference lasts must still compare their entries with the others.
            if (!askedPartner || askedLastTime || (!isComplete && !matched.isEmpty())) {
                send(digest, choose(neighbours));
            }
            if (!isComplete && needsEqualDigest && fruitlessFor(SHORTEST.dividedBy(2))) {
                requestDigest(Part.ALL, choose(neighbours));
            }
        }
        if (!isComplete) {
            endIfNothingMoreComes(neighbours);
        }
        partner = null;
    }

    private void endIfNothingMoreComes(List<PkiId> neighbours) {
        sources.prune();
        fruitlessTurns += hasSourceResponded ? 1 : 0;
        hasSourceResponded = false;
        boolean isOver = neighbours.isEmpty()
                ? sources.hasSearchTimePassed() && sources.areAbsent()
                : fruitlessFor(FRUITLESS) && (fruitlessTurns >= FRUITLESS_TURNS || sources.areAbsent());
        if (isOver) {
            caughtUp();
        }
    }

    private boolean fruitlessFor(Duration time) {
        return fruitlessSince.isPresent() && scheduler.nanoTime() - fruitlessSince.getAsLong() > time.toNanos();
    }

    private PkiId choose(List<PkiId> neighbours) {
        List<PkiId> open = isComplete || matched.containsAll(neighbours)
                ? neighbours
                : neighbours.stream().filter(peer -> !matched.contains(peer)).toList();
        return open.get(scheduler.random().nextInt(open.size()));
    }

    private void requestDigest(Part part, PkiId peer) {
        send(new PartDigest(part.prefix(), part.length(), scheduler.random().nextLong(), List.of()), peer);
    }

    private boolean isSearching() {
        return !isComplete && sources.isSearching();
    }

    private void send(PartDigest digest, PkiId peer) {
        DataDigest message = DataDigest.newBuilder()
                .setScope(scope.name())
                .setPrefix(digest.prefix())
                .setLength(digest.length())
                .setSalt(digest.salt())
                .addAllHashes(digest.hashes())
                .setNewcomer(!isComplete)
                .setSearching(isSearching())
                .build();
        peers.send(Extension.newBuilder().setDataDigest(message).build(), peer);
    }

    /**
     * A peer shows what it has, or asks what we have.
     *
     * @param newcomer whether it wants to know if it has all we have
     */
    void receive(PartDigest theirs, boolean newcomer, PkiId from) {
        store.expire(scheduler.wallTime());
        PartDigest ours = PartDigest.of(theirs.part(), theirs.salt(), store.names());
        if (theirs.hashes().isEmpty()) {
            needsEqualDigest |= !theirs.part().equals(Part.ALL);
            send(ours, from);
            return;
        }
        List<Part> differing = new ArrayList<>(ours.differing(theirs));
        if (differing.isEmpty()) {
            if (theirs.part().equals(Part.ALL) && newcomer) {
                match(from);
            } else if (theirs.part().equals(Part.ALL)) {
                caughtUp();
            }
            if (newcomer) {
                name(List.of(), DataNames.newBuilder().setCompared(true), from);
            }
            return;
        }
        // Another part first each time, since one answer may not hold all.
        Collections.rotate(differing, scheduler.random().nextInt(differing.size()));
        answer(theirs, differing, from);
        lookFor(from);
    }

    private void answer(PartDigest theirs, List<Part> differing, PkiId from) {
        List<Long> named = new ArrayList<>();
        int finer = 0;
        boolean more = false;
        List<List<Long>> held = theirs.divide(store.names());
        for (Part part : differing) {
            List<Long> names = held.get(theirs.number(part));
            if (named.size() >= NAMES_OF_AN_ANSWER) {
                more = true;
            } else if (names.size() <= NAMED || theirs.hasNothingIn(part)) {
                names.stream().filter(new Precedence(store)::isOffered).forEach(named::add);
            } else if (finer < FINER_AT_ONCE) {
                finer++;
                requestDigest(part, from);
            } else {
                more = true;
            }
        }
        more |= named.size() > NAMES_OF_AN_ANSWER;
        name(named, DataNames.newBuilder().setMore(more).setCompared(finer == 0 && !more), from);
    }

    private void name(List<Long> names, DataNames.Builder answer, PkiId peer) {
        answer.setComplete(isComplete).setSearching(isSearching());
        answer.setScope(scope.name()).addAllNames(names.subList(0, Math.min(names.size(), NAMES_OF_AN_ANSWER)));
        peers.send(Extension.newBuilder().setDataNames(answer).build(), peer);
    }

    /** We may lack something too; if that has been so since the last change, there is no hurry. */
    private void lookFor(PkiId peer) {
        partner = peer;
        if (!suspicious) {
            suspicious = true;
            hurry(SHORTEST);
        }
    }

    void stop() {
        alarm.cancel();
    }
}
