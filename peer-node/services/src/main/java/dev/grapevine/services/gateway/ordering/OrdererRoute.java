package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.RecentFailures;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.ordering.Broadcast.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The route to one orderer of a service in which one orderer's acceptance is enough. */
record OrdererRoute(Broadcast broadcast, OrdererChecks checks, RemoteNode orderer, Submitted submitted)
        implements Route {
    @Override
    public boolean isConnected() {
        return checks.isConnected(orderer);
    }

    @Override
    public boolean wasHeardWithin(Duration time) {
        return checks.wasHeardWithin(orderer, time);
    }

    @Override
    public CompletableFuture<Route.Check> check(Runnable stalled) {
        return checks.check(orderer, stalled);
    }

    @Override
    public CompletableFuture<Outcome> send(Runnable stalled) {
        return broadcast.send(orderer, submitted.transaction(), stalled).thenApply(sent -> {
            if (sent.accepted()) {
                broadcast.failures().forget(RecentFailures.inChannel(orderer, submitted.channel()));
            } else if (sent.result() == Result.UNFIT || sent.result() == Result.BUSY) {
                blame(sent.detail().getMessage());
            }
            return new Outcome(
                    sent.result(), sent.unanswered() ? Arrival.UNANSWERED : Arrival.EXCLUDED, List.of(sent.detail()));
        });
    }

    /** Makes the orderer a later choice in this channel. */
    void blame(String why) {
        broadcast.failures().noteRefusal(orderer, submitted.channel(), why);
    }
}
