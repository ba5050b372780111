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

    private static final Object ALL = new Object();

    /** A gateway's call may wait for a proposal on another peer, whose gateway may wait for one here. So it never holds a proposal back. */
    private static final Object GATEWAY = new Object();

    private static final Object NOT_GATEWAY = new Object();

    private record Chaincode(String name, boolean isOfGateway) {}

    private record Caller(InboundConnection connection, Chaincode chaincode) {}

    private record Submitter(InboundConnection connection) {}

    private record SizeClass(int leadingZeros) {}

    private final Quota served;
    private final Set<Ticket> waiting = new LinkedHashSet<>();

    /** The bytes of the requests that have been read, for each of the groups above. */
    private final Map<Object, Long> held = new HashMap<>();

    /** The groups that the last review has made wait. While there are any, a retry is due. */
    private final Set<Object> heldBack = new HashSet<>();

    private boolean willRetry;

    /** One request, from its completion until its call's charge has ended. */
    static final class Ticket {
        private final InboundCall call;
        private final int size;
        private final Caller caller;
        private final boolean isSubmission;
        private final Runnable reader;
        private final long lateAt;
        private boolean holdsBack;
        private Runnable giveBack = () -> {};

        private Ticket(InboundCall call, int size, String method, String target, Runnable reader) {
            this.call = call;
            this.size = size;
            this.isSubmission = ServicePlaces.isCompleting(method);
            boolean isOfGateway = !isSubmission && method.startsWith("gateway.");
            this.caller = new Caller(call.connection(), new Chaincode(target, isOfGateway));
            this.reader = reader;
            this.lateAt = call.nanosLeft() / 4 * 3;
        }
    }

    RequestQueue(Quota served) {
        this.served = served;
    }

    /**
     * @param target the result of {@link RequestTarget}
     * @param reader runs on the connection's thread, once the call has been charged for the request
     */
    synchronized Ticket enter(InboundCall call, int size, String method, String target, Runnable reader) {
        Ticket ticket = new Ticket(call, size, method, target, reader);
        waiting.add(ticket);
        // In an overload, most requests only join thousands of others.
        if (ticket.isSubmission || isNext(ticket.caller) || isSmall(ticket)) {
            review();
        }
        return ticket;
    }

    synchronized void leave(Ticket ticket) {
        // Thousands of waiting calls can end at once with their connection. They free nothing, and a retry is due.
        if (!waiting.remove(ticket)) {
            ticket.giveBack.run();
            review();
        }
    }

    /**
     * A request that has waited for a quarter of its time goes last, and the newest of those first. In a lasting overload, every request would
     * otherwise be read just before its deadline, and none would be answered. A request for which room is being made keeps its place.
     */
    private Iterable<Ticket> inOrder() {
        List<Ticket> submissions = new ArrayList<>();
        List<Ticket> timely = new ArrayList<>();
        List<Ticket> late = new ArrayList<>();
        for (Ticket ticket : Iterables.filter(waiting, each -> !each.call.isOver())) {
            if (ticket.isSubmission) {
                submissions.add(ticket);
            } else if (!ticket.holdsBack && ticket.call.nanosLeft() < ticket.lateAt) {
                ticket.call.setLate(true);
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
                read(
                        ticket,
                        List.of(
                                ALL,
                                service(caller),
                                caller.chaincode(),
                                ticket.isSubmission ? new Submitter(caller.connection()) : caller));
            } else if (!hasShare && isSmall(ticket) && ticket.call.charge.tryHoldRequest(ticket.size)) {
                read(ticket, List.of(sizeClass(ticket)));
            } else if (hasShare && held(ALL) == 0) {
                // The memory belongs to streams or to other accounts, which may keep it for any time.
                ticket.call.reset(CallGate.NO_MEMORY);
            } else if (isNext) {
                ticket.holdsBack = true;
                ticket.call.setLate(false);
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
                && !heldBack.contains(service(caller))
                && !heldBack.contains(ALL);
    }

    private static Object service(Caller caller) {
        return caller.chaincode().isOfGateway() ? GATEWAY : NOT_GATEWAY;
    }

    private synchronized void retry() {
        willRetry = false;
        review();
    }

    /** Returns the smallest group of requests that must wait so that this one gets its room. */
    private Object rivals(Ticket ticket, boolean hasShare) {
        Caller caller = ticket.caller;
        Object all = caller.chaincode().isOfGateway() && held(GATEWAY) > 0 ? GATEWAY : ALL;
        if (hasShare) {
            return served.usedBy(caller.connection()) >= ticket.size ? caller.connection() : all;
        }
        if (heldOrSubmitted(caller) > 0) {
            return caller;
        }
        return held(caller.chaincode()) > 0 ? caller.chaincode() : all;
    }

    /** A chaincode gets half of what the others leave of two thirds of the account, and a connection half of what the others leave of that. */
    private boolean fitsShare(Ticket ticket) {
        long ofChaincode = held(ticket.caller.chaincode());
        long share = served.limit() / CHAINCODE_DIVISOR;
        long ofGateway = ticket.caller.chaincode().isOfGateway() ? held(GATEWAY) : Math.min(share, held(GATEWAY));
        long free = share - (held(NOT_GATEWAY) + ofGateway - ofChaincode) / 2 - ofChaincode;
        return heldOrSubmitted(ticket.caller) + weight(ticket) <= free;
    }

    /** A connection's submissions slow its proposals down, because those would only add to them. */
    private long heldOrSubmitted(Caller caller) {
        return held(caller) + held(new Submitter(caller.connection()));
    }

    private long held(Object group) {
        return held.getOrDefault(group, 0L);
    }

    /** No request counts for more than half of a chaincode's share, so the largest one neither needs nor blocks all of it. */
    private long weight(Ticket ticket) {
        return Math.min(ticket.size, served.limit() / CHAINCODE_DIVISOR / 2);
    }

    private boolean isSmall(Ticket ticket) {
        long free = served.limit() - served.used() - served.usedBy(ticket.call.connection());
        return held(sizeClass(ticket)) + ticket.size <= free / PASSING_DIVISOR && served.fitsParent(ticket.size);
    }

    private static SizeClass sizeClass(Ticket ticket) {
        return new SizeClass(Integer.numberOfLeadingZeros(ticket.size));
    }

    private void read(Ticket ticket, List<Object> groups) {
        long weight = weight(ticket);
        count(groups, weight);
        ticket.giveBack = () -> count(groups, -weight);
        waiting.remove(ticket);
        ticket.call.setLate(false);
        ticket.call.connection().execute(ticket.reader);
    }

    private void count(List<Object> groups, long bytes) {
        for (Object group : groups) {
            held.merge(group, bytes, Long::sum);
            held.remove(group, 0L);
        }
    }
}
