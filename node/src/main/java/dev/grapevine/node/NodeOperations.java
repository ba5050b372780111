package dev.grapevine.node;

import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.health.LastingFailures;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.operations.HealthCheck;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.OperationsTls;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** The operations endpoint of a node. */
@PublicApi
public final class NodeOperations {
    private static final FailedCheck PORT_CLOSED =
            new FailedCheck("peer", "is starting: its port is not open yet", "Wait a few seconds.");

    private NodeOperations() {}

    /**
     * Serves a running node's health checks, metrics and log levels over HTTP. An application can
     * {@linkplain OperationsEndpoint#pages add routes}.
     *
     * @param version the version that {@code /version} reports
     * @param meters the meters with which the node was created
     * @return the endpoint, which must be closed before the node; empty if the settings name no address
     * @throws IOException if the address cannot be bound or a TLS file cannot be used
     */
    public static Optional<OperationsEndpoint> start(
            OperationsSettings settings, GossipMember node, String version, PrometheusMeters meters, LogSpec logging)
            throws IOException {
        return start(settings, node, CompletableFuture.completedFuture(null), version, meters, logging, pages -> pages);
    }

    /**
     * Serves a node that may still be starting, for deployments that use {@code /healthz} as a liveness probe, as
     * Fabric's do. Once the node's port is open, that route fails only if a restart would help. {@code /readyz} has the
     * other checks.
     *
     * @param started the future that {@link GossipMember#start} has returned
     */
    public static Optional<OperationsEndpoint> startEarly(
            OperationsSettings settings,
            GossipMember node,
            CompletableFuture<Void> started,
            String version,
            PrometheusMeters meters,
            LogSpec logging)
            throws IOException {
        HealthCheck liveness = new LastingFailures(node::liveness, System::nanoTime);
        HealthCheck healthz =
                () -> node.hasOpenedPort() ? liveness.run() : CompletableFuture.completedFuture(List.of(PORT_CLOSED));
        return start(settings, node, started, version, meters, logging, pages -> pages.addCheck("/healthz", healthz));
    }

    private static Optional<OperationsEndpoint> start(
            OperationsSettings settings,
            GossipMember node,
            CompletableFuture<Void> started,
            String version,
            PrometheusMeters meters,
            LogSpec logging,
            UnaryOperator<Pages> adjustment)
            throws IOException {
        if (settings.listenAddress().isEmpty()) {
            return Optional.empty();
        }
        Optional<OperationsTls> tls = Optional.empty();
        if (settings.tls().isPresent()) {
            tls = Optional.of(OperationsTls.load(settings.tls().get()));
            WatchedCertificate certificate =
                    WatchedCertificate.ofTls("operations-tls", tls.get().chain(), List.of());
            CompletableFuture<Void> unused = started.thenRun(() -> node.watchChain(certificate));
        }
        Pages pages = Pages.of(
                        version,
                        node::liveness,
                        node::recentHealth,
                        Optional.of(meters).filter(served -> settings.metrics()),
                        logging)
                .addReadiness("/readyz", node::probe);
        Endpoint address =
                Endpoint.parseListening(settings.listenAddress().get()).value();
        pages.servedAs(host -> node.isNamed(host)
                || address.host().equalsIgnoreCase(host)
                || settings.allowedHosts().stream().anyMatch(host::equalsIgnoreCase));
        return Optional.of(OperationsEndpoint.start(address.toListen(), tls, adjustment.apply(pages)));
    }
}
