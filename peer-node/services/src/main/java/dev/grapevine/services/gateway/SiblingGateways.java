package dev.grapevine.services.gateway;

import com.google.protobuf.MessageLite;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.failover.Attempts;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.GatewayErrors;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.ordering.RelayProtocol;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Passes a call that this peer's ledger cannot serve to the gateways of its siblings, which may be Go peers. Other organisations are not asked,
 * because a client trusts only its own organisation with transient data and with a status that nobody signs.
 *
 * @param calls must mark its requests as relayed, so that no call takes a second hop
 */
record SiblingGateways(EndorserDirectory directory, RemoteCalls calls, LocalEndorser own, Executor executor) {
    /** A relayed call ends with the client's call. This limit applies only to a client without a deadline. */
    private static final Duration LONGEST = Duration.ofHours(1);

    /** These errors concern the sibling, and not the request. */
    private static final Set<Code> OF_SIBLING =
            Set.of(Code.UNAVAILABLE, Code.UNIMPLEMENTED, Code.NOT_FOUND, Code.RESOURCE_EXHAUSTED);

    /** Returns the first sibling's response or final error. If there is none, the result fails with this peer's own refusal. */
    <Q extends MessageLite, A> CompletableFuture<A> relay(
            ServedChannel channel, MethodDescriptor<Q, A> method, Q request, ReadRefusedException refusal) {
        if (RelayProtocol.isRelayed()) {
            return CompletableFuture.failedFuture(
                    GatewayErrors.of(Code.UNAVAILABLE, String.valueOf(refusal.getMessage())));
        }
        return directory
                .of(channel, Context.current().fixedContextExecutor(executor))
                .thenCompose(peers -> Attempts.first(
                        siblings(peers, channel),
                        (sibling, stalled) -> CallTimes.measure(
                                "relay", sibling.address(), () -> ask(sibling, method, request, stalled)),
                        (sibling, outcome) -> outcome))
                .thenCompose(outcome -> outcome.orElseGet(() -> CompletableFuture.failedFuture(refusal)));
    }

    private List<RemoteNode> siblings(List<VisiblePeer> peers, ServedChannel channel) {
        return peers.stream()
                .filter(peer -> peer.organisation().equals(own.organisation()) && !own.is(peer))
                .map(peer -> RemoteNode.of(peer, channel.config()))
                .toList();
    }

    /** Never fails. The result is the completed call, or empty if the next sibling should be asked. */
    private <Q extends MessageLite, A> CompletableFuture<Optional<CompletableFuture<A>>> ask(
            RemoteNode sibling, MethodDescriptor<Q, A> method, Q request, Runnable stalled) {
        Metadata received = new Metadata();
        return calls.ask(sibling, method, request, LONGEST, stalled, received).handle((response, failure) -> {
            if (failure == null) {
                return Optional.of(CompletableFuture.completedFuture(response));
            }
            Status status = Status.fromThrowable(failure);
            return OF_SIBLING.contains(status.getCode())
                    ? Optional.empty()
                    : Optional.of(CompletableFuture.failedFuture(GatewayErrors.of(
                            status.getCode(),
                            Objects.requireNonNullElse(status.getDescription(), ""),
                            GatewayErrors.details(status.asRuntimeException(received)))));
        });
    }
}
