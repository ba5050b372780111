package dev.grapevine.node;

import dev.grapevine.comm.TransportConfig;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.transfer.Handover;
import dev.grapevine.node.health.BrokenInvariants;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.node.metrics.ResourceMeters;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.node.storage.FileIncarnationStore;
import dev.grapevine.node.storage.FileMembershipSnapshot;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import dev.grapevine.proto.memory.ParentBudget;
import dev.grapevine.proto.time.EventLoop;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node in a process: its loop, its server, its parts, and the way to them from other threads. Safe from any thread.
 *
 * @param <P> its parts
 */
public final class NodeRuntime<P extends NodeParts> {
    /** Inner messages that are remembered: what is told of some hundred peers at a time. */
    private static final int INNER_MESSAGES = 1_000;

    private static final Duration SERVER_PATIENCE = Duration.ofSeconds(5);

    /** For what is still to be saved when the node stops. */
    private static final Duration LAST_WORK = Duration.ofSeconds(10);

    /** A node whose shared data cannot be loaded starts after this time, because other members have the data too. */
    public static final Duration LONGEST_LOAD = Duration.ofMinutes(2);

    private static final Duration LAST_SIGNATURE = Duration.ofSeconds(2);

    private static final List<HealthFinding> NOT_RUNNING = List.of(Problem.NOT_RUNNING.of("peer", "is not running"));

    private static final Logger log = LoggerFactory.getLogger(NodeRuntime.class);

    private volatile NodeOptions options;
    private final MemberSettings settings;
    private volatile MessageCrypto crypto;
    private volatile MemoryBudget memory = MemoryBudget.AMPLE;
    private final NodeResources resources;
    private final Meters meters;
    private final ResourceMeters resourceMeters;
    private final Assembly<P> assembly;
    private final BrokenInvariants invariants;
    private final EventLoop loop;
    private final LoopCalls calls;
    private final Lifecycle life;
    private final ListenerLosses losses;
    private final Readiness readiness = new Readiness();
    private final SendOrder sends = new SendOrder();
    private final AtomicReference<List<Scope>> notHandedOver = new AtomicReference<>(List.of());
    /** These run whenever there are new parts; on the loop. */
    private final List<Consumer<P>> attached = new ArrayList<>();

    private volatile List<HealthFinding> ofHost = List.of();
    private volatile @Nullable Running<P> running;
    private volatile @Nullable P latestParts;
    private volatile boolean hasOpenedPort;
    private volatile Preparation preparation = progress -> {};
    /** The shared data of the latest parts; on the loop. */
    private @Nullable SharedEntries entries;

    private record Running<P>(P parts, GossipServer server, NodeChecks checks) {}

    /**
     * Builds the parts of a node at its start.
     *
     * @param <P> its parts
     */
    @FunctionalInterface
    public interface Assembly<P extends NodeParts> {
        /** Builds parts that do nothing yet, and names with {@link NodeRuntime#atEnd} what they must give back. */
        P build(NodeRuntime<P> runtime, GrpcTransport transport) throws IOException;
    }

    /** @param crypto whose identities and signatures are good */
    public NodeRuntime(
            NodeOptions options,
            MemberSettings settings,
            MessageCrypto crypto,
            NodeResources resources,
            Meters meters,
            Assembly<P> assembly) {
        this.options = options;
        this.settings = settings;
        this.crypto = crypto;
        this.resources = resources;
        this.meters = meters;
        this.assembly = assembly;
        this.resourceMeters = new ResourceMeters(ParentBudget.ofProcess(), meters);
        this.invariants = new BrokenInvariants(Clock.systemUTC(), meters);
        this.loop = new EventLoop(
                "grapevine-" + settings.discovery().endpoint(),
                resources.workers(),
                invariants.andThen(resources::failed));
        this.calls = new LoopCalls(loop);
        this.losses = new ListenerLosses(loop::nanoTime);
        this.life = new Lifecycle(options.storage(), resources);
        life.atEnd(calls::close);
        life.atEnd(loop::close);
    }

    /** Works on a node's directory before the node locks it. */
    @FunctionalInterface
    public interface Preparation {
        /**
         * Runs on a control thread.
         *
         * @param progress throws once the node is being stopped
         */
        void run(Progress progress) throws IOException;
    }

    /** Sets the first step of the start. */
    public void prepareWith(Preparation step) {
        preparation = step;
    }

    CompletableFuture<Void> start() {
        return life.start(preparation, this::build);
    }

