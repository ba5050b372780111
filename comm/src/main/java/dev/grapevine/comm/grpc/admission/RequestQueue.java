package dev.grapevine.comm.grpc.admission;

import com.google.common.collect.Iterables;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.GrpcMetrics;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides when the complete large requests of a server are read. Submissions go first, and need only room in the account of the admitted calls. Other
 * requests follow in the order of their completion, within a share for their chaincode and their connection, which leaves room for their endorsements.
 * A small request passes the waiting ones without taking any of those shares, so it cannot starve them. This class is thread-safe.
 */
final class RequestQueue {
    /** A chaincode that is alone may take this fraction of the account. */
    private static final int CHAINCODE_DIVISOR = 3;

    /** The passing requests of each size class may take this fraction of the free memory, so large ones that hang leave room for smaller ones. */
    private static final int PASSING_DIVISOR = 64;

    /** Other holders of memory do not say when they release it. */
    private static final Duration RETRY = Duration.ofMillis(50);

    private static final Status EXPIRED =
            Status.RESOURCE_EXHAUSTED.withDescription("timed out while waiting: " + CallCharge.NO_ROOM);

    /** Requests that share memory, or that wait together. */
    private sealed interface Group {}

    private enum Service implements Group {
        ALL,

        /** A gateway's call may wait for a proposal on another peer, whose gateway may wait for one here. So it never holds a proposal back. */
        GATEWAY,

        NOT_GATEWAY
    }

    /** @param target the result of {@link RequestTarget} */
    private record Chaincode(String target, Service service) implements Group {}

    private record Connection(InboundConnection connection) implements Group {}

    private record Caller(Connection connection, Chaincode chaincode) implements Group {}

    /** The small requests that have passed the others, and whose sizes have the same power of two. */
    private record SizeClass(int leadingZeros) implements Group {}

    private final Quota served;
    private final long patience;
    private final LongSupplier clock;
    private final Meters.Histogram waits;
    private final Set<Ticket> waiting = new LinkedHashSet<>();

    /** The bytes of the requests that have been read, for each of the groups above. */
    private final Map<Group, Long> held = new HashMap<>();

    /** The groups that the last review has made wait. While there are any, a retry is due. */
    private final Set<Group> heldBack = new HashSet<>();

    private boolean willRetry;

    /** One request, from its completion until its call's charge has ended. */
    final class Ticket {
        private final InboundCall call;
        private final int size;
        private final Caller caller;
        private final boolean isSubmission;
        private final Runnable reader;
        private final long completedAt = clock.getAsLong();
        private final long lateAfter;
        private final long endAfter;
        private boolean holdsBack;
        private Runnable giveBack = () -> {};

        private Ticket(InboundCall call, int size, String method, String target, Runnable reader) {
            this.call = call;
            this.size = size;
            this.isSubmission = ServicePlaces.isCompleting(method);
            boolean isOfGateway = !isSubmission && method.startsWith("gateway.");
            this.caller = new Caller(
                    new Connection(call.connection()),
                    new Chaincode(target, isOfGateway ? Service.GATEWAY : Service.NOT_GATEWAY));
            this.reader = reader;
            this.lateAfter = Math.min(call.nanosLeft(), patience) / 4;
            // A Go gateway closes its connection when its own deadline passes, so the refusal must reach it before.
            this.endAfter = Math.min(call.nanosLeft() / 10 * 9, patience);
        }
    }

    /** @param patience the longest wait, whatever the client's deadline is; most clients have none */
    RequestQueue(Quota served, Duration patience, LongSupplier clock, Meters meters) {
        this.served = served;
        this.patience = patience.toNanos();
        this.clock = clock;
        this.waits = GrpcMetrics.GRPC_SERVER_REQUEST_WAIT_DURATION.in(meters);
        GrpcMetrics.GRPC_SERVER_WAITING_REQUESTS.in(meters).follow(this::size);
    }

    private synchronized int size() {
        return waiting.size();
    }

    /**
     * @param target the result of {@link RequestTarget}
     * @param reader runs on the connection's thread, once the call has been charged for the request
     */
    synchronized Ticket enter(InboundCall call, int size, String method, String target, Runnable reader) {
        Ticket ticket = new Ticket(call, size, method, target, reader);
        call.queue();
        waiting.add(ticket);
        // In an overload, most requests only join thousands of others.
        if (ticket.isSubmission || isNext(ticket.caller) || isSmall(ticket)) {
            review();
        }
        if (waiting.contains(ticket)) {
            served.countRefusal();
        }
        return ticket;
    }

    synchronized void leave(Ticket ticket) {
        // Thousands of waiting calls can end at once with their connection. They free nothing, and a retry is due.
        if (!endWait(ticket)) {
            ticket.giveBack.run();
            review();
        }
    }

    /** Returns false if the request was not waiting. */
    private boolean endWait(Ticket ticket) {
        boolean hasWaited = waiting.remove(ticket);
        if (hasWaited) {
            waits.observe((clock.getAsLong() - ticket.completedAt) / 1e9);
        }
        return hasWaited;
    }

