package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossipservice.health.WarmUpHold;
import dev.grapevine.node.NodeOperations;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.health.OwnCertificate;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.OperationsTls;
import dev.grapevine.node.operations.Page;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.setup.PeerSetup;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The peer of this process and its operations endpoint. When its files have new certificates, a new peer replaces it. A
 * running peer cannot change its identity, which is part of everything that it has signed.
 */
public final class StandalonePeer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StandalonePeer.class);
    private static final long CANCEL_SECONDS = 2;
    private static final long LOOP_SECONDS = 2;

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
    private final RenewalTurn turn;
    private final Semaphore news = new Semaphore(0);

    /** Completes when the first peer runs or has failed to start. */
    private final CompletableFuture<Void> firstStart = new CompletableFuture<>();

    /** The loss that the operator has accepted for the requested files. */
    private Force forced = Force.NOTHING;

    private Optional<RenewalRecord> recorded = Optional.empty();

    /** The hash of the files for which the operator has asked, and which therefore wait for no turn. */
    private ByteString requested = ByteString.EMPTY;

    private LoadedFiles inUse;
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
        this.inUse = LoadedFiles.atStart(CertificateFiles.hash(configuration.node()), PeerOptions.of(configuration));
        inUse.options().nodeOptions().tls().stream()
                .flatMap(tls -> tls.keyUsageFaults().stream())
                .forEach(fault -> LOG.warn("Clients in Java and Node.js will refuse this peer: {}", fault));
        this.turn = new RenewalTurn(
                inUse.options().get(ServiceKeys.RENEWAL_TURN), inUse.options().get(ServiceKeys.RENEWAL_TURNS));
        this.peer = create(inUse.options(), PeerSetup.Remaining.ALL);
    }

    private GossipPeer create(PeerOptions options, PeerSetup.Remaining setup) {
        SigningIdentity self = options.nodeOptions().identity();
        host.identities()
                .accept(List.of(new ValidIdentity(self.pkiId(), self.mspId(), self.serialized(), Instant.MAX)));
        return GossipPeer.create(options, resources, meters, UnaryOperator.identity(), setup);
    }

    /** Starts the peer and its endpoint. A failed start is the cause of a {@link CompletionException}. */
    public synchronized void start() throws IOException {
        NodeConfiguration node = configuration.node();
        peer.report(inUse.findings());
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
        saveRecord();
        peer.onDropRevocations(() -> look(Force.REVOCATIONS));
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
                            method.equals("PUT") ? look(body) : Reply.json(405, "error", "only PUT is allowed here"));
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

    /** Returns the hold of the running peer, and throws an {@link IllegalStateException} if none runs. */
    public WarmUpHold warmUpHold() {
        return peer.warmUpHold();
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

    private Reply look(byte[] body) {
        Force force = Force.of(body);
        if (force == Force.REVOCATIONS) {
            return Reply.json(
                    403,
                    "error",
                    "dropping a revocation needs an administrator; run 'grapevine node drop-revocations'");
        }
        Verdict<Boolean> restarts = look(force);
        if (!restarts.isAccepted()) {
            return Reply.json(409, "error", restarts.rejection().detail());
        }
        return restarts.value()
                ? Reply.json(202, "state", "the peer is restarting with new certificates")
                : Reply.json(200, "state", "the peer already uses these certificates");
    }

    /** Returns whether there are certificates that the peer can take, and has the peer take them once the request is answered. */
    private synchronized Verdict<Boolean> look(Force force) {
        Verdict<LoadedFiles> found = check(force);
        if (!found.isAccepted()) {
            return Verdict.rejected(found.rejection());
        }
        if (found.value().equals(inUse)) {
            return Verdict.accepted(false);
        }
        if (force != Force.NOTHING || !found.value().hash().equals(requested)) {
            forced = force;
        }
        requested = found.value().hash();
        wake();
        return Verdict.accepted(true);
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
        saveRecord();
        Verdict<LoadedFiles> renewed = check(Force.NOTHING);
        forced = Force.NOTHING;
        if (!renewed.isAccepted() || renewed.value().equals(inUse)) {
            turn.reset();
            return;
        }
        if (!renewed.value().hash().equals(requested) && !mayRestart(renewed.value())) {
            return;
        }
        LOG.info("Found new certificates; restarting the peer with them");
        PeerSetup.Remaining setup = peer.remainingSetup();
        drain();
        if (probes == Probes.FABRIC) {
            // Stopping chaincode can take longer than a liveness probe tolerates a closed endpoint.
            peer.close();
        }
        stop();
        inUse = renewed.value();
        peer = create(inUse.options(), setup);
        try {
            start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean mayRestart(LoadedFiles renewed) {
        Instant expiry = inUse.options().nodeOptions().certificates().stream()
                .map(OwnCertificate::notAfter)
                .min(Instant::compareTo)
                .orElse(Instant.MAX);
        return turn.allows(Instant.now(), expiry, () -> inUse.mayPostpone(renewed) && isLastReady());
    }

    /** A peer whose event loop does not respond is not ready. */
    private boolean isLastReady() {
        return peer.isLastReady()
                .completeOnTimeout(false, LOOP_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** A full disk must not stop the peer, so a failed write is repeated with the next check of the files. */
    private void saveRecord() {
        RenewalRecord current = inUse.toRecord();
        if (!recorded.equals(Optional.of(current))) {
            try {
                current.write(RenewalRecord.fileIn(configuration.node().fileSystemPath()));
                recorded = Optional.of(current);
            } catch (IOException e) {
                LOG.warn("Cannot record the CRLs and host names: {}", Printable.reason(e));
            }
        }
    }

    /** No refusal is cached: a channel may add the CA, an HSM may get the key, and the certificate in use may expire. */
    private Verdict<LoadedFiles> check(Force force) {
        Verdict<LoadedFiles> found = load(force);
        inUse = found.accepted().filter(inUse::hasSameEffectAs).orElse(inUse);
        List<HealthFinding> findings = new ArrayList<>(inUse.findings());
        if (!found.isAccepted()) {
            findings.add(Problem.RENEWAL_REFUSED.of(
                    "certificate renewal", "is refused: " + found.rejection().detail()));
        }
        peer.report(findings);
        return found;
    }

    private Verdict<LoadedFiles> load(Force wanted) {
        try {
            ByteString hash = CertificateFiles.hash(configuration.node());
            Force force = wanted == Force.NOTHING && hash.equals(requested) ? forced : wanted;
            if (hash.equals(inUse.hash()) && !force.affects(inUse)) {
                return Verdict.accepted(inUse);
            }
            LoadedFiles renewed =
                    LoadedFiles.after(force.remainderOf(inUse.toRecord()), hash, PeerOptions.of(configuration));
            OperationsSettings endpoint = configuration.operations();
            if (endpoint.listenAddress().isPresent() && endpoint.tls().isPresent()) {
                OperationsTls.load(endpoint.tls().get());
            }
            return objection(renewed.options().nodeOptions(), force == Force.CERTIFICATES)
                    .map(why -> inUse.withRevocationsOf(renewed)
                            // That keeps the earlier CRLs, so it must not pass for dropping them.
                            .filter(extended -> force != Force.REVOCATIONS)
                            .map(Verdict::accepted)
                            .orElseGet(() -> Verdict.rejected("refused", why)))
                    .orElseGet(() -> Verdict.accepted(renewed));
        } catch (IllegalArgumentException | IllegalStateException | IOException | UncheckedIOException e) {
            return Verdict.rejected("unusable", String.valueOf(e.getMessage()));
        }
    }

    /** No peer starts with an expired enrollment certificate, so that one cannot be forced. */
    private Optional<String> objection(NodeOptions renewed, boolean force) {
        Instant now = Instant.now();
        for (OwnCertificate certificate : renewed.certificates()) {
            if (certificate.hasExpired(now) && (!force || certificate.use().equals("enrollment"))) {
                return Optional.of("the " + certificate.use() + " certificate expired at " + certificate.notAfter());
            }
        }
        return force
                ? Optional.empty()
                : new Renewal(inUse.options().nodeOptions(), renewed)
                        .loss(configuration.node(), peer.configurations(), now);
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
