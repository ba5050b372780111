package dev.grapevine.node.config;

import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.node.metrics.StatsdSettings;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of the operations endpoint and of metrics, which {@code NodeOperations.start} takes. Create them with
 * {@link #at}, or take them from a {@code core.yaml} with {@code PeerConfiguration.operations}.
 *
 * @param listenAddress the {@code host:port} to bind, or empty for no endpoint
 * @param metrics whether {@code /metrics} is served
 * @param allowedHosts the host names that requests may have besides the node's own
 */
@PublicApi
public record OperationsSettings(
        Optional<String> listenAddress,
        @Internal Optional<TlsConfiguration> tls,
        boolean metrics,
        @Internal Optional<StatsdSettings> statsd,
        List<String> allowedHosts) {
    @Internal
    public OperationsSettings {
        allowedHosts = List.copyOf(allowedHosts);
    }

    /**
     * Returns settings that also serve requests for these host names, as {@code operations.allowedHosts} does.
     *
     * @throws IllegalArgumentException if a name has a scheme, a port or a wildcard
     */
    public OperationsSettings allowing(String... hosts) {
        List<String> all = new ArrayList<>(allowedHosts);
        for (String host : hosts) {
            if (!host.matches("[\\w.-]*\\w")) {
                throw new IllegalArgumentException(OperationsKeys.ALLOWED_HOSTS + " has the entry '" + host
                        + "': it must be a host name without a scheme, a port or a wildcard");
            }
            all.add(host);
        }
        return new OperationsSettings(listenAddress, tls, metrics, statsd, all);
    }

    /** Settings without StatsD. */
    @Internal
    public OperationsSettings(Optional<String> listenAddress, Optional<TlsConfiguration> tls, boolean metrics) {
        this(listenAddress, tls, metrics, Optional.empty(), List.of());
    }

    /** Returns settings that serve health checks and Prometheus metrics at this {@code host:port}, without TLS. */
    public static OperationsSettings at(String listenAddress) {
        return new OperationsSettings(Optional.of(listenAddress), Optional.empty(), true);
    }

    @Internal
    public static OperationsSettings read(Settings settings) {
        Optional<String> address =
                Optional.of(settings.get(OperationsKeys.LISTEN_ADDRESS)).filter(text -> !text.isEmpty());
        address.ifPresent(text -> Addresses.check(settings, OperationsKeys.LISTEN_ADDRESS, text));
        String provider = settings.get(OperationsKeys.METRICS_PROVIDER);
        boolean sends = provider.equals("statsd");
        StatsdSettings statsd = sends ? statsd(settings) : settings.leniently(() -> statsd(settings));
        OperationsSettings read = new OperationsSettings(
                address,
                TlsConfiguration.ofOperations(settings),
                provider.equals("prometheus"),
                sends ? Optional.of(statsd) : Optional.empty(),
                List.of());
        return settings.checked(
                () -> read.allowing(settings.get(OperationsKeys.ALLOWED_HOSTS).toArray(String[]::new)), () -> read);
    }

    private static StatsdSettings statsd(Settings settings) {
        String network = settings.get(OperationsKeys.STATSD_NETWORK);
        if (!network.matches("(udp|tcp)[46]?")) {
            settings.fault(OperationsKeys.STATSD_NETWORK, network, "it must be udp or tcp");
        }
        String text = settings.get(OperationsKeys.STATSD_ADDRESS);
        Optional<Endpoint> address = Endpoint.parseListening(text).accepted().filter(server -> server.port() > 0);
        String example = OperationsKeys.STATSD_ADDRESS.defaultValue();
        if (address.isEmpty()) {
            settings.fault(OperationsKeys.STATSD_ADDRESS, text, "it must be host:port, such as " + example);
        }
        Duration interval = settings.get(OperationsKeys.STATSD_WRITE_INTERVAL);
        return new StatsdSettings(
                network.startsWith("tcp"),
                address.orElseGet(() -> Endpoint.parse(example).value()),
                interval,
                settings.get(OperationsKeys.STATSD_PREFIX));
    }
}
