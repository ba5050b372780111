package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.Empty;
import dev.grapevine.comm.grpc.HealthCheck;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.Connections;
import dev.grapevine.services.gateway.failover.NodeConnection;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether this peer reaches orderers, without sending them a transaction. Safe from any thread. */
final class OrdererChecks {
    private static final MethodDescriptor.Marshaller<Empty> EMPTY = ProtoUtils.marshaller(Empty.getDefaultInstance());
    private static final MethodDescriptor<Empty, Empty> HEALTH = MethodDescriptor.newBuilder(EMPTY, EMPTY)
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(HealthCheck.METHOD_NAME)
            .build();

    private final Connections connections;
    private final Duration timeout;

    /** The checks that belong to no client. One that has stalled has the result false, and stays here while it keeps dialling. */
    private final Map<RemoteNode, CompletableFuture<Boolean>> shared = new ConcurrentHashMap<>();

    OrdererChecks(Connections connections, Duration timeout) {
        this.connections = connections;
        this.timeout = timeout;
    }

    /** A connection that is known to be silent does not count, because a copy on it would hold up the other routes. */
    boolean isConnected(RemoteNode orderer) {
        NodeConnection connection = connections.to(orderer);
        return connection.isConnected() && !connection.isSilent();
    }

    boolean wasHeardWithin(RemoteNode orderer, Duration time) {
        return connections.to(orderer).wasHeardWithin(time);
    }

    /** Checks one orderer for the client of the current gRPC context. */
    CompletableFuture<Route.Check> check(RemoteNode orderer, Runnable stalled) {
        var call = new WatchedCall<>(connections, orderer, HEALTH, Empty.getDefaultInstance(), timeout);
        return CallTimes.measure("check of orderer", orderer.address(), () -> call.ask(new Metadata(), stalled))
                .thenApply(end -> {
                    if (!end.responded()) {
                        return new Route.Check(Route.Reach.NO, List.of(orderer.detail(Reasons.of(end.status()))));
                    }
                    // A proxy responds so if its orderer is down, or if it has no backend for health checks.
                    boolean isProxy = end.status().getCode() == Status.Code.UNAVAILABLE;
                    return new Route.Check(isProxy ? Route.Reach.UNKNOWN : Route.Reach.YES, List.of());
                });
    }

    /** Tells whether enough orderers respond. It does not wait for those that have stalled. */
    CompletableFuture<Boolean> reaches(OrderingService service) {
        Tally tally = new Tally(service);
        for (RemoteNode orderer : service.nodes()) {
            CompletableFuture<Void> unused = responds(orderer).thenAccept(responds -> tally.vote(orderer, responds));
        }
        return tally.enough();
    }

    /** Begins to connect, unless there is a connection. A dial without a call would be left to the backoffs of gRPC and TCP. */
    void connect(RemoteNode orderer) {
        if (!isConnected(orderer)) {
            CompletableFuture<Boolean> unused = responds(orderer);
        }
    }

    private CompletableFuture<Boolean> responds(RemoteNode orderer) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        CompletableFuture<Boolean> running = shared.putIfAbsent(orderer, result);
        if (running != null) {
            return running;
        }
        Context.ROOT.run(() -> {
            CompletableFuture<?> unused = check(orderer, () -> result.complete(false))
                    .whenComplete((check, failure) -> {
                        shared.remove(orderer, result);
                        result.complete(failure == null && check.reach() == Route.Reach.YES);
                    });
        });
        return result;
    }
}
