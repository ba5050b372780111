package dev.grapevine.comm.grpc;

import dev.grapevine.comm.FairShare;
import dev.grapevine.comm.grpc.request.RequestSizes;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * The connections of a server, and the resources that they take before they are authenticated. No connection is turned away; when a
 * resource is full, the connection that takes most of it loses its calls or is cut off, as {@link FairShare} decides. Safe from any thread.
 */
final class InboundConnections {
    /** How many times longer than for a request we wait for a client to read the next message: it may be at work on the last one. */
    private static final int MESSAGE = 10;

    private static final Rejection OVERDUE =
            new Rejection("request-timeout", "a call neither sent its request nor read its response in time");

    private final AdmissionLimits limits;
    private final BiConsumer<String, Rejection> refused;
    private final UnreadAnswers unread;
    private final JdkTlsFallback rareClients = new JdkTlsFallback();
    private final Set<InboundConnection> all = new LinkedHashSet<>();
    private final Charge held = Account.INCOMPLETE_REQUESTS.quota().open();

    private record Excess(InboundConnection connection, Rejection why) {}

    /** @param refused told whom we have cut off, by address, and why */
    InboundConnections(AdmissionLimits limits, BiConsumer<String, Rejection> refused) {
        this.limits = limits;
        this.refused = refused;
        this.unread = new UnreadAnswers(limits.unread());
    }

    UnreadAnswers unread() {
        return unread;
    }

    JdkTlsFallback rareClients() {
        return rareClients;
    }

    void enter(InboundConnection connection) {
        synchronized (this) {
            held.add(all.add(connection) ? connection.held : 0);
        }
        keepLimits();
    }

    /** A connection is over; false if that was known. */
    synchronized boolean leave(InboundConnection connection) {
        boolean known = all.remove(connection);
        held.release(known ? connection.held : 0);
        return known;
    }

    /** Cuts a misbehaving connection off. Frames that it has sent before may still arrive. */
    void refuse(InboundConnection connection, Rejection why) {
        if (leave(connection)) {
            connection.cut();
            refused.accept(connection.address(), why);
        }
    }

    /** Closes the connection of a client that may be honest, after its incomplete calls have been told why. */
    private void dismiss(InboundConnection connection, Rejection why) {
        if (leave(connection)) {
            connection.endCalls(why, connection::cut);
            refused.accept(connection.address(), why);
        }
    }

    /** Ends some incomplete calls of a connection. It stays open, because closing it while the client sends could lose the status. */
    private void shed(InboundConnection connection, Rejection why) {
        if (leave(connection)) {
            connection.endCalls(why, () -> enter(connection));
            refused.accept(connection.address(), why);
        }
    }

    /** Reports a connection that gRPC closes by itself. */
    void report(InboundConnection connection, Rejection why) {
        refused.accept(connection.address(), why);
    }

    /** Ends one call because its client misbehaves. */
    void refuse(InboundConnection connection, InboundCall request, Rejection why) {
        request.reset(why);
        refused.accept(connection.address(), why);
    }

    /** Ends the calls that have waited for their clients for {@code patience} nanoseconds. Their connection stays only if it serves others. */
    void endOverdue(long patience) {
        unread.refuseOverdue(patience * MESSAGE);
        List<InboundConnection> present;
        synchronized (this) {
            present = List.copyOf(all);
        }
        // Without our lock: a request that brings something takes it after its own.
        for (InboundConnection connection : present) {
            List<InboundCall> overdue = connection.overdue(patience);
            // A refused call is still there if its client does not even read the reset.
            if (isServed(connection) && overdue.stream().noneMatch(InboundCall::isRefused)) {
                overdue.forEach(call -> call.refuse(OVERDUE));
            } else if (!overdue.isEmpty()) {
                dismiss(connection, OVERDUE);
            }
        }
    }

    private synchronized boolean isServed(InboundConnection connection) {
        return connection.served > 0;
    }

    /** Notes that a connection holds so many bytes more, and has so many calls more that are served. */
    void note(InboundConnection connection, long bytes, int served) {
        synchronized (this) {
            connection.served += served;
            connection.held += bytes;
            held.add(all.contains(connection) ? bytes : 0);
        }
        if (bytes > 0) {
            keepLimits();
        }
    }

    private void keepLimits() {
        for (Optional<Excess> next = excess(); next.isPresent(); next = excess()) {
            Excess excess = next.get();
            if (excess.why().reason().equals(RequestSizes.REASON)) {
                shed(excess.connection(), excess.why());
            } else {
                dismiss(excess.connection(), excess.why());
            }
        }
    }

    private synchronized Optional<Excess> excess() {
        if (held.bytes() > limits.bytes() || held.isExcessive()) {
            held.countRefusal();
            return greediest(
                    InboundConnection::held,
                    new Rejection(
                            RequestSizes.REASON,
                            "the connection was the largest consumer of the " + limits.bytes()
                                    + " bytes allowed for incomplete requests (peer.limits.incompleteRequestBytes),"
                                    + " or of the part that the memory budget leaves under load; try again"));
        }
        return all.size() > limits.connections()
                        && all.stream()
                                        .filter(connection -> connection.served == 0)
                                        .count()
                                > limits.connections()
                ? greediest(
                        InboundConnection::idleness,
                        new Rejection(
                                "too-many-connections",
                                "it had been idle longest when the limit of " + limits.connections()
                                        + " idle connections was reached"))
                : Optional.empty();
    }

    private Optional<Excess> greediest(ToLongFunction<InboundConnection> share, Rejection why) {
        return FairShare.greediest(all, InboundConnection::host, share).map(connection -> new Excess(connection, why));
    }
}
