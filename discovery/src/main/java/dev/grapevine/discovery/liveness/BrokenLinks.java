package dev.grapevine.discovery.liveness;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds out whether a peer whose link broke is still there. A killed process breaks its links, but if its address has gone with it, nothing
 * refuses the next dial. So the peer is pinged at once and in each of a few rounds, and in the last round it is also dialled and probed through
 * helpers. It is dead if nobody reaches it and the helpers say so, which shows that the fault is not this node's own. Pings come first because
 * a slow peer whose links all break would be overloaded by everybody's handshakes.
 *
 * <p>Only a link of this node begins an inquiry, so no message of another member can. An answer of the peer to anybody ends it.
 *
 * <p>A death takes two helpers' reports. One is enough if only one helper is connected, and none if no other Grapevine peer may know of the peer.
 *
 * <p>A lying member can only delay the detection until two dials have failed. Go peers get no such probes, because they would see additional
 * messages.
 */
final class BrokenLinks {
    /** The helpers that must report a failure, so that one liar is not enough. */
    private static final int REPORTS = 2;

    private final LivenessConfig config;
    private final Scheduler scheduler;
    private final ProbeRing ring;
    private final Awareness awareness;
    private final Messenger messenger;
    private final Consumer<PkiId> suspected;
    private final Consumer<PkiId> dead;
    private final Map<PkiId, Inquiry> byTarget = new HashMap<>();
    private final Map<Long, Inquiry> byNumber = new HashMap<>();

    private final class Inquiry {
        private final PkiId target;
        private final long number = scheduler.random().nextLong();
        private final Duration interval = awareness.stretch(config.probeInterval());
        private final Alarm alarm = new Alarm(scheduler);
        private final Set<PkiId> asked = new HashSet<>();
        private final Set<PkiId> reported = new HashSet<>();
        private int roundsLeft = config.roundsAfterBreak();

        Inquiry(PkiId target) {
            this.target = target;
        }
    }

    /**
     * @param suspected told of a peer that is probably dead
     * @param dead told of a peer that is dead
     */
    BrokenLinks(
            LivenessConfig config,
            Scheduler scheduler,
            ProbeRing ring,
            Awareness awareness,
            Messenger messenger,
            Consumer<PkiId> suspected,
            Consumer<PkiId> dead) {
        this.config = config;
        this.scheduler = scheduler;
        this.ring = ring;
        this.awareness = awareness;
        this.messenger = messenger;
        this.suspected = suspected;
        this.dead = dead;
    }

    /** Begins an inquiry about a peer of the ring, unless one is under way. */
    void broke(PkiId peer) {
        if (ring.contains(peer) && !isInquiring(peer)) {
            Inquiry inquiry = new Inquiry(peer);
            byTarget.put(peer, inquiry);
            byNumber.put(inquiry.number, inquiry);
            awaitRoundEnd(inquiry);
            ping(inquiry);
        }
    }

    boolean isInquiring(PkiId peer) {
        return byTarget.containsKey(peer);
    }

    private void awaitRoundEnd(Inquiry inquiry) {
        long due = scheduler.nanoTime() + inquiry.interval.toNanos();
        inquiry.alarm.set(inquiry.interval, () -> roundEnded(inquiry, scheduler.nanoTime() - due));
    }

    private void probe(Inquiry inquiry) {
        messenger.probe(inquiry.target, inquiry.number);
        List<PkiId> helpers = new ArrayList<>(linked(witnesses(inquiry.target)));
        for (int count = 0; count < config.indirectProbes() && !helpers.isEmpty(); count++) {
            PkiId helper = helpers.remove(scheduler.random().nextInt(helpers.size()));
            inquiry.asked.add(helper);
            messenger.askToProbe(helper, inquiry.number, inquiry.target);
        }
    }

    /** Returns the peers that may know of the target: the neighbours among them, or all if there is no such neighbour. */
    private List<PkiId> witnesses(PkiId target) {
        List<PkiId> near = knowing(ring.neighbours(), target);
        return near.isEmpty() ? knowing(ring.others(), target) : near;
    }

    private List<PkiId> knowing(List<PkiId> peers, PkiId target) {
        return peers.stream()
                .filter(peer -> !peer.equals(target) && messenger.ports().mayHearOf(target, peer))
                .toList();
    }

    private List<PkiId> linked(List<PkiId> peers) {
        return peers.stream().filter(messenger::isLinked).toList();
    }

    /** A round does not count if this node's own timer was late, because an answer may be waiting in its queues. */
    private void roundEnded(Inquiry inquiry, long late) {
        if (late <= config.probeTimeout().toNanos() && --inquiry.roundsLeft == 0) {
            messenger.ports().afterChecks(() -> conclude(inquiry));
            return;
        }
        awaitRoundEnd(inquiry);
        if (inquiry.roundsLeft == 1) {
            probe(inquiry);
        }
        ping(inquiry);
    }

    /** A ping that fails is followed by a dial, which finds out whether the port is closed. */
    private void ping(Inquiry inquiry) {
        messenger.ping(inquiry.target, answered -> {
            if (isOpen(inquiry) && answered) {
                end(inquiry.target);
            } else if (isOpen(inquiry)) {
                messenger.probe(inquiry.target, inquiry.number);
            }
        });
    }

    /** A node that has lost its links to all witnesses has probably been cut off itself, and needs one report nevertheless. */
    private boolean isConfirmed(Inquiry inquiry) {
        List<PkiId> witnesses = witnesses(inquiry.target);
        int needed = Math.min(REPORTS, Math.max(1, linked(witnesses).size()));
        return witnesses.isEmpty() || inquiry.reported.size() >= needed;
    }

    private void conclude(Inquiry inquiry) {
        if (isOpen(inquiry)) {
            end(inquiry.target);
            if (!messenger.isLinked(inquiry.target)) {
                (isConfirmed(inquiry) ? dead : suspected).accept(inquiry.target);
            }
        }
    }

    private boolean isOpen(Inquiry inquiry) {
        return byNumber.containsKey(inquiry.number);
    }

    /** Takes a helper's answer. */
    void answered(long number, PkiId sender, boolean alive) {
        Inquiry inquiry = byNumber.get(number);
        if (inquiry == null || !inquiry.asked.contains(sender)) {
            return;
        }
        if (alive) {
            end(inquiry.target);
        } else {
            inquiry.reported.add(sender);
        }
    }

    /** Gives a peer its full time again. Its newer alive message may have been under way when it was killed, so that proves no more. */
    void beginAgain(PkiId peer) {
        if (isInquiring(peer)) {
            end(peer);
            broke(peer);
        }
    }

    /** Ends the inquiry about a peer that has shown a sign of life, or has left the ring. */
    void end(PkiId peer) {
        Inquiry inquiry = byTarget.remove(peer);
        if (inquiry != null) {
            byNumber.remove(inquiry.number);
            inquiry.alarm.cancel();
        }
    }

    void stop() {
        List.copyOf(byTarget.keySet()).forEach(this::end);
    }
}
