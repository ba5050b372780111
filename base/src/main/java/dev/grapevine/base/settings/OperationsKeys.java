package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Declares the keys of the operations endpoint, metrics and the warm-up, which the command starts beside a peer. */
public final class OperationsKeys {
    public static final Section SECTION = new Section("Operations and metrics");

    public static final Key<Boolean> WARM_UP_ENABLED = SECTION.flag("peer.warmUp.enabled", true)
            .added("Whether `node start` [warms up](packages.md#the-warm-up) the code for blocks and proposals"
                    + " while CPU time is spare.");

    public static final Key<String> LISTEN_ADDRESS = SECTION.text("operations.listenAddress")
            .different("Host and port number of the operations endpoint. Without it the endpoint is off, whereas "
                    + "a Go peer opens a random port.");

    public static final Key<List<String>> ALLOWED_HOSTS = SECTION.list("operations.allowedHosts")
            .added(
                    "Further host names under which the endpoint is [served without TLS](../operate/monitoring.md#operations-endpoint), such as a proxy's.");

    public static final Key<Boolean> TLS_ENABLED = SECTION.flag("operations.tls.enabled", false)
            .trait(Key.Trait.PROTECTION)
            .different("Enables HTTPS. [A mistake stops the peer](#keys-that-protect-or-keep-data).");

    public static final Key<Optional<Path>> TLS_CERT_FILE =
            SECTION.path("operations.tls.cert.file").onlyIf(TLS_ENABLED).same("HTTPS certificate (PEM).");

    public static final Key<Optional<Path>> TLS_KEY_FILE =
            SECTION.path("operations.tls.key.file").onlyIf(TLS_ENABLED).same("HTTPS private key (PEM).");

    public static final Key<Boolean> TLS_CLIENT_AUTH_REQUIRED = SECTION.flag("operations.tls.clientAuthRequired", false)
            .trait(Key.Trait.PROTECTION)
            .onlyIf(TLS_ENABLED)
            .different("Requires a client certificate for every "
                    + "[route](../operate/monitoring.md#operations-endpoint). [A mistake stops the "
                    + "peer](#keys-that-protect-or-keep-data).");

    public static final Key<List<Path>> TLS_CLIENT_ROOT_CAS_FILES = SECTION.paths("operations.tls.clientRootCAs.files")
            .onlyIf(TLS_ENABLED)
            .different("CAs of those client certificates. An empty file is refused.");

    public static final Key<String> METRICS_PROVIDER = SECTION.word("metrics.provider", "disabled")
            .oneOf("prometheus", "statsd", "disabled")
            .same("`prometheus`, `statsd` or `disabled`.");

    public static final Key<String> STATSD_NETWORK =
            SECTION.word("metrics.statsd.network", "udp").different("`udp` or `tcp`. Unix sockets are refused.");

    public static final Key<String> STATSD_ADDRESS = SECTION.text("metrics.statsd.address", "127.0.0.1:8125")
            .different("The StatsD server. The peer also starts while the server is unreachable.");

    public static final Key<Duration> STATSD_WRITE_INTERVAL =
            SECTION.duration("metrics.statsd.writeInterval", "10s").same("How often the metrics are sent.");

    public static final Key<String> STATSD_PREFIX =
            SECTION.text("metrics.statsd.prefix").same("Begins the name of every metric.");

    static {
        SECTION.ignored("peer.gomaxprocs", "Only for Go.");
        SECTION.ignored("peer.profile.*", "Use jcmd or JFR.");
        SECTION.ignored("logging.level", "Use `FABRIC_LOGGING_SPEC` or `PUT /logspec`.");
    }

    private OperationsKeys() {}
}
