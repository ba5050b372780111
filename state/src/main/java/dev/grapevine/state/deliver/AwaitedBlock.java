package dev.grapevine.state.deliver;

import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The block that must follow a transaction which the ordering service has accepted. A peer that is still catching up takes an older block for
 * the awaited one, so only its next submission can show that an orderer withholds blocks. On the loop only.
 *
 * <p>The peer expects the block within the channel's batch timeout plus a margin. The margin is 3 s plus 20 times the
 * longest response time among recently used orderers, and at most 13 s. For example, a response time of 100 ms gives
 * 5 s.
 *
 * <p>If no block comes in that time, a follower pulls blocks for itself. A peer that already pulls blocks starts to
 * read block headers from all orderers. Under Raft, it first waits for {@code blockCensorshipTimeoutKey}.
 */
public final class AwaitedBlock {
    /** The time for consensus and delivery, beyond the channel's batch timeout, if all nodes are near. */
    private static final Duration MARGIN = Duration.ofSeconds(3);
    /** A block crosses up to three idle connections: between orderers, to the leader, and to this peer. TCP's slow start takes seven round trips for 2 MB. */
    private static final int ROUND_TRIPS = 20;
    /** A slower response comes from a pause, and not from a distance. */
    private static final Duration LONGEST_ROUND_TRIP = Duration.ofMillis(500);
    /** An orderer may drop a transaction that it has accepted, so no block is awaited for longer. */
    private static final Duration GIVE_UP = Duration.ofMinutes(1);
    /** Within this time after a late block, the peer with the silent stream has seen the block and has judged its orderer. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final Scheduler scheduler;
    private long receivedEnd;
    private long awaitedEnd;
    private long firstDue;
    private long lastDue;
    private @Nullable Long cameLateAt;

    AwaitedBlock(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Notes an accepted transaction that was submitted when the ledger had {@code height} blocks, and the round-trip time to the orderers. */
    public void accepted(long height, Duration batchTimeout, Duration roundTrip) {
        if (height < receivedEnd) {
            return;
        }
        long travel = ROUND_TRIPS * Math.min(roundTrip.toNanos(), LONGEST_ROUND_TRIP.toNanos());
        long due = scheduler.nanoTime() + batchTimeout.plus(MARGIN).toNanos() + travel;
        firstDue = isAwaited() ? firstDue : due;
        lastDue = due;
        awaitedEnd = height + 1;
    }

    /** Notes a verified block from any source. */
    public void received(long number) {
        if (isOverdue()) {
            cameLateAt = scheduler.nanoTime();
        }
        receivedEnd = Math.max(receivedEnd, number + 1);
    }

    private boolean isAwaited() {
        return receivedEnd < awaitedEnd && scheduler.nanoTime() - lastDue < GIVE_UP.toNanos();
    }

    boolean isOverdue() {
        return isOverdueFor(Duration.ZERO);
    }

    boolean isOverdueFor(Duration time) {
        return isAwaited() && scheduler.nanoTime() - firstDue >= time.toNanos();
    }

    /** Whether the block is overdue, or has just come late. */
    public boolean isLate() {
        return isOverdue() || (cameLateAt != null && scheduler.nanoTime() - cameLateAt < AFTERMATH.toNanos());
    }
}