    /**
     * Goes on as somebody else in the same place, with everything built anew but the loop. Others see the old one leave and the new one come; calls
     * fail meanwhile, and listeners stay.
     *
     * @param newCrypto whose identities and signatures are good from now on
     */
    public CompletableFuture<Void> restart(NodeOptions newOptions, MessageCrypto newCrypto) {
        return life.restart(() -> {
            options = newOptions;
            crypto = newCrypto;
            build();
        });
    }

    private void build() throws IOException {
        life.atEnd(this::finishWork);
        ProcessMemory.NodeMemory claimed = resources.memory().claim();
        memory = claimed;
        life.atEnd(claimed::close);
        GrpcTransport transport = transport();
        P parts = assembly.build(this, transport);
        Member member = parts.member();
        FileDataStorage sharedData = new FileDataStorage(options.storage());
        calls.await(() -> {
            member.shareData(sharedData);
            entries = member.continueData(entries);
        });
        Admission admission =
                new Admission(admissionLimits(), (from, why) -> loop.execute(() -> member.refused(from, why)));
        resources.clientObserver().ifPresent(observer -> admission.onFailedHandshake(observer::handshakeFailed));
        MethodDescriptor<?, ?> proposals = EndorserGrpc.getProcessProposalMethod();
        List<ServerServiceDefinition> services = parts.services();
        if (services.stream().anyMatch(service -> service.getMethod(proposals.getFullMethodName()) != null)) {
            admission.spool(proposals, options.storage().resolve("spool"));
        }
        // The port is taken at once; whoever calls has to wait until there is something to answer with.
        admission.hold();
        GossipServer server = GossipServer.start(
                options.listenAddress(), parts.listenSetting(), resources, transport, admission, services, meters);
        life.atEnd(server::stop);
        hasOpenedPort = true;
        parts.open();
        NodeWatch watch = new NodeWatch(loop, meters);
        List<WatchedCertificate> certificates = options.chains();
        calls.await(() -> {
            certificates.forEach(watch::add);
            options.identity().remoteKey().ifPresent(watch::add);
            watch.start();
        });
        life.atEnd(watch::stop);
        PoolWatch pools = new PoolWatch(loop, resources::loads);
        life.atEnd(loop.every(PoolWatch.INTERVAL, pools::sample)::cancel);
        loop.execute(resourceMeters::report);
        life.atEnd(loop.every(ResourceMeters.INTERVAL, resourceMeters::report)::cancel);
        ServerProbe probe = new ServerProbe(
                server.address(), resources.netty(), options.tls().map(NodeOptions.Tls::client), SERVER_PATIENCE);
        List<Supplier<List<HealthFinding>>> sources = List.of(
                () -> watch.findings(invariants.last()),
                sharedData::failures,
                sharedData::damage,
                member::leaseFindings,
                losses::findings,
                parts::findings,
                () -> NodeChecks.ofConnections(admission, transport, member.discovery()),
                () -> ofHost,
                readiness::findings);
        NodeChecks checks = new NodeChecks(
                watch,
                pools,
                sources,
                parts::weigh,
                new FindingPublisher(loop, meters),
                calls,
                probe,
                () -> resources.networkResponds(SERVER_PATIENCE));
        life.atEnd(() -> calls.await(checks.publisher()::close));
        life.atEnd(() -> leave(member));
        life.atEnd(() -> running = null);

        calls.await(() -> {
            running = new Running<>(parts, server, checks);
            attached.forEach(each -> each.accept(parts));
            latestParts = parts;
            member.start();
        });
        calls.<Boolean>begin(done -> member.whenDataIsLoaded(() -> done.complete(true)))
                .completeOnTimeout(false, LONGEST_LOAD.toMillis(), TimeUnit.MILLISECONDS)
                .join();

        life.requireNotStopped();
        admission.open();
        parts.begin();
        life.atEnd(loop.every(NodeChecks.INTERVAL, checks::look)::cancel);
        logStart(server.address(), parts.listenSetting());
    }

    private AdmissionLimits admissionLimits() {
        long wanted = settings.comm().transport().incompleteRequestBytes();
        AdmissionLimits limits = AdmissionLimits.ofProcess(wanted);
        if (limits.bytes() < wanted && wanted != TransportConfig.DEFAULT_INCOMPLETE_REQUEST_BYTES) {
            log.warn(
                    "The heap is too small for peer.limits.incompleteRequestBytes: configured={} used={}",
                    wanted,
                    limits.bytes());
        }
        return limits;
    }