    /**
     * A request that has waited for a quarter of its time goes last, and the newest of those first. In a lasting overload, every request would
     * otherwise be read just before its deadline, and none would be answered. A request for which room is being made keeps its place.
     * A request whose time is up is ended.
     */
    private Iterable<Ticket> inOrder() {
        List<Ticket> submissions = new ArrayList<>();
        List<Ticket> timely = new ArrayList<>();
        List<Ticket> late = new ArrayList<>();
        long now = clock.getAsLong();
        for (Ticket ticket : Iterables.filter(waiting, each -> !each.call.isOver())) {
            if (now - ticket.completedAt >= ticket.endAfter) {
                ticket.call.reset(EXPIRED);
            } else if (ticket.isSubmission) {
                submissions.add(ticket);
            } else if (!ticket.holdsBack && now - ticket.completedAt > ticket.lateAfter) {
                ticket.call.putLast();
                late.add(ticket);
            } else {
                timely.add(ticket);
            }
        }
        Collections.reverse(late);
        return Iterables.concat(submissions, timely, late);
    }

    private void review() {
        heldBack.clear();
        for (Ticket ticket : inOrder()) {
            Caller caller = ticket.caller;
            boolean isNext = isNext(caller);
            boolean hasShare = isNext && (ticket.isSubmission || fitsShare(ticket));
            if (hasShare && ticket.call.charge.tryHoldRequest(ticket.size)) {
                read(ticket, List.of(Service.ALL, caller.chaincode().service(), caller.chaincode(), caller));
            } else if (!hasShare && isSmall(ticket) && ticket.call.charge.tryHoldRequest(ticket.size)) {
                read(ticket, List.of(sizeClass(ticket)));
            } else if (hasShare && held(Service.ALL) == 0) {
                // The memory belongs to streams or to other accounts, which may keep it for any time.
                ticket.call.reset(CallGate.NO_MEMORY);
            } else if (isNext) {
                ticket.holdsBack = true;
                ticket.call.queue();
                heldBack.add(rivals(ticket, hasShare));
            }
        }
        if (!willRetry && !waiting.isEmpty()) {
            willRetry = true;
            waiting.iterator().next().call.connection().schedule(RETRY, this::retry);
        }
    }

    private boolean isNext(Caller caller) {
        return !heldBack.contains(caller)
                && !heldBack.contains(caller.connection())
                && !heldBack.contains(caller.chaincode())
                && !heldBack.contains(caller.chaincode().service())
                && !heldBack.contains(Service.ALL);
    }

    private synchronized void retry() {
        willRetry = false;
        review();
    }

    /** Returns the smallest group of requests that must wait so that this one gets its room. */
    private Group rivals(Ticket ticket, boolean hasShare) {
        Caller caller = ticket.caller;
        Group all = caller.chaincode().service() == Service.GATEWAY && held(Service.GATEWAY) > 0
                ? Service.GATEWAY
                : Service.ALL;
        if (hasShare) {
            return served.usedBy(ticket.call.connection()) >= ticket.size ? caller.connection() : all;
        }
        if (held(caller) > 0) {
            return caller;
        }
        return held(caller.chaincode()) > 0 ? caller.chaincode() : all;
    }

    /**
     * A chaincode gets half of what the others leave of two thirds of the account, and a connection half of what the others leave of that. For
     * example, the account has 96 MiB, and other chaincodes hold 16. This chaincode may then hold (64 - 16) / 2 = 24 MiB. If its other connections
     * hold 4 of them, this connection may hold (24 - 4) / 2 = 10 MiB, and exceed that by half of its last request.
     */
    private boolean fitsShare(Ticket ticket) {
        long ofChaincode = held(ticket.caller.chaincode());
        long share = served.limit() / CHAINCODE_DIVISOR;
        long ofGateway = ticket.caller.chaincode().service() == Service.GATEWAY
                ? held(Service.GATEWAY)
                : Math.min(share, held(Service.GATEWAY));
        long free = share - (held(Service.NOT_GATEWAY) + ofGateway - ofChaincode) / 2 - ofChaincode;
        return held(ticket.caller) + weight(ticket) <= free;
    }

    private long held(Group group) {
        return held.getOrDefault(group, 0L);
    }

    /** No request counts for more than half of a chaincode's share, so the largest one neither needs nor blocks all of it. */
    private long weight(Ticket ticket) {
        return Math.min(ticket.size, served.limit() / CHAINCODE_DIVISOR / 2);
    }

    private boolean isSmall(Ticket ticket) {
        long free = served.limit() - served.used();
        return held(sizeClass(ticket)) + ticket.size <= free / PASSING_DIVISOR;
    }

    private static SizeClass sizeClass(Ticket ticket) {
        return new SizeClass(Integer.numberOfLeadingZeros(ticket.size));
    }

    private void read(Ticket ticket, List<Group> groups) {
        long weight = weight(ticket);
        count(groups, weight);
        ticket.giveBack = () -> count(groups, -weight);
        endWait(ticket);
        ticket.call.queue();
        ticket.call.connection().execute(ticket.reader);
    }

    private void count(List<Group> groups, long bytes) {
        for (Group group : groups) {
            held.merge(group, bytes, Long::sum);
            held.remove(group, 0L);
        }
    }
}
