package dev.grapevine.node.health;

import static dev.grapevine.proto.metrics.ProcessMetrics.CERTIFICATE_EXPIRATION_TIMESTAMP_SECONDS;

import com.google.protobuf.ByteString;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Looks at a node every few seconds: at the end of its certificates, and whether its loop turns. On the loop, but for {@link #sinceLastLook}. */
public final class NodeWatch {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final ByteString PROBE = ByteString.copyFromUtf8("health check");

    /** How long a broken invariant is told of. The node goes on, and clients should be sent to it again. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private final Scheduler loop;
    private final Meters meters;
    /** The certificates of this node, and when the next warning about their ends is due. */
    private final Map<OwnCertificate, Instant> certificates = new LinkedHashMap<>();

    private Optional<RemoteKey> key = Optional.empty();
    private Scheduler.Timer looking = () -> {};
    private volatile long lastLook;

    public NodeWatch(Scheduler loop, Meters meters) {
        this.loop = loop;
        this.meters = meters;
        this.lastLook = loop.nanoTime();
    }

    /** Watches a certificate of this node, too. Its end is a metric, and is warned about in good time and then more often. */
    public void add(OwnCertificate certificate) {
        certificates.put(certificate, certificate.firstWarning());
        CERTIFICATE_EXPIRATION_TIMESTAMP_SECONDS.in(meters, certificate.use()).set((double)
                certificate.notAfter().getEpochSecond());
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
        Instant now = loop.wallTime();
        certificates.replaceAll((certificate, due) -> now.isBefore(due) ? due : certificate.warn(now));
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
    public List<FailedCheck> failures(Optional<BrokenInvariants.Broken> broken) {
        Instant now = loop.wallTime();
        return Stream.of(
                        key.flatMap(RemoteKey::outage).map(NodeWatch::outage).stream(),
                        certificates.keySet().stream()
                                .filter(certificate -> certificate.hasExpired(now))
                                .map(NodeWatch::expired),
                        broken.stream()
                                .filter(fault -> now.isBefore(fault.at().plus(REMEMBERED)))
                                .map(NodeWatch::broken))
                .flatMap(checks -> checks)
                .toList();
    }

    private static FailedCheck outage(String reason) {
        return new FailedCheck(
                "signing key",
                "cannot sign: " + reason,
                "Check the HSM and the connection to it. The peer retries by itself.");
    }

    private static FailedCheck expired(OwnCertificate certificate) {
        return new FailedCheck(
                certificate.use() + " certificate",
                "expired at " + certificate.notAfter() + ", so other nodes refuse it",
                "Renew it; 'grapevine node start' loads the new certificate automatically.");
    }

    private static FailedCheck broken(BrokenInvariants.Broken fault) {
        return new FailedCheck(
                "loop",
                "had an internal error at " + fault.at() + ": " + fault.what(),
                "Report the bug with the surrounding log lines, and restart this peer if it misbehaves.");
    }
}