    private void logStart(InetSocketAddress bound, String setting) {
        String host = bound.getAddress().isAnyLocalAddress()
                ? "all interfaces"
                : bound.getAddress().getHostAddress();
        log.info(
                "Node started: {} of {} listens on port {} of {}",
                options.identity().pkiId(),
                options.identity().mspId(),
                bound.getPort(),
                host);
        String advertised = settings.discovery().endpoint();
        if (Endpoint.parse(advertised).value().isHiddenAt(bound)) {
            log.warn(
                    "Listening only on the loopback interface; set {} if other machines must connect: bound={} advertised={}",
                    setting,
                    host,
                    advertised);
        }
    }

    /** Hands the shared data over, gives a remote key a moment to sign the leave message, and stops the member in any case. */
    private void leave(Member member) {
        CompletableFuture<List<Scope>> handedOver = calls.begin(done -> {
            CompletableFuture<?> unused =
                    member.handOverData(life.isStopped()).thenRun(() -> done.complete(member.owedData()));
        });
        // A handover lasts for as long as it makes progress, so only a loop that does not respond ends the wait.
        boolean responds = true;
        while (responds && !handedOver.isDone()) {
            handedOver
                    .copy()
                    .completeOnTimeout(List.of(), 1, TimeUnit.SECONDS)
                    .exceptionally(failure -> List.of())
                    .join();
            responds = calls.call(() -> true)
                    .completeOnTimeout(false, Handover.SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .exceptionally(failure -> false)
                    .join();
        }
        if (life.isStopped()) {
            notHandedOver.set(handedOver
                    .exceptionally(failure -> List.of(Scope.EVERYBODY))
                    .getNow(List.of(Scope.EVERYBODY)));
        }
        calls.<Boolean>begin(done -> member.discovery().prepareToStop(() -> done.complete(true)))
                .completeOnTimeout(false, LAST_SIGNATURE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> false)
                .join();
        calls.await(member::stop);
    }

    /** The folder is free for the next node only when everything is written. */
    private void finishWork() {
        try {
            if (!loop.awaitWork(LAST_WORK)) {
                log.warn("Shutdown timed out waiting for the disk or the workers; the latest membership may not"
                        + " be saved");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private GrpcTransport transport() {
        return options.tls()
                .map(tls -> GrpcTransport.secured(
                        settings.comm(),
                        new TlsSettings(tls.server(), tls.client(), tls.clientAuthRequired(), tls.trust(List.of())),
                        resources.netty(),
                        loop))
                .orElseGet(() -> GrpcTransport.withoutTls(settings.comm(), resources.netty(), loop));
    }

    /** The world as a member of this node touches it. */
    public MemberPorts ports(GrpcTransport transport) {
        return new MemberPorts(
                loop,
                loop,
                transport,
                options.identity(),
                crypto,
                new FileIncarnationStore(options.storage().resolve("incarnation")),
                new FileMembershipSnapshot(options.storage().resolve("peers")),
                new InnerMessages(INNER_MESSAGES),
                memory,
                meters);
    }

    /** Does something with the parts on the loop, now and whenever there are new ones. */
    void attach(Consumer<P> task) {
        running();
        loop.execute(() -> {
            attached.add(task);
            Optional.ofNullable(running).ifPresent(now -> task.accept(now.parts()));
        });
    }

    /** As {@link #attach}, for a task that reports its end. The future fails, and nothing is repeated, if the task throws now. */
    public CompletableFuture<Void> establish(BiConsumer<P, Runnable> task) {
        return begin((parts, done) -> {
            task.accept(parts, () -> done.complete(null));
            attached.add(renewed -> task.accept(renewed, () -> {}));
        });
    }

    /** Ends what {@link #attach} began. */
    void detach(Consumer<P> task, Consumer<P> undo) {
        loop.execute(() -> {
            attached.remove(task);
            Optional.ofNullable(running).ifPresent(now -> undo.accept(now.parts()));
        });
    }

    /** Has something done when the node ends, before everything that was named earlier. */
    public void atEnd(Runnable step) {
        life.atEnd(step);
    }

    /** Takes the node out of service for good. The future never fails. */
    public CompletableFuture<Void> drain(Duration delay, Duration timeout) {
        Running<P> now = ifRunning();
        if (now == null) {
            return CompletableFuture.completedFuture(null);
        }
        Drain drain = new Drain(loop, now.parts(), now.server()::isIdleFor, now.server()::refuseNewCalls);
        return Callbacks.offLoop(readiness.drain(calls, drain, delay, timeout));
    }

    CompletableFuture<Void> stop() {
        return life.stop();
    }

    /** Returns the scopes whose data the stop has failed to hand over, but only to the first caller. */
    public List<Scope> takeNotHandedOver() {
        return notHandedOver.getAndSet(List.of());
    }

    CompletableFuture<Void> ended() {
        return life.ended();
    }

    private @Nullable Running<P> ifRunning() {
        return life.isStopped() ? null : running;
    }

    /** Whether it answers: not while it starts, stops or takes new certificates. */
    public boolean isRunning() {
        return ifRunning() != null;
    }

    private Running<P> running() {
        Running<P> now = ifRunning();
        if (now == null) {
            throw LoopCalls.stopped();
        }
        return now;
    }

    /**
     * The parts of the running node.
     *
     * @throws IllegalStateException if the node does not run
     */
    public P parts() {
        return running().parts();
    }

    /** As {@link #parts}, but returns the previous parts during a renewal. */
    public P partsForReading() {
        P latest = latestParts;
        return latest == null || life.isStopped() ? parts() : latest;
    }

    /** Asks on the loop; fails if the node does not run, or stops before it has answered. */
    public <T> CompletableFuture<T> ask(Function<P, T> question) {
        return begin((parts, answer) -> answer.complete(question.apply(parts)));
    }

    /** Begins something on the loop. The result completes off the loop, and fails if the node does not run, or stops before it has ended. */
    public <T> CompletableFuture<T> begin(BiConsumer<P, CompletableFuture<T>> task) {
        Running<P> now = ifRunning();
        return now == null
                ? CompletableFuture.failedFuture(LoopCalls.stopped())
                : Callbacks.offLoop(calls.begin(result -> task.accept(now.parts(), result)));
    }

    /**
     * Runs on the loop.
     *
     * @throws IllegalStateException if the node does not run
     */
    public void run(Consumer<P> task) {
        P parts = parts();
        loop.execute(() -> task.accept(parts));
    }

    /** As {@link #run}, for a task that sends an application's message. */
    public void send(Consumer<P> task) {
        P parts = parts();
        CompletableFuture<Void> unused = sends.add(() -> {
            loop.execute(() -> task.accept(parts));
            return CompletableFuture.completedFuture(null);
        });
    }

    public SendOrder sends() {
        return sends;
    }

    /** Runs on the threads that may wait for the disk. */
    public <T> CompletableFuture<T> onServices(Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, resources.services());
    }

    /** Runs on a thread of its own, which may wait for anything. */
    public <T> CompletableFuture<T> onControl(Supplier<T> task) {
        return life.isStopped()
                ? CompletableFuture.failedFuture(LoopCalls.stopped())
                : CompletableFuture.supplyAsync(task, resources.control());
    }

    /** @throws IllegalStateException if the node does not run */
    void watch(WatchedCertificate certificate) {
        NodeWatch watch = running().checks().watch();
        loop.execute(() -> watch.add(certificate));
    }

    void report(List<HealthFinding> findings) {
        ofHost = List.copyOf(findings);
    }

    /** Returns the present findings, the gravest first. The future never fails. */
    public CompletableFuture<List<HealthFinding>> findings() {
        Running<P> now = ifRunning();
        return now == null ? check() : now.parts().refreshFindings().thenCompose(done -> check());
    }

    CompletableFuture<List<FailedCheck>> health() {
        return check().thenApply(all -> FailedCheck.among(all, finding -> finding.severity() == Severity.CRITICAL));
    }

    /** Returns the findings for a load balancer's probe, which must not wait for the disk. */
    CompletableFuture<List<HealthFinding>> probe() {
        readiness.asked();
        return check();
    }

    private CompletableFuture<List<HealthFinding>> check() {
        Running<P> now = ifRunning();
        return now == null
                ? CompletableFuture.completedFuture(NOT_RUNNING)
                : Callbacks.offLoop(now.checks().findings());
    }

    /** The faults that only a restart mends. A node that is being started or drained has none. */
    CompletableFuture<List<FailedCheck>> liveness() {
        Running<P> now = ifRunning();
        return now == null || readiness.isDraining()
                ? CompletableFuture.completedFuture(FailedCheck.among(NOT_RUNNING, finding -> life.isStopped()))
                : Callbacks.offLoop(now.checks().liveness());
    }

    /** Whether the node has opened its port. This stays true while it restarts with new certificates. */
    boolean hasOpenedPort() {
        return hasOpenedPort;
    }

    int port() {
        return running().server().port();
    }

    ListenerLosses losses() {
        return losses;
    }

    MemberSettings settings() {
        return settings;
    }

    NodeOptions options() {
        return options;
    }

    MessageCrypto crypto() {
        return crypto;
    }

    public EventLoop loop() {
        return loop;
    }

    public LoopCalls calls() {
        return calls;
    }
}
