package dev.grapevine.discovery.liveness;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.Comm;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Probe;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the peers that stay alive only through other peers or their own connections. A peer is pinged after a sign of trouble until it responds,
 * but only where it has been reached before or where a call needs it, because it may have no route by design. A link that stays silent although
 * its peer responds to a ping is replaced. For a Go peer, the sign of that trouble is a missing acknowledgement. On the loop only.
 *
 * <p>A link is replaced if the other peer misses a probe or an acknowledgement, responds to a ping, and stays silent on
 * the link for two more seconds. A Grapevine peer is pinged only if this node has dialled it before.
 *
 * <p>A Go peer also gets a second for every 128 KiB of a large message that may be on its way to it.
 */
public final class LostRoutes {
    /** A dead peer has usually left the membership within this time. */
    private static final Duration LASTING = Duration.ofSeconds(6);

    /** The first ping may fail on a dead connection. The next one has a new connection, and counts as failed after this time. */
    private static final Duration SECOND_CHANCE = Duration.ofMillis(1500);

    /** The least time between two pings, to whichever peers. */
    private static final Duration PACE = Duration.ofMillis(900);

    /** An address that has never worked may be dialled only ten times a minute, and gossip and the doctor need some of those attempts. */
    private static final Duration UNPROVEN_PACE = Duration.ofSeconds(15);

    /** The link's last probe has so many looks for its response. They are counted, so that a pause of this process does not count against the link. */
    private static final int LOOKS_OF_GRACE = 2;

    /** A lost route is an error for this time after a call has needed it. */
    private static final Duration URGENT = Duration.ofMinutes(5);

    private static final int MOST_PEERS = 64;
    private static final int MOST_NAMED = 5;

    private final Scheduler scheduler;
    private final Comm comm;
    private final Function<PkiId, Optional<RemotePeer>> living;
    private final Predicate<PkiId> isProbed;
    private final Predicate<PkiId> isSuspected;
    private final Consumer<PkiId> askPlain;
    private final Map<PkiId, Check> checks = BoundedMap.ofLastPut(MOST_PEERS);
    private long lastPing;

    private static final class Check {
        /** The connection at the first sign of trouble. */
        Optional<ConnectionInfo> link;

        /** Whether an acknowledgement is missing on that connection, which has been silent since {@link #missedAt}. */
        boolean hasMissed;

        long missedAt;
        boolean isNeeded;
        boolean isPinging;
        boolean hasAnswered;
        int looks;
        long lastNeed;
        long firstPing;
        long lastPing;
        int failures;

        Check(Optional<ConnectionInfo> link) {
            this.link = link;
        }

        /** The need stays, because the call may have failed before the peer had dialled in. */
        Check reset() {
            Check fresh = new Check(Optional.empty());
            fresh.isNeeded = isNeeded;
            fresh.lastNeed = lastNeed;
            return fresh;
        }

        boolean hasLasted(long now) {
            boolean isOverdue = isPinging && now - lastPing >= SECOND_CHANCE.toNanos();
            return failures + (isOverdue ? 1 : 0) > 1 && now - firstPing >= LASTING.toNanos();
        }
    }

    /**
     * @param living gives the address of a peer that is alive
     * @param isProbed tells whether a peer responds to probes, so that its death would be noticed within seconds
     * @param askPlain sends a peer without probes a message to which it responds
     */
    public LostRoutes(
            Scheduler scheduler,
            Comm comm,
            Function<PkiId, Optional<RemotePeer>> living,
            Predicate<PkiId> isProbed,
            Predicate<PkiId> isSuspected,
            Consumer<PkiId> askPlain) {
        this.askPlain = askPlain;
        this.scheduler = scheduler;
        this.comm = comm;
        this.living = living;
        this.isProbed = isProbed;
        this.isSuspected = isSuspected;
        this.lastPing = scheduler.nanoTime();
    }

    /** Notes that a connection, a dial or a direct probe has failed. */
    public void doubt(PkiId peer) {
        checkOf(peer);
        pingIfDue();
    }

    /** Notes that an acknowledgement is missing on a silent link. */
    public void missedAcknowledgement(PkiId peer) {
        Check check = checkOf(peer);
        if (!isProbed.test(peer) && !check.hasMissed) {
            check.link = comm.connection(peer);
            check.hasMissed = true;
            check.missedAt = scheduler.nanoTime();
        }
        pingIfDue();
    }

    /** Notes that a call could not connect to a peer. Calls cannot use a link that the other peer has dialled. */
    public void need(PkiId peer) {
        Check check = checkOf(peer);
        check.isNeeded = true;
        check.lastNeed = scheduler.nanoTime();
        pingIfDue();
    }

    private Check checkOf(PkiId peer) {
        Optional<ConnectionInfo> link = comm.connection(peer);
        return checks.compute(
                peer,
                (same, check) ->
                        check == null || (check.hasAnswered && !check.link.equals(link)) ? new Check(link) : check);
    }

    /** Notes a response to a probe. If the doubted connection has brought it, the peer is only slow, and pings would burden it with handshakes. */
    public void responded(ConnectionInfo link) {
        checks.computeIfPresent(
                link.pkiId(),
                (peer, check) -> (check.hasAnswered || (!check.isNeeded && check.link.equals(Optional.of(link))))
                        ? null
                        : check);
    }

