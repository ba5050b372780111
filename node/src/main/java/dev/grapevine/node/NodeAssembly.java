package dev.grapevine.node;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.data.Handover;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.health.BrokenInvariants;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.node.metrics.ResourceMeters;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.node.storage.FileDataStorage;
import dev.grapevine.node.storage.FileIncarnationStore;
import dev.grapevine.node.storage.FileMembershipSnapshot;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a node around its parts, at its start and for each renewal, and gives the {@link Lifecycle} the steps that take it down. It runs on a control thread.
 *
 * @param <P> the node's parts
 */
final class NodeAssembly<P extends NodeParts> {
    /** Inner messages that are remembered: what is told of some hundred peers at a time. */
    private static final int INNER_MESSAGES = 1_000;

    private static final Duration SERVER_PATIENCE = Duration.ofSeconds(5);

    /** For what is still to be saved when the node stops. */
    private static final Duration LAST_WORK = Duration.ofSeconds(10);

    private static final Duration LAST_SIGNATURE = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(NodeAssembly.class);

    /** The scopes whose data the stop has failed to hand over. */
    final AtomicReference<List<Scope>> notHandedOver = new AtomicReference<>(List.of());

    private final NodeRuntime<P> runtime;
    private final MemberSettings settings;
    private final EventLoop loop;
    private final LoopCalls calls;
    private final Lifecycle life;
    private final NodeResources resources;
    private final Meters meters;
    private final ResourceMeters resourceMeters;
    private final BrokenInvariants invariants;
    private final Readiness readiness;
    private volatile List<HealthFinding> ofHost = List.of();
    private volatile boolean hasOpenedPort;
    private volatile MemoryBudget memory = MemoryBudget.AMPLE;
    /** The shared data of the latest parts; on the loop. */
    private @Nullable SharedEntries entries;

    record Running<P>(P parts, GossipServer server, Admission admission, NodeChecks checks) {}

    NodeAssembly(
            NodeRuntime<P> runtime,
            Lifecycle life,
            NodeResources resources,
            Meters meters,
            BrokenInvariants invariants,
            Readiness readiness) {
        this.runtime = runtime;
        this.settings = runtime.settings();
        this.loop = runtime.loop();
        this.calls = runtime.calls();
        this.life = life;
        this.resources = resources;
        this.meters = meters;
        this.resourceMeters = new ResourceMeters(ParentBudget.ofProcess(), meters);
        this.invariants = invariants;
        this.readiness = readiness;
    }

    /** Builds the parts and takes the port. The member is not started yet, and callers wait. */
    Running<P> build(NodeRuntime.Assembly<P> assembly) throws IOException {
        NodeOptions options = runtime.options();
        life.atEnd(this::finishWork);
        ProcessMemory.NodeMemory claimed = resources.memory().claim();
        memory = claimed;
        life.atEnd(claimed::close);
        GrpcTransport transport = transport();
        P parts = assembly.build(runtime, transport);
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
                options.listenAddress(),
                parts.listenSetting(),
                resources.netty().group(),
                resources.services(),
                transport,
                admission,
                services,
                meters);
        life.atEnd(server::stop);
        hasOpenedPort = true;
        parts.open();
        NodeChecks checks = startChecks(
                parts, server, sharedData, () -> NodeChecks.ofConnections(admission, transport, member.discovery()));
        life.atEnd(() -> leave(member));
        return new Running<>(parts, server, admission, checks);
    }

    private NodeChecks startChecks(
            P parts, GossipServer server, FileDataStorage sharedData, Supplier<List<HealthFinding>> ofConnections) {
        NodeOptions options = runtime.options();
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
                parts.member()::leaseFindings,
                runtime.losses()::findings,
                parts::findings,
                ofConnections,
                () -> ofHost,
                readiness::findings);
        NodeChecks checks = new NodeChecks(
                watch,
                pools,
                sources,
                parts::weigh,
                new FindingPublisher(loop, meters),
                new LastLook(loop::nanoTime),
                calls,
                probe,
                () -> resources.networkResponds(SERVER_PATIENCE));
        life.atEnd(() -> calls.await(checks.publisher()::close));
        return checks;
    }

    /** Waits for the started member's shared data, and lets callers in. */
    void open(Running<P> node) {
        P parts = node.parts();
        calls.<Boolean>begin(done -> parts.member().whenDataIsLoaded(() -> done.complete(true)))
                .completeOnTimeout(false, NodeRuntime.LONGEST_LOAD.toMillis(), TimeUnit.MILLISECONDS)
                .join();

        life.requireNotStopped();
        node.admission().open();
        parts.begin();
        life.atEnd(loop.every(NodeChecks.INTERVAL, node.checks()::look)::cancel);
        logStart(node.server().address(), parts.listenSetting());
    }

    private GrpcTransport transport() {
        return runtime.options()
                .tls()
                .map(tls -> GrpcTransport.secured(
                        settings.values(),
                        new TlsSettings(tls.server(), tls.client(), tls.clientAuthRequired(), tls.trust(List.of())),
                        resources.netty(),
                        loop))
                .orElseGet(() -> GrpcTransport.withoutTls(settings.values(), resources.netty(), loop));
    }

    MemberPorts ports(GrpcTransport transport) {
        NodeOptions options = runtime.options();
        return new MemberPorts(
                loop,
                loop,
                transport,
                options.identity(),
                runtime.crypto(),
                new FileIncarnationStore(options.storage().resolve("incarnation")),
                new FileMembershipSnapshot(options.storage().resolve("peers")),
                new InnerMessages(INNER_MESSAGES),
                memory,
                meters);
    }

    private AdmissionLimits admissionLimits() {
        long wanted = settings.values().get(ConnectionKeys.INCOMPLETE_REQUEST_BYTES);
        AdmissionLimits limits = AdmissionLimits.ofProcess(wanted);
        if (limits.bytes() < wanted && wanted != ConnectionKeys.INCOMPLETE_REQUEST_BYTES.defaultValue()) {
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
                runtime.options().identity().pkiId(),
                runtime.options().identity().mspId(),
                bound.getPort(),
                host);
        String advertised = settings.discovery().get(MembershipKeys.ENDPOINT);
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

    /** Replaces the findings that the host process reports about itself. */
    void report(List<HealthFinding> findings) {
        ofHost = List.copyOf(findings);
    }

    /** Whether the node has opened its port. This stays true while it restarts with new certificates. */
    boolean hasOpenedPort() {
        return hasOpenedPort;
    }
}
