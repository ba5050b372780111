package dev.grapevine.gossipservice.health;

import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Looks up the host of this peer's external endpoint. Gossip hides a missing DNS record, because this peer dials the others. */
public final class ExternalEndpointWatch {
    public static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Optional<String> host;
    private final Executor blocking;
    private CompletableFuture<Void> lookup = CompletableFuture.completedFuture(null);
    private volatile Optional<HealthFinding> finding = Optional.empty();

    /** @param endpoint empty if the peer has none */
    public ExternalEndpointWatch(String endpoint, Executor blocking) {
        this.host = Endpoint.parse(endpoint).accepted().map(Endpoint::host);
        this.blocking = blocking;
    }

    /** Starts a lookup, unless the previous one still waits for the name server. On the loop. */
    public void look() {
        if (host.isPresent() && lookup.isDone()) {
            lookup = CompletableFuture.completedFuture(host.get()).thenAcceptAsync(this::resolve, blocking);
        }
    }

    private void resolve(String name) {
        try {
            InetAddress[] unused = InetAddress.getAllByName(name);
            finding = Optional.empty();
        } catch (UnknownHostException e) {
            finding = Optional.of(Problem.EXTERNAL_ENDPOINT_UNRESOLVED.of(
                    "external endpoint",
                    "has the unknown host " + name
                            + ", so other organisations may be unable to get endorsements from this peer"));
        }
    }

    public Optional<HealthFinding> finding() {
        return finding;
    }
}