    /** Sends the next ping if one is due, and returns the present finding. It should be called about once a second. */
    public Optional<HealthFinding> look() {
        List.copyOf(checks.keySet()).forEach(this::testLink);
        // A peer may return over its own connection, so its check is only reset while it is dead.
        checks.replaceAll((peer, check) -> check.isPinging || address(peer).isPresent() ? check : check.reset());
        pingIfDue();
        List<Map.Entry<PkiId, Check>> lost = checks.entrySet().stream()
                .filter(each -> each.getValue().hasLasted(scheduler.nanoTime())
                        && (each.getValue().isNeeded || isProbed.test(each.getKey()))
                        && !comm.isReceivingSlowly(each.getKey())
                        && address(each.getKey()).isPresent())
                .toList();
        boolean isUrgent = lost.stream()
                .map(Map.Entry::getValue)
                .anyMatch(check -> check.isNeeded && scheduler.nanoTime() - check.lastNeed < URGENT.toNanos());
        return lost.stream()
                .flatMap(each -> address(each.getKey()).stream())
                .map(peer -> Printable.of(peer.endpoint()))
                .sorted()
                .limit(MOST_NAMED)
                .reduce((one, other) -> one + ", " + other)
                .map(names -> Problem.ROUTE_LOST.of("peer", "cannot reach live peers directly: " + names))
                .map(finding -> isUrgent ? finding : finding.tolerated(Severity.WARNING));
    }

    /** A ping is answered even while a peer's event loop stalls. Such a peer is suspected, and a new link would not help it. */
    private void testLink(PkiId peer) {
        Check check = checks.get(peer);
        if (check == null) {
            return;
        }
        check.hasMissed &= comm.isSilent(peer, Duration.ofNanos(scheduler.nanoTime() - check.missedAt));
        if (!check.hasAnswered) {
            return;
        }
        if (!(isProbed.test(peer) || check.hasMissed)
                || check.link.isEmpty()
                || !check.link.equals(comm.connection(peer))
                || !comm.isSilent(peer, Duration.ofNanos(scheduler.nanoTime() - check.firstPing))) {
            checks.remove(peer);
        } else if (check.looks++ == 0) {
            probe(peer);
        } else if (check.looks > LOOKS_OF_GRACE && !isSuspected.test(peer) && !mayBeReading(peer)) {
            checks.remove(peer);
            comm.close(peer, "its connection is silent, although the peer responds to a ping");
            probe(peer);
        }
    }

    /** A Go peer does not report that a large message is arriving, and our request waits behind that message. */
    private boolean mayBeReading(PkiId peer) {
        return !isProbed.test(peer) && comm.mayBeSending(peer);
    }

    /** Sends a probe that belongs to no round, and dials if there is no link. */
    private void probe(PkiId peer) {
        if (!isProbed.test(peer)) {
            askPlain.accept(peer);
            return;
        }
        Extension probe = Extension.newBuilder()
                .setProbe(Probe.newBuilder().setNumber(Prober.ANY_PROBE + 1))
                .build();
        living.apply(peer).ifPresent(address -> comm.send(Extensions.message(probe), address));
    }

    private void pingIfDue() {
        if (scheduler.nanoTime() - lastPing >= PACE.toNanos()) {
            checks.entrySet().stream()
                    .filter(each -> isDue(each.getKey(), each.getValue()))
                    .min(Comparator.comparingLong(each -> each.getValue().lastPing))
                    .ifPresent(next -> ping(next.getKey(), next.getValue()));
        }
    }

    private boolean isDue(PkiId peer, Check check) {
        boolean hasAttempts = check.failures <= 1 || scheduler.nanoTime() - check.lastPing >= UNPROVEN_PACE.toNanos();
        return !check.isPinging
                && !check.hasAnswered
                && address(peer)
                        .filter(at -> hasAttempts || comm.wasFoundAt(at))
                        .isPresent();
    }

    private Optional<RemotePeer> address(PkiId peer) {
        Check check = checks.get(peer);
        boolean isNeeded = check != null && check.isNeeded;
        boolean hasMissed = check != null && check.hasMissed;
        return living.apply(peer)
                .filter(at -> isProbed.test(peer)
                        ? isNeeded || comm.wasFoundAt(at)
                        : (isNeeded || hasMissed) && comm.connection(peer).isPresent());
    }

    private void ping(PkiId peer, Check check) {
        RemotePeer address = address(peer).orElseThrow();
        lastPing = scheduler.nanoTime();
        check.lastPing = lastPing;
        check.firstPing = check.failures == 0 ? lastPing : check.firstPing;
        check.isPinging = true;
        comm.probe(address, response -> {
            check.isPinging = false;
            // On a slow link, the response waits behind bulk data.
            if (response.isAccepted() || comm.isReceivingSlowly(peer)) {
                check.hasAnswered = true;
                check.failures = 0;
            } else if (++check.failures == 1) {
                pingIfDue();
            }
        });
    }
}
