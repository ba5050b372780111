package dev.grapevine.comm.grpc;

import dev.grapevine.comm.FairShare;
import dev.grapevine.proto.Rejection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * The connections of a server, and what they take of it without having been let in. Nobody is turned away; when something is full, whoever
 * takes most of it is cut off, as {@link FairShare} says. Safe from any thread.
 */
final class InboundConnections {
    /** How many times longer than for a request we wait for a client to read the next message: it may be at work on the last one. */
    private static final int MESSAGE = 10;

    private final AdmissionLimits limits;
    private final BiConsumer<String, Rejection> refused;
    private final UnreadAnswers unread;
    private final JdkTlsFallback rareClients = new JdkTlsFallback();
    private final Set<InboundConnection> all = new LinkedHashSet<>();
    private long held;

    private record Excess(InboundConnection visitor, Rejection why) {}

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

    void enter(InboundConnection visitor) {
        synchronized (this) {
            all.add(visitor);
        }
        keepLimits();
    }

    /** A connection is over; false if that was known. */
    synchronized boolean leave(InboundConnection visitor) {
        boolean known = all.remove(visitor);
        held -= known ? visitor.held : 0;
        return known;
    }

    /** Cuts a connection off for what it does. What it has sent before may still come after that. */
    void refuse(InboundConnection visitor, Rejection why) {
        if (leave(visitor)) {
            visitor.cut();
            refused.accept(visitor.address(), why);
        }
    }

    /** Ends one call for what its client does. */
    void refuse(InboundConnection visitor, InboundCall request, Rejection why) {
        request.reset();
        refused.accept(visitor.address(), why);
    }

    /** Cuts off whoever has let a call wait for so many nanoseconds, and ends what nobody reads. */
    void endOverdue(long patience) {
        unread.refuseOverdue(patience * MESSAGE);
        List<InboundConnection> present;
        synchronized (this) {
            present = List.copyOf(all);
        }
        // Without our lock: a request that brings something takes it after its own.
        present.stream()
                .filter(visitor -> visitor.isOverdue(patience))
                .forEach(visitor -> refuse(
                        visitor,
                        new Rejection("request-timeout", "a call neither brought its request nor took its answer")));
    }

    /** Notes that a connection holds so many bytes more, and has so many calls more that are served. */
    void note(InboundConnection visitor, long bytes, int served) {
        synchronized (this) {
            visitor.served += served;
            visitor.held += bytes;
            held += all.contains(visitor) ? bytes : 0;
        }
        if (bytes > 0) {
            keepLimits();
        }
    }

    private void keepLimits() {
        for (Optional<Excess> next = excess(); next.isPresent(); next = excess()) {
            refuse(next.get().visitor(), next.get().why());
        }
    }

    private synchronized Optional<Excess> excess() {
        if (held > limits.bytes()) {
            return greediest(
                    InboundConnection::held,
                    new Rejection(
                            "too-much-unfinished",
                            "it held most of " + limits.bytes() + " bytes of requests that are not complete"));
        }
        return all.size() > limits.connections()
                        && all.stream().filter(visitor -> visitor.served == 0).count() > limits.connections()
                ? greediest(
                        InboundConnection::idleness,
                        new Rejection(
                                "too-many-connections",
                                "it was silent for longest, of " + limits.connections() + " idle connections"))
                : Optional.empty();
    }

    private Optional<Excess> greediest(ToLongFunction<InboundConnection> share, Rejection why) {
        return FairShare.greediest(all, InboundConnection::host, share).map(visitor -> new Excess(visitor, why));
    }
}
