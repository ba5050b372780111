package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.RemoteNode;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Counts one vote of each orderer, until enough have agreed or too few are left. Safe from any thread. */
final class Tally {
    private final Set<RemoteNode> undecided;
    private final CompletableFuture<Boolean> enough = new CompletableFuture<>();
    private int missing;

    Tally(OrderingService service) {
        this.undecided = new HashSet<>(service.nodes());
        this.missing = service.needsQuorum() ? service.quorum() : 1;
        if (undecided.isEmpty()) {
            enough.complete(false);
        }
    }

    /** Returns a tally that runs an action when too few orderers are left. */
    static Tally onShortfall(OrderingService service, Runnable action) {
        Tally tally = new Tally(service);
        CompletableFuture<Void> unused = tally.enough.thenAccept(reached -> {
            if (!reached) {
                action.run();
            }
        });
        return tally;
    }

    CompletableFuture<Boolean> enough() {
        return enough;
    }

    /** Only an orderer's first vote counts. */
    void vote(RemoteNode orderer, boolean agrees) {
        boolean reached;
        synchronized (this) {
            missing -= undecided.remove(orderer) && agrees ? 1 : 0;
            reached = missing <= 0;
            if (!reached && missing <= undecided.size()) {
                return;
            }
        }
        enough.complete(reached);
    }
}
