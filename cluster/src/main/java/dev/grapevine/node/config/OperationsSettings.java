package dev.grapevine.node.config;

import dev.grapevine.node.metrics.StatsdSettings;
import dev.grapevine.proto.Endpoint;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The operations endpoint.
 *
 * @param listenAddress {@code host:port}; empty for none ({@code operations.listenAddress})
 * @param tls its credentials; empty for plain HTTP ({@code operations.tls.*})
 * @param metrics whether {@code /metrics} is served ({@code metrics.provider} is {@code prometheus})
 * @param statsd the server that receives the metrics; empty unless {@code metrics.provider} is {@code statsd}
 */
public record OperationsSettings(
        Optional<String> listenAddress,
        Optional<TlsConfiguration> tls,
        boolean metrics,
        Optional<StatsdSettings> statsd) {
    private static final Endpoint STATSD_ADDRESS = new Endpoint("127.0.0.1", 8125);

    /** Settings without StatsD. */
    public OperationsSettings(Optional<String> listenAddress, Optional<TlsConfiguration> tls, boolean metrics) {
        this(listenAddress, tls, metrics, Optional.empty());
    }

    public static OperationsSettings read(Settings settings) {
        Optional<String> address =
                Optional.of(settings.text("operations.listenAddress", "")).filter(text -> !text.isEmpty());
        address.ifPresent(text -> Addresses.check(settings, "operations.listenAddress", text));
        String provider = settings.word("metrics.provider", "disabled");
        if (!Set.of("prometheus", "statsd", "disabled").contains(provider)) {
            settings.tolerate("metrics.provider", provider, "it must be prometheus, statsd or disabled", "disabled");
        }
        boolean sends = provider.equals("statsd");
        StatsdSettings statsd = sends ? statsd(settings) : settings.leniently(() -> statsd(settings));
        return new OperationsSettings(
                address,
                TlsConfiguration.ofOperations(settings),
                provider.equals("prometheus"),
                sends ? Optional.of(statsd) : Optional.empty());
    }

    private static StatsdSettings statsd(Settings settings) {
        String network = settings.word("metrics.statsd.network", "udp");
        if (!network.matches("(udp|tcp)[46]?")) {
            settings.fault("metrics.statsd.network", network, "it must be udp or tcp");
        }
        String text = settings.text("metrics.statsd.address", STATSD_ADDRESS.toString());
        Optional<Endpoint> address = Endpoint.parseListening(text).accepted().filter(server -> server.port() > 0);
        if (address.isEmpty()) {
            settings.fault("metrics.statsd.address", text, "it must be host:port, such as " + STATSD_ADDRESS);
        }
        Duration interval = settings.duration("metrics.statsd.writeInterval", Duration.ofSeconds(10));
        return new StatsdSettings(
                network.startsWith("tcp"),
                address.orElse(STATSD_ADDRESS),
                interval,
                settings.text("metrics.statsd.prefix", ""));
    }
}
