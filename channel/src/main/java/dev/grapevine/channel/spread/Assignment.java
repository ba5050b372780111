package dev.grapevine.channel.spread;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A part of the ring that was given away with a block, until a taker says that it has the block. One who says nothing in time
 * is followed by the next of the same part, which is offered the block first: if it has it meanwhile, nothing is sent twice.
 */
final class Assignment {
    private final SpreadContext context;
    private final Forwarding spread;
    private final List<NetworkMember> candidates;
    private final Route route;
    private final List<PkiId> tried = new ArrayList<>();
    private long answerable;
    private boolean neededDial;
    private final Alarm alarm;

    /** @param candidates in the order in which they are tried, and tried again */
    Assignment(SpreadContext context, Forwarding spread, List<NetworkMember> candidates, Route route) {
        this.context = context;
        this.alarm = new Alarm(context.scheduler());
        this.spread = spread;
        this.candidates = candidates;
        this.route = route;
    }

    /** Gives it to the first candidate. */
    void begin(boolean offered) {
        alarm.cancel();
        PkiId taker = next();
        if (taker != null) {
            tried.add(taker);
            neededDial |= !context.audience().isLinked(taker);
            if (context.audience().isBroken(taker) && !route.getSparse()) {
                // The Fabric peers of the part hear no announcements, and probably nobody is left to push to them.
                spread.sendToPlain(RingInterval.of(route));
            }
            if (offered || spread.copyTo(taker).isPresent()) {
                spread.offer(taker, route);
            } else {
                spread.send(taker, route);
            }
            await();
        } else if (candidates.stream().noneMatch(candidate -> spread.hasBlock(candidate.pkiId()))) {
            spread.abandoned(this);
        }
    }

    private void await() {
        answerable = context.scheduler().nanoTime();
        // Nobody acknowledges a copy that a full queue has dropped. Only the first attempt is repeated at once, because
        // the queue may stay full.
        boolean isDropped = tried.size() == 1
                && spread.copyTo(tried.get(0))
                        .filter(copy -> copy.transfer().mayBeLost())
                        .isPresent();
        alarm.set(isDropped ? Duration.ZERO : context.answers().late(), this::check);
    }

    private void check() {
        long left = untilLate();
        if (left > 0) {
            alarm.set(Duration.ofNanos(left), this::check);
        } else {
            begin(true);
        }
    }

    private long untilLate() {
        return tried.isEmpty()
                ? 0
                : spread.copyTo(tried.get(tried.size() - 1))
                        .map(SentCopy::untilLate)
                        .orElse(0L);
    }

    /** A peer whose link has broken is tried only if no other is left. */
    private @Nullable PkiId next() {
        if (tried.size() >= SpreadTuning.ATTEMPTS) {
            return null;
        }
        PkiId intact = next(peer -> !context.audience().isBroken(peer));
        return intact == null ? next(peer -> true) : intact;
    }

    private @Nullable PkiId next(Predicate<PkiId> eligible) {
        for (int i = 0; i < candidates.size(); i++) {
            PkiId peer = candidates.get((tried.size() + i) % candidates.size()).pkiId();
            if (!spread.hasBlock(peer) && context.audience().isAlive(peer) && eligible.test(peer)) {
                return peer;
            }
        }
        return null;
    }

    /** Whether a peer has been tried: if it says that it has the block, this is done. */
    boolean concerns(PkiId peer) {
        return tried.contains(peer);
    }

    /** The nanoseconds that a peer's acknowledgement has taken; empty if they include a dial or a wait for its link, or if it may answer any of several attempts. */
    OptionalLong delayOf(PkiId peer) {
        long now = context.scheduler().nanoTime();
        if (neededDial || context.audience().isBusy(peer)) {
            return OptionalLong.empty();
        }
        Optional<SentCopy> onlyCopy = spread.copyTo(peer)
                .filter(copy -> copy.count() == 1 && !copy.transfer().mayBeLost());
        if (onlyCopy.isPresent()) {
            return OptionalLong.of(now - onlyCopy.get().dueSince());
        }
        return tried.size() == 1 ? OptionalLong.of(now - answerable) : OptionalLong.empty();
    }

    /** Whether a peer is the one that this was sent or offered to last. */
    boolean isWith(PkiId peer) {
        return !tried.isEmpty() && tried.get(tried.size() - 1).equals(peer);
    }

    Route route() {
        return route;
    }

    /** Answers a request for the block. The peer that got the last offer receives the block together with its part of the ring. */
    boolean answer(PkiId peer) {
        if (!isWith(peer)) {
            return false;
        }
        spread.send(peer, route);
        await();
        return true;
    }

    void end() {
        alarm.cancel();
    }
}
