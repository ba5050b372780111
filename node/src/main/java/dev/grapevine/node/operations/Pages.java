package dev.grapevine.node.operations;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.health.HealthFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The routes of the operations endpoint, to which an application may add its own. The built-in routes respond as
 * Fabric's do. All methods are thread-safe.
 */
@PublicApi
public final class Pages {
    private record Entry(Page page, boolean guarded) {}

    /** Probes and scrapes come under any name, and reveal little. */
    private final Set<String> forAnyHost =
            new ConcurrentSkipListSet<>(Set.of("/livez", "/readyz", "/healthz", "/metrics", "/version"));

    private final Map<String, Entry> byPath = new ConcurrentSkipListMap<>();
    private volatile Predicate<String> isOwnHost = host -> false;

    /**
     * The pages of every node.
     *
     * @param version what {@code /version} says
     * @param liveness what only a restart mends, for {@code /livez}
     * @param health everything that an operator should see to, for {@code /readyz} and {@code /healthz}
     * @param meters what {@code /metrics} shows; empty if metrics are off
     */
    @Internal
    public static Pages of(
            String version,
            HealthCheck liveness,
            HealthCheck health,
            Optional<PrometheusMeters> meters,
            LogSpec logging) {
        BuildName build = BuildName.current().withVersion(version);
        Page off =
                (method, body) -> Reply.json(404, "error", "metrics are disabled; set metrics.provider to prometheus");
        return new Pages()
                .addCheck("/livez", liveness)
                .addCheck("/readyz", health)
                .addCheck("/healthz", health)
                .add(
                        "/version",
                        (method, body) -> method.equals("GET")
                                ? Reply.json(200, build.json())
                                : Reply.json(400, "Error", "invalid request method: " + method))
                .addGuarded("/logspec", new LogSpecPage(logging))
                .addGuarded(
                        "/metrics",
                        meters.<Page>map(all ->
                                        (method, body) -> new Reply(200, PrometheusMeters.CONTENT_TYPE, all.scrape()))
                                .orElse(off)
                                .readOnly());
    }

    /** Adds a page that needs no client certificate, in place of the page that had this path. */
    public Pages add(String path, Page page) {
        byPath.put(path, new Entry(page, false));
        return this;
    }

    /** Adds a page that reports a check in the form of {@code /healthz}. */
    public Pages addCheck(String path, HealthCheck check) {
        forAnyHost.add(path);
        return add(path, new HealthPage(() -> check.run().thenApply(HealthPage.Result::new)).readOnly());
    }

    /** Adds a check that fails for the findings that keep clients away, and names the other findings too. */
    @Internal
    public Pages addReadiness(String path, Supplier<CompletableFuture<List<HealthFinding>>> findings) {
        return add(path, new HealthPage(() -> findings.get().thenApply(HealthPage.Result::ofReadiness)).readOnly());
    }

    /** Adds a page that under TLS is only for clients with a certificate. */
    public Pages addGuarded(String path, Page page) {
        byPath.put(path, new Entry(page, true));
        return this;
    }

    /** Sets the host names, in lower case, for which all pages are served without TLS. */
    @Internal
    public Pages servedAs(Predicate<String> isOwn) {
        isOwnHost = isOwn;
        return this;
    }

    boolean isServedAs(String path, String hostHeader) {
        return forAnyHost.contains(path) || HostCheck.allows(hostHeader, isOwnHost);
    }

    boolean has(String path) {
        return byPath.containsKey(path);
    }

    /** Whether a path is only for clients that have shown a certificate, where there is TLS. */
    boolean isGuarded(String path) {
        Entry entry = byPath.get(path);
        return entry != null && entry.guarded();
    }

    Reply answer(String method, String path, byte[] body) {
        Entry entry = byPath.get(path);
        return entry != null
                ? entry.page().answer(method, body)
                : Reply.json(
                        404,
                        "error",
                        "the available routes are " + String.join(", ", byPath.keySet()) + ", not " + path);
    }

    /** Shows and changes the log levels, as Fabric's {@code /logspec}. */
    private record LogSpecPage(LogSpec logging) implements Page {
        @Override
        public Reply answer(String method, byte[] body) {
            return switch (method) {
                case "GET" -> Reply.json(200, "spec", logging.current());
                case "PUT" -> activate(body);
                default -> Reply.json(400, "error", "invalid request method: " + method);
            };
        }

        private Reply activate(byte[] body) {
            try {
                GoJson spec =
                        GoJson.parse("the body", ByteString.copyFrom(body)).field("spec");
                if (spec.kind() == GoJson.Kind.NULL) {
                    return Reply.json(400, "error", "the body must be like {\"spec\":\"info\"}");
                }
                logging.activate(spec.string());
                return Reply.empty(204);
            } catch (JsonException | IllegalArgumentException e) {
                return Reply.json(400, "error", String.valueOf(e.getMessage()));
            }
        }
    }
}
