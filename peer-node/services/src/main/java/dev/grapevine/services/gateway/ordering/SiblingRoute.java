package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.ClientDeadline;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.Refusal;
import dev.grapevine.services.gateway.ordering.Broadcast.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;

/**
 * The route through the gateway of a sibling, which may be a Go peer.
 *
 * @param orderers the number of the channel's orderers
 */
record SiblingRoute(Connections connections, Sibling sibling, SubmitRequest request, int orderers, Duration timeout)
        implements Route {

    @Override
    public boolean isConnected() {
        return connections.to(sibling.node()).isConnected();
    }

    boolean isSilent() {
        return connections.to(sibling.node()).isSilent();
    }

    /** A sibling's responses to other calls say nothing about its orderers. */
    @Override
    public boolean wasHeardWithin(Duration time) {
        return false;
    }

    @Override
    public CompletableFuture<Route.Check> check(Runnable stalled) {
        return call(RelayProtocol.query(request.getChannelId(), sibling.credential()), timeout)
                .ask(RelayProtocol.queryHeaders(sibling.credential()), stalled)
                .thenApply(end -> new Route.Check(reach(end), List.of()));
    }

    private static Reach reach(WatchedCall.End end) {
        return switch (end.status().getCode()) {
            case OK -> Reach.YES;
            case INVALID_ARGUMENT, PERMISSION_DENIED -> Reach.UNKNOWN;
            default -> Reach.NO;
        };
    }

    /** A Go peer whose packets are dropped never responds, so the call ends while the client can still get the details. */
    @Override
    public CompletableFuture<Outcome> send(Runnable stalled) {
        var call =
                call(request, Collections.max(List.of(ClientDeadline.spare(timeout), ClientDeadline.overdue(timeout))));
        return CallTimes.measure(
                        "relay", sibling.node().address(), () -> call.send(RelayProtocol.relayHeaders(), stalled))
                .thenApply(this::outcome);
    }

    private WatchedCall<SubmitRequest, SubmitResponse> call(SubmitRequest message, Duration limit) {
        return new WatchedCall<>(connections, sibling.node(), GatewayGrpc.getSubmitMethod(), message, limit);
    }

    private Outcome outcome(WatchedCall.End end) {
        if (!end.responded()) {
            return new Outcome(end.isBroken() ? Result.BROKEN : Result.FAILED, Arrival.UNANSWERED, List.of());
        }
        String text = String.valueOf(end.status().getDescription());
        Set<Refusal> kinds = Refusal.of(end.trailers(), text);
        return switch (end.status().getCode()) {
            case OK -> new Outcome(Result.TAKEN, Arrival.POSSIBLE, List.of());
            case ABORTED ->
                kinds.contains(Refusal.ORDERER_REFUSED)
                        ? new Outcome(
                                Result.REFUSED,
                                Arrival.POSSIBLE,
                                List.of(sibling.node().detail(text)))
                        : new Outcome(Result.FAILED, Arrival.POSSIBLE, List.of());
            case UNAVAILABLE -> unavailable(end, kinds);
            case INVALID_ARGUMENT,
                    PERMISSION_DENIED,
                    FAILED_PRECONDITION,
                    NOT_FOUND,
                    UNIMPLEMENTED,
                    RESOURCE_EXHAUSTED -> new Outcome(Result.FAILED, Arrival.EXCLUDED, List.of());
            default -> new Outcome(Result.FAILED, Arrival.POSSIBLE, List.of());
        };
    }

    /** A Go peer has one detail for each Raft orderer that has not responded, and none for those that have declined, as during an election. */
    private Outcome unavailable(WatchedCall.End end, Set<Refusal> kinds) {
        List<ErrorDetail> details;
        try {
            details = GatewayErrors.details(end.status().asRuntimeException(end.trailers()));
        } catch (IllegalArgumentException malformed) {
            return new Outcome(Result.FAILED, Arrival.POSSIBLE, List.of());
        }
        boolean triedAll = kinds.contains(Refusal.NO_ORDERER_ACCEPTED);
        List<ErrorDetail> failed = details.stream()
                .filter(detail -> !Broadcast.isCrowded(detail.getMessage()))
                .toList();
        Result declined = failed.size() < details.size() ? Result.CROWDED : Result.BUSY;
        boolean isUnsent = RelayProtocol.isUnsent(end.trailers())
                || kinds.contains(Refusal.NO_ORDERERS)
                || (triedAll && Refusal.isUndialled(end.trailers(), failed));
        if (!isUnsent && details.isEmpty()) {
            // The error is not about orderers: the sibling has stopped, or a proxy has lost it.
            return new Outcome(Result.FAILED, Arrival.UNANSWERED, List.of());
        }
        return new Outcome(
                triedAll && failed.size() < orderers ? declined : Result.FAILED,
                isUnsent ? Arrival.EXCLUDED : Arrival.POSSIBLE,
                details.stream()
                        .filter(detail -> Refusal.ORDERER_REFUSED.isIn(detail.getMessage()))
                        .toList());
    }
}
