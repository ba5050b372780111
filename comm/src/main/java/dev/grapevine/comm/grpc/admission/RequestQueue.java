package dev.grapevine.comm.grpc.admission;

import com.google.common.collect.Iterables;
import dev.grapevine.proto.memory.Quota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when the complete large requests of a server are read. Submissions go first, and need only room in the account of the admitted calls. Other
 * requests follow in the order of their completion, and share a part of that account, which leaves room for their endorsements. A small request
 * passes the waiting ones without taking any of that part, so it cannot starve them. This class is thread-safe.
 */
final class RequestQueue {
    private static final int SHARED_DIVISOR = 3;

    /** The passing requests of each size class may take this fraction of the free memory, so large ones that hang leave room for smaller ones. */
    private static final int PASSING_DIVISOR = 64;

    /** Other holders of memory do not say when they release it. */
    private static final Duration RETRY = Duration.ofMillis(50);

    private final Quota served;
    private final Set<Ticket> waiting = new LinkedHashSet<>();
    private final Map<InboundConnection, Long> byConnection = new HashMap<>();
    private final long[] passing = new long[Integer.SIZE];
    private long shared;
    private boolean willRetry;

    /** One request, from its completion until its call's charge has ended. */
    static final class Ticket {
        private final InboundCall call;
        private final int size;
        private final boolean isSubmission;
        private final Runnable reader;
        private final long timeAtEntry;
        private boolean holdsBack;
        private Runnable giveBack = () -> {};

        private Ticket(InboundCall call, int size, boolean isSubmission, Runnable reader) {
            this.call = call;
            this.size = size;
            this.isSubmission = isSubmission;
            this.reader = reader;
            this.timeAtEntry = call.nanosLeft();
        }
    }

    RequestQueue(Quota served) {
        this.served = served;
    }

    /** @param reader runs on the connection's thread, once the call has been charged for the request */
    synchronized Ticket enter(InboundCall call, int size, boolean isSubmission, Runnable reader) {
        Ticket ticket = new Ticket(call, size, isSubmission, reader);
        waiting.add(ticket);
        review();
        return ticket;
    }

    synchronized void leave(Ticket ticket) {
        waiting.remove(ticket);
        ticket.giveBack.run();
        review();
    }

    /**
     * A request that has waited for a quarter of its time goes last, and the newest of those first. In a lasting overload, every request would
     * otherwise be read just before its deadline, and none would be answered. A request for which room is being made keeps its place.
     */
    private Iterable<Ticket> inOrder() {
        List<Ticket> submissions = new ArrayList<>();
        List<Ticket> timely = new ArrayList<>();
        List<Ticket> late = new ArrayList<>();
        waiting.removeIf(ticket -> ticket.call.isOver());
        for (Ticket ticket : waiting) {
            if (ticket.isSubmission) {
                submissions.add(ticket);
            } else if (!ticket.holdsBack && ticket.call.nanosLeft() < ticket.timeAtEntry - ticket.timeAtEntry / 4) {
                late.add(ticket);
            } else {
                timely.add(ticket);
            }
        }
        Collections.reverse(late);
        return Iterables.concat(submissions, timely, late);
    }

    /** A request without room holds back the later ones of its connection or, if its connection is not the cause, those of all connections. */
    private void review() {
        Set<InboundConnection> heldBack = new HashSet<>();
        boolean holdsBackAll = false;
        for (Ticket ticket : inOrder()) {
            InboundConnection connection = ticket.call.connection();
            boolean isNext = !holdsBackAll && !heldBack.contains(connection);
            boolean hasShare = isNext && (ticket.isSubmission || fitsShare(ticket));
            if (hasShare && tryRead(ticket)) {
                long weight = weight(ticket);
                share(connection, weight);
                ticket.giveBack = () -> share(connection, -weight);
            } else if (!hasShare && isSmall(ticket) && tryRead(ticket)) {
                passing[sizeClass(ticket)] += ticket.size;
                ticket.giveBack = () -> passing[sizeClass(ticket)] -= ticket.size;
            } else if (hasShare && shared == 0) {
                // The memory belongs to streams or to other accounts, which may keep it for any time.
                ticket.call.reset(CallGate.NO_MEMORY);
            } else if (isNext) {
                ticket.holdsBack = true;
                heldBack.add(connection);
                holdsBackAll =
                        hasShare ? served.usedBy(connection) < ticket.size : !byConnection.containsKey(connection);
            }
        }
        if (!willRetry && !waiting.isEmpty()) {
            willRetry = true;
            waiting.iterator().next().call.connection().schedule(RETRY, this::retry);
        }
    }

    private synchronized void retry() {
        willRetry = false;
        review();
    }

    /** A connection may hold as much as is still free, which is half of what the others leave. */
    private boolean fitsShare(Ticket ticket) {
        return byConnection.getOrDefault(ticket.call.connection(), 0L) + weight(ticket)
                <= served.limit() / SHARED_DIVISOR - shared;
    }

    /** No request counts for more than half of the shared part, so the largest one neither needs nor blocks all of it. */
    private long weight(Ticket ticket) {
        return Math.min(ticket.size, served.limit() / SHARED_DIVISOR / 2);
    }

    private void share(InboundConnection connection, long bytes) {
        shared += bytes;
        byConnection.merge(connection, bytes, Long::sum);
        byConnection.remove(connection, 0L);
    }

    private boolean isSmall(Ticket ticket) {
        long free = served.limit() - served.used() - served.usedBy(ticket.call.connection());
        return passing[sizeClass(ticket)] + ticket.size <= free / PASSING_DIVISOR && served.fitsParent(ticket.size);
    }

    private static int sizeClass(Ticket ticket) {
        return Integer.numberOfLeadingZeros(ticket.size);
    }

    private boolean tryRead(Ticket ticket) {
        if (!ticket.call.charge.tryHoldRequest(ticket.size)) {
            return false;
        }
        waiting.remove(ticket);
        ticket.call.connection().execute(ticket.reader);
        return true;
    }
}
