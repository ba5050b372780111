package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Status;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the streams that await their first response. Once an orderer has refused one, it gets only a few at a time until all have ended. Further
 * ones would be refused too, and would take the connection's window from those that it has admitted. Safe from any thread.
 */
final class NewStreams {
    /** Half of Fabric's default limit, which all clients share. */
    static final int WHILE_CROWDED = 32;

    private final Map<RemoteNode, Integer> open = new HashMap<>();
    private final Map<RemoteNode, Status> refusals = new HashMap<>();

    synchronized void opened(RemoteNode orderer) {
        open.merge(orderer, 1, Integer::sum);
    }

    /** Notes a stream's first response, or its failure. */
    synchronized void settled(RemoteNode orderer, Status status) {
        if (Broadcast.isCrowded(status)) {
            refusals.put(orderer, status);
        }
        if (open.computeIfPresent(orderer, (any, count) -> count == 1 ? null : count - 1) == null) {
            refusals.remove(orderer);
        }
    }

    /** Returns the orderer's refusal if it still stands for a further stream. */
    synchronized Optional<Status> refusal(RemoteNode orderer) {
        return Optional.ofNullable(refusals.get(orderer)).filter(any -> open.getOrDefault(orderer, 0) >= WHILE_CROWDED);
    }
}
