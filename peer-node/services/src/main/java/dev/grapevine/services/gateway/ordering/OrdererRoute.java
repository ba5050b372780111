package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.RemoteNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Envelope;

/** The route to one orderer of a service in which one orderer's acceptance is enough. */
record OrdererRoute(Broadcast broadcast, OrdererChecks checks, RemoteNode orderer, Envelope transaction)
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
        return broadcast
                .send(orderer, transaction, stalled)
                .thenApply(sent -> new Outcome(
                        sent.result(),
                        sent.unanswered() ? Arrival.UNANSWERED : Arrival.EXCLUDED,
                        List.of(sent.detail())));
    }
}
