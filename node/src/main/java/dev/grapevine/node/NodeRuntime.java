package dev.grapevine.node;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.data.Scope;
import dev.grapevine.node.NodeAssembly.Running;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.health.BrokenInvariants;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.WatchedCertificate;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node in a process: its loop, its parts, and the way to them from other threads. {@link NodeAssembly} builds it. Safe from any thread.
 *
 * @param <P> its parts
 */
public final class NodeRuntime<P extends NodeParts> {
    /** A node whose shared data cannot be loaded starts after this time, because other members have the data too. */
    public static final Duration LONGEST_LOAD = Duration.ofMinutes(2);

    private static final List<HealthFinding> NOT_RUNNING = List.of(Problem.NOT_RUNNING.of("peer", "is not running"));

    private volatile NodeOptions options;
    private final MemberSettings settings;
    private volatile MessageCrypto crypto;
    private final NodeResources resources;
    private final Assembly<P> assembly;
    private final NodeAssembly<P> builder;
    private final EventLoop loop;
    private final LoopCalls calls;
    private final Lifecycle life;
    private final ListenerLosses losses;
    private final Readiness readiness = new Readiness();
    private final SendOrder sends = new SendOrder();
    /** These run whenever there are new parts; on the loop. */
    private final List<Consumer<P>> attached = new ArrayList<>();

    private volatile @Nullable Running<P> running;
    private volatile @Nullable P latestParts;
    private volatile Preparation preparation = progress -> {};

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
        this.assembly = assembly;
        BrokenInvariants invariants = new BrokenInvariants(Clock.systemUTC(), meters);
        this.loop = new EventLoop(
                "grapevine-" + settings.discovery().get(MembershipKeys.ENDPOINT),
                resources.workers(),
                invariants.andThen(resources::failed));
        this.calls = new LoopCalls(loop);
        this.losses = new ListenerLosses(loop::nanoTime);
        this.life = new Lifecycle(options.storage(), resources);
        this.builder = new NodeAssembly<>(this, life, resources, meters, invariants, readiness);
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
        Running<P> built = builder.build(assembly);
        life.atEnd(() -> running = null);

        calls.await(() -> {
            running = built;
            attached.forEach(each -> each.accept(built.parts()));
            latestParts = built.parts();
            built.parts().member().start();
        });
        builder.open(built);
    }

    /** The world as a member of this node touches it. */
    public MemberPorts ports(GrpcTransport transport) {
        return builder.ports(transport);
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
        return builder.notHandedOver.getAndSet(List.of());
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

    /** Returns the present findings, the gravest first. The future never fails. */
    public CompletableFuture<List<HealthFinding>> findings() {
        Running<P> now = ifRunning();
        return now == null ? check() : now.parts().refreshFindings().thenCompose(done -> check());
    }

    CompletableFuture<List<FailedCheck>> health() {
        return check().thenApply(all -> FailedCheck.among(all, finding -> finding.severity() == Severity.CRITICAL));
    }

    /** As {@link #health}, but a check that has passed within the last second is not repeated. */
    CompletableFuture<List<FailedCheck>> recentHealth() {
        Running<P> now = ifRunning();
        return now != null && now.checks().last().hasPassed() ? CompletableFuture.completedFuture(List.of()) : health();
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

    int port() {
        return running().server().port();
    }

    NodeAssembly<P> builder() {
        return builder;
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
