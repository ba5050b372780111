package dev.grapevine.discovery.liveness;

import dev.grapevine.comm.Comm;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.proto.BoundedMap;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Finds the peers that stay alive only through other peers or their own connections. A peer is pinged after a sign of trouble until it responds,
 * but only where it has been reached before, because it may have no route by design. On the loop only.
 */
public final class LostRoutes {
    /** A dead peer has usually left the membership within this time. */
    private static final Duration LASTING = Duration.ofSeconds(6);

    /** The first ping may fail on a dead connection. The next one has a new connection, and counts as failed after this time. */
    private static final Duration SECOND_CHANCE = Duration.ofMillis(1500);

    /** The least time between two pings, to whichever peers. */
    private static final Duration PACE = Duration.ofMillis(900);

    private static final int MOST_PEERS = 64;
    private static final int MOST_NAMED = 5;

    private final Scheduler scheduler;
    private final Comm comm;
    private final Function<PkiId, Optional<RemotePeer>> living;
    private final Map<PkiId, Check> checks = BoundedMap.ofLastPut(MOST_PEERS);
    private long lastPing;

    private static final class Check {
        /** The connection at the first sign of trouble. */
        final Optional<ConnectionInfo> link;

        boolean isPinging;
        long firstPing;
        long lastPing;
        int failures;

        Check(Optional<ConnectionInfo> link) {
            this.link = link;
        }

        boolean hasLasted(long now) {
            boolean isOverdue = isPinging && now - lastPing >= SECOND_CHANCE.toNanos();
            return failures + (isOverdue ? 1 : 0) > 1 && now - firstPing >= LASTING.toNanos();
        }
    }

    /** @param living gives the address of a peer that is alive, and whose death would be noticed within seconds */
    public LostRoutes(Scheduler scheduler, Comm comm, Function<PkiId, Optional<RemotePeer>> living) {
        this.scheduler = scheduler;
        this.comm = comm;
        this.living = living;
        this.lastPing = scheduler.nanoTime();
    }

    /** Notes that a connection, a dial or a direct probe has failed. */
    public void doubt(PkiId peer) {
        checks.computeIfAbsent(peer, first -> new Check(comm.connection(peer)));
        pingIfDue();
    }

    /** Notes a response to a probe. If the doubted connection has brought it, the peer is only slow, and pings would burden it with handshakes. */
    public void responded(ConnectionInfo link) {
        checks.computeIfPresent(link.pkiId(), (peer, check) -> check.link.equals(Optional.of(link)) ? null : check);
    }

    /** Sends the next ping if one is due, and returns the present finding. It should be called about once a second. */
    public Optional<HealthFinding> look() {
        // A peer may return over its own connection, so its check is only reset while it is dead.
        checks.replaceAll(
                (peer, check) -> check.isPinging || address(peer).isPresent() ? check : new Check(Optional.empty()));
        pingIfDue();
        return checks.entrySet().stream()
                .filter(each ->
                        each.getValue().hasLasted(scheduler.nanoTime()) && !comm.isReceivingSlowly(each.getKey()))
                .flatMap(each -> address(each.getKey()).stream())
                .map(lost -> Printable.of(lost.endpoint()))
                .sorted()
                .limit(MOST_NAMED)
                .reduce((one, other) -> one + ", " + other)
                .map(lost -> Problem.ROUTE_LOST.of("peer", "cannot reach live peers directly: " + lost));
    }

    private void pingIfDue() {
        if (scheduler.nanoTime() - lastPing >= PACE.toNanos()) {
            checks.entrySet().stream()
                    .filter(each ->
                            !each.getValue().isPinging && address(each.getKey()).isPresent())
                    .min(Comparator.comparingLong(each -> each.getValue().lastPing))
                    .ifPresent(next -> ping(next.getKey(), next.getValue()));
        }
    }

    private Optional<RemotePeer> address(PkiId peer) {
        return living.apply(peer).filter(comm::wasFoundAt);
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
                checks.remove(peer, check);
            } else if (++check.failures == 1) {
                pingIfDue();
            }
        });
    }
}
