package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.memory.Account;
import dev.grapevine.comm.FairShare;
import dev.grapevine.comm.grpc.tls.JdkTlsFallback;
import dev.grapevine.proto.Rejection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** The connections of a server, and the memory that their calls take while no service has them. No connection is turned away. Safe from any thread. */
final class InboundConnections {
    /** How many times longer than for a request we wait for a client to read the next message: it may be at work on the last one. */
    private static final int MESSAGE = 10;

    private static final Rejection OVERDUE =
            new Rejection("request-timeout", "a call neither sent its request nor read its response in time");
    private static final Rejection UNREAD = new Rejection("unread-answer", "it has not read a response for too long");

    final AdmissionLimits limits;
    final LongSupplier clock;
    final EvictingAccount incomplete;

    /** gRPC keeps the responses that have no {@code Reservation} outside the heap, and tells a service too late that its client reads none. */
    final EvictingAccount unread;

    final JdkTlsFallback rareClients = new JdkTlsFallback();

    private final BiConsumer<String, Rejection> refused;
    private final Set<InboundConnection> all = new LinkedHashSet<>();

    /** @param refused is told the address of each client that loses a call or its connection, and why */
    InboundConnections(AdmissionLimits limits, BiConsumer<String, Rejection> refused) {
        this(limits, refused, System::nanoTime);
    }

    InboundConnections(AdmissionLimits limits, BiConsumer<String, Rejection> refused, LongSupplier clock) {
        this.clock = clock;
        this.limits = limits;
        this.refused = refused;
        this.incomplete = new EvictingAccount(
                Account.INCOMPLETE_REQUESTS.quota(),
                limits.bytes(),
                new Rejection(
                        RequestSizes.REASON,
                        "the call was stalled, or the newest of the largest consumer of the " + limits.bytes()
                                + " bytes allowed for incomplete requests (peer.limits.incompleteRequestBytes),"
                                + " or of the part that the memory budget leaves under load; try again"),
                clock);
        this.unread = new EvictingAccount(
                Account.UNREAD_RESPONSES.quota(),
                limits.unread(),
                new Rejection(
                        UNREAD.reason(),
                        "it was the largest consumer of the " + limits.unread()
                                + " bytes allowed for unread responses"),
                clock);
    }

    /** Adds a connection, and closes idle ones while there are too many of them. */
    synchronized void enter(InboundConnection connection) {
        all.add(connection);
        while (all.size() > limits.connections()
                && all.stream().filter(each -> each.idleness() > 0).count() > limits.connections()) {
            FairShare.greediest(all, InboundConnection::host, InboundConnection::idleness)
                    .ifPresent(this::dismiss);
        }
    }

    private void dismiss(InboundConnection connection) {
        Rejection why = new Rejection(
                "too-many-connections",
                "it had been idle longest when the limit of " + limits.connections() + " idle connections was reached");
        leave(connection);
        connection.dismiss(CallStream.statusOf(why));
        report(connection, why);
    }

    /** Returns false if the connection was gone already. */
    synchronized boolean leave(InboundConnection connection) {
        return all.remove(connection);
    }

    /** Cuts off a connection that has broken the protocol. Frames that it has sent before may still arrive. */
    void refuse(InboundConnection connection, Rejection why) {
        if (leave(connection)) {
            connection.cut();
            report(connection, why);
        }
    }

    void report(InboundConnection connection, Rejection why) {
        refused.accept(connection.address(), why);
    }

    /** Ends the calls that have waited for their clients for {@code patience} nanoseconds. */
    void endOverdue(long patience) {
        long now = clock.getAsLong();
        incomplete.endOverdue(now, patience, call -> isExcused(call, now - patience), OVERDUE);
        unread.endOverdue(now, patience * MESSAGE, call -> false, UNREAD);
    }

    /** No client is to blame for a call that waits for this node, or for the other requests of its connection. */
    private static boolean isExcused(InboundCall call, long since) {
        return switch (call.stage()) {
            case ARRIVING -> call.connection().progressAt() - since > 0;
            case QUEUED, LATE, SERVED -> true;
            default -> false;
        };
    }
}
