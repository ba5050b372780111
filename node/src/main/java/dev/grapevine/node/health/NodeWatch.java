package dev.grapevine.node.health;

import static dev.grapevine.proto.metrics.ProcessMetrics.CERTIFICATE_EXPIRATION_TIMESTAMP_SECONDS;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Looks at a node every few seconds: at the end of its certificates, and whether its loop turns. On the loop, but for {@link #sinceLastLook}. */
public final class NodeWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final ByteString PROBE = ByteString.copyFromUtf8("health check");

    /** How long a broken invariant is told of. The node goes on, and clients should be sent to it again. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final Scheduler loop;
    private final Meters meters;
    private final Set<WatchedCertificate> certificates = new LinkedHashSet<>();

    private Optional<RemoteKey> key = Optional.empty();
    private Scheduler.Timer looking = () -> {};
    private volatile long lastLook;

    public NodeWatch(Scheduler loop, Meters meters) {
        this.loop = loop;
        this.meters = meters;
        this.lastLook = loop.nanoTime();
    }

    /** Watches a certificate of this node, too. */
    public void add(WatchedCertificate certificate) {
        certificates.add(certificate);
        CERTIFICATE_EXPIRATION_TIMESTAMP_SECONDS.in(meters, certificate.use()).set((double)
                certificate.endOfTrust().getEpochSecond());
    }

    /** Watches this node's key, too. An idle node signs nothing, so the key is tried regularly: that finds an outage, and its end. */
    public void add(RemoteKey remote) {
        key = Optional.of(remote);
    }

    /** Looks from now on. */
    public void start() {
        look();
        looking = loop.every(INTERVAL, this::look);
    }

    public void stop() {
        looking.cancel();
    }

    private void look() {
        lastLook = loop.nanoTime();

        key.ifPresent(remote -> {
            CompletableFuture<ByteString> unused = remote.sign(PROBE, true);
        });
    }

    /** How long ago the loop last had a turn for this; a few seconds at most while it is alive. From any thread. */
    public Duration sinceLastLook() {
        return Duration.ofNanos(loop.nanoTime() - lastLook);
    }

    /**
     * Names what an operator should see to.
     *
     * @param broken the last invariant that did not hold
     */
    public List<HealthFinding> findings(Optional<BrokenInvariants.Broken> broken) {
        Instant now = loop.wallTime();
        List<HealthFinding> findings = new ArrayList<>();
        key.flatMap(RemoteKey::outage)
                .ifPresent(reason -> findings.add(Problem.KEY_UNAVAILABLE.of("signing key", "cannot sign: " + reason)));
        certificates.forEach(certificate -> findings.addAll(certificate.findings(now)));
        broken.filter(fault -> now.isBefore(fault.at().plus(REMEMBERED)))
                .ifPresent(fault -> findings.add(Problem.INTERNAL_ERROR.of(
                        "loop", "had an internal error at " + fault.at() + ": " + fault.what())));
        return findings;
    }
}
