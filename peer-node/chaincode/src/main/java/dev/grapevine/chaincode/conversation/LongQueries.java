package dev.grapevine.chaincode.conversation;

import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules those transactions of one chaincode whose queries have taken more than one turn. If hundreds of scans shared the cores equally, all of
 * them would time out just before their end. So a few of the oldest run freely, and all others share one thread in turns, which lets a short query
 * pass long ones. A transaction that has waited for a third of its time is refused, unless the queue moves fast enough for it.
 * This class is safe from any thread.
 */
final class LongQueries {
    /** A query runs for this long before the transaction's timeout and other transactions get their turn. */
    static final Duration TURN = Duration.ofMillis(10);

    /** In an overload, the shared thread works mostly for scans that end up refused. This many places keep that loss to a seventh on two cores. */
    static final int FREE_PLACES = 3 * Runtime.getRuntime().availableProcessors();

    private static final int WAITING_PART = 3;

    /** A transaction keeps waiting if it is expected to finish within this part of its time. The rest allows for a wrong estimate. */
    private static final double EXPECTED_PART = 0.9;

    private final int freePlaces;
    private final LongSupplier nanos;
    private final Set<Ticket> free = new HashSet<>();
    /** The tickets without a free place, the oldest first. */
    private final Set<Ticket> sharing = new LinkedHashSet<>();
    /** Those of them that wait for the shared turn, in the order of their requests. */
    private final Set<Ticket> waiting = new LinkedHashSet<>();

    private @Nullable Ticket inTurn;

    /** Counts the transactions that have left a free place. */
    private long finished;

    LongQueries(int freePlaces, LongSupplier nanos) {
        this.freePlaces = freePlaces;
        this.nanos = nanos;
    }

    /** Returns the ticket of a transaction that has this much time. */
    Ticket ticket(Duration time) {
        return new Ticket(time.toNanos());
    }

    /** One transaction uses a ticket, on its lane. */
    final class Ticket implements AutoCloseable {
        /** The rest of the current turn, which may span many small requests. The first turn is free. */
        private long creditNanos = TURN.toNanos();

        private final long timeNanos;
        private final long begun = nanos.getAsLong();
        private long finishedBefore;
        private boolean isLong;
        private long patienceNanos;
        private long waitingSince;
        private CompletableFuture<Boolean> called = new CompletableFuture<>();

        private Ticket(long timeNanos) {
            this.timeNanos = timeNanos;
            this.patienceNanos = timeNanos / WAITING_PART;
        }

        /**
         * Runs a query until it responds or yields.
         *
         * @throws RetryLaterException if the transaction has to wait for its turn
         * @throws ReadRefusedException if it has waited too long
         */
        <T> T run(Supplier<T> query) {
            requireTurn();
            try {
                return timed(query);
            } catch (RetryLaterException e) {
                // A query that only yields queues here at once. In the pool's queue it would get an equal share.
                if (e.ready().isDone()) {
                    requireTurn();
                } else {
                    // The memory that it waits for must not be held in this queue.
                    creditNanos = Math.max(1, creditNanos);
                }
                throw e;
            }
        }

        private void requireTurn() {
            if (creditNanos <= 0) {
                isLong = true;
                admit(this);
                creditNanos = TURN.toNanos();
            }
        }

        private <T> T timed(Supplier<T> query) {
            long start = nanos.getAsLong();
            try {
                return query.get();
            } finally {
                creditNanos -= nanos.getAsLong() - start;
                release(false);
            }
        }

        @Override
        public void close() {
            release(true);
        }

        private void release(boolean forGood) {
            if (isLong) {
                advance(this, forGood).forEach(next -> next.complete(true));
            }
        }
    }

    private synchronized void admit(Ticket ticket) {
        if (free.contains(ticket) || (free.size() < freePlaces && free.add(ticket))) {
            return;
        }
        if (ticket.patienceNanos < 0 && canFinish(ticket)) {
            ticket.patienceNanos = ticket.timeNanos;
        } else if (ticket.patienceNanos < 0) {
            throw new ReadRefusedException(
                    "too many long queries: this one has waited for a third of its time; try again, or narrow the query with an index or a page size");
        }
        if (sharing.add(ticket)) {
            ticket.finishedBefore = finished;
        }
        if (inTurn == null) {
            inTurn = ticket;
        } else if (inTurn != ticket) {
            ticket.waitingSince = nanos.getAsLong();
            ticket.called = new CompletableFuture<>();
            waiting.add(ticket);
            throw new RetryLaterException("older queries have precedence", ticket.called);
        }
    }

    /** Estimates a ticket's end from the rate at which others have finished while it waited. */
    private boolean canFinish(Ticket ticket) {
        long done = finished - ticket.finishedBefore;
        long left = free.size()
                + sharing.stream().takeWhile(older -> older != ticket).count()
                + 1;
        double elapsed = (double) (nanos.getAsLong() - ticket.begun);
        return elapsed * (done + left) < EXPECTED_PART * ticket.timeNanos * done;
    }

    /** Takes the turn and perhaps the place from a ticket. The caller completes the returned futures without the lock. */
    private synchronized List<CompletableFuture<Boolean>> advance(Ticket ticket, boolean forGood) {
        if (inTurn == ticket) {
            inTurn = null;
        }
        if (forGood) {
            sharing.remove(ticket);
            waiting.remove(ticket);
            finished += free.contains(ticket) ? 1 : 0;
            if (free.remove(ticket) && !sharing.isEmpty()) {
                Ticket oldest = sharing.iterator().next();
                sharing.remove(oldest);
                free.add(oldest);
            }
        }
        long now = nanos.getAsLong();
        List<CompletableFuture<Boolean>> calls = new ArrayList<>();
        for (var tickets = waiting.iterator(); tickets.hasNext(); ) {
            Ticket next = tickets.next();
            long patienceLeft = next.patienceNanos - (now - next.waitingSince);
            boolean needsTurn = patienceLeft >= 0 && !free.contains(next);
            if (!needsTurn || inTurn == null) {
                inTurn = needsTurn ? next : inTurn;
                next.patienceNanos = patienceLeft;
                calls.add(next.called);
                tickets.remove();
            }
        }
        return calls;
    }
}
