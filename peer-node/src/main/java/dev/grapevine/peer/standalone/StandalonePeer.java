package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.pkcs11.TokenException;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.NodeOperations;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Page;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer of this process and its operations endpoint. When its files have new certificates, a new peer replaces it. A
 * running peer cannot change its identity, which is part of everything that it has signed.
 */
public final class StandalonePeer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandalonePeer.class);
    private static final String TOKEN_FAILED = "token-failed";
    private static final long CANCEL_SECONDS = 2;

    /**
     * Scripts call a peer as soon as {@code /healthz} answers, so the endpoint waits for the peer's start. Liveness probes restart a container
     * after 15 s of silence, so it waits only until the process has this age.
     */
    private static final Duration LATEST_PROBE = Duration.ofSeconds(8);

    private final PeerConfiguration configuration;
    private final NodeResources resources;
    private final PrometheusMeters meters;
    private final Host host;
    private final Probes probes;
    private final Semaphore news = new Semaphore(0);

    /** Completes when the first peer runs or has failed to start. */
    private final CompletableFuture<Void> firstStart = new CompletableFuture<>();
    /** The fingerprints of the files at the last look, and when the peer was made. */
    private ByteString files;

    private ByteString taken;
    private ByteString refusedByToken = ByteString.EMPTY;
    private volatile GossipPeer peer;
    private Optional<OperationsEndpoint> operations = Optional.empty();
    private boolean closed;

    /**
     * The parts that the command contributes.
     *
     * @param doctor serves {@code /doctor}
     * @param identities receives the identities of this and other peers, so that the log can show their names
     */
    public record Host(String version, LogSpec logging, Page doctor, Consumer<List<ValidIdentity>> identities) {}

    /** The health probes that the operations endpoint is made for. */
    public enum Probes {
        /** The endpoint opens once the peer runs, and {@code /healthz} reports everything that an operator should act on. */
        GRAPEVINE,
        /** The endpoint opens even during a long start, and {@code /healthz} is a liveness probe. */
        FABRIC
    }

    /**
     * A peer that does nothing before {@link #start}.
     *
     * @throws IllegalArgumentException if its identity or a TLS file cannot be used, saying why
     * @throws UncheckedIOException if a file cannot be read
     */
    public StandalonePeer(
            PeerConfiguration configuration,
            NodeResources resources,
            PrometheusMeters meters,
            Host host,
            Probes probes) {
        this.configuration = configuration;
        this.resources = resources;
        this.meters = meters;
        this.host = host;
        this.probes = probes;
        this.files = CertificateFiles.hash(configuration.node());
        this.taken = files;
        this.peer = create(PeerOptions.of(configuration));
    }

    private GossipPeer create(PeerOptions options) {
        SigningIdentity self = options.nodeOptions().identity();
        host.identities()
                .accept(List.of(new ValidIdentity(self.pkiId(), self.mspId(), self.serialized(), Instant.MAX)));
        return GossipPeer.create(options, resources, meters);
    }

    /** Starts the peer and its endpoint. A failed start is the cause of a {@link CompletionException}. */
    public synchronized void start() throws IOException {
        NodeConfiguration node = configuration.node();
        CompletableFuture<Void> started = peer.start();
        CompletableFuture<Void> unused = started.whenComplete((done, failure) -> firstStart.complete(null));
        if (probes == Probes.FABRIC) {
            long left = LATEST_PROBE.toMillis()
                    - ManagementFactory.getRuntimeMXBean().getUptime();
            started.copy().completeOnTimeout(null, left, TimeUnit.MILLISECONDS).join();
            operations =
                    NodeOperations.startEarly(node.operations(), peer, started, host.version(), meters, host.logging());
        }
        started.join();
        peer.onMembership(Runnable::run, new MembershipListener() {
            @Override
            public void joined(NetworkMember member) {
                wake();
            }
        });
        if (probes == Probes.GRAPEVINE) {
            operations = NodeOperations.start(node.operations(), peer, host.version(), meters, host.logging());
        }
        operations.map(OperationsEndpoint::pages).ifPresent(pages -> {
            peer.addPagesTo(pages);
            pages.addGuarded("/doctor", host.doctor().readOnly());
            pages.addGuarded(
                    "/certificates",
                    (method, body) ->
                            method.equals("PUT") ? look() : Reply.json(405, "error", "only PUT is allowed here"));
        });
    }

    /**
     * Makes a first start that is still in progress fail before it launches any chaincode.
     *
     * @return false if the start is in a long step, such as a takeover, for which {@link #close} would wait. The process may exit without closing
     *     the peer then, because such steps survive a crash
     */
    public boolean cancelStart() {
        return firstStart.isDone()
                || CompletableFuture.anyOf(firstStart, peer.stop())
                        .handle((done, failure) -> true)
                        .completeOnTimeout(false, CANCEL_SECONDS, TimeUnit.SECONDS)
                        .join();
    }

    /** Returns a number that changes whenever the peer has served a client or committed a block, and all the time while it restarts. */
    public long work() {
        GossipPeer current = peer;
        try {
            return resources.servedTasks()
                    + current.channels().stream()
                            .mapToLong(channel -> current.ledger(channel).height())
                            .sum();
        } catch (IllegalStateException restartingOrLeaving) {
            return System.nanoTime();
        }
    }

    /** Has a permit when {@link #renew} is to be called at once. */
    public Semaphore news() {
        return news;
    }

    private void wake() {
        if (news.availablePermits() == 0) {
            news.release();
        }
    }

    /** Says whether there are certificates that the peer can take, and has the peer take them once the request is answered. */
    private synchronized Reply look() {
        Verdict<PeerOptions> found = load();
        if (!found.isAccepted()) {
            return Reply.json(409, "error", found.rejection().detail());
        }
        if (hash().equals(taken)) {
            return Reply.json(200, "state", "the peer already uses these certificates");
        }
        files = ByteString.EMPTY;
        wake();
        return Reply.json(202, "state", "the peer is restarting with new certificates");
    }

    /**
     * Takes new certificates, if there are any, and the names of new peers, for the log.
     *
     * @throws UncheckedIOException if the operations endpoint cannot start again
     */
    public synchronized void renew() {
        if (closed) {
            return;
        }
        CompletableFuture<Void> unused = peer.identities().thenAccept(host.identities());
        ByteString now = hash();
        if (now.equals(files)) {
            return;
        }
        Verdict<PeerOptions> renewed = load();
        // An HSM may come back, or get the new key, although no file changes.
        boolean retries = !renewed.isAccepted() && renewed.rejection().reason().equals(TOKEN_FAILED);
        boolean hasWarned = retries && now.equals(refusedByToken);
        files = retries ? files : now;
        refusedByToken = retries ? now : ByteString.EMPTY;
        if (!renewed.isAccepted()) {
            if (!hasWarned) {
                LOG.warn(
                        "Cannot use the new certificates: {}. The peer keeps its current ones",
                        renewed.rejection().detail());
            }
            return;
        }
        LOG.info("Found new certificates; restarting the peer with them");
        drain();
        if (probes == Probes.FABRIC) {
            // Stopping chaincode can take longer than a liveness probe tolerates a closed endpoint.
            peer.close();
        }
        stop();
        taken = now;
        peer = create(renewed.value());
        try {
            start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ByteString hash() {
        try {
            return CertificateFiles.hash(configuration.node());
        } catch (UncheckedIOException e) {
            LOG.debug("Certificate check postponed", e);
            return files;
        }
    }

    /** Files may be replaced one after the other: what does not fit together yet is looked at again when the next one has come. */
    private Verdict<PeerOptions> load() {
        try {
            PeerOptions renewed = PeerOptions.of(configuration);
            Instant now = Instant.now();
            return renewed.nodeOptions().certificates().stream()
                    .filter(certificate -> certificate.hasExpired(now))
                    .findFirst()
                    .map(expired -> Verdict.<PeerOptions>rejected(
                            "expired", "the " + expired.use() + " certificate expired at " + expired.notAfter()))
                    .orElseGet(() -> Verdict.accepted(renewed));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            return Verdict.rejected(
                    e.getCause() instanceof TokenException ? TOKEN_FAILED : "unusable", String.valueOf(e.getMessage()));
        }
    }

    private void drain() {
        peer.drain().join();
    }

    private void stop() {
        operations.ifPresent(OperationsEndpoint::close);
        operations = Optional.empty();
        peer.close();
    }

    @Override
    public synchronized void close() {
        closed = true;
        drain();
        stop();
    }
}
