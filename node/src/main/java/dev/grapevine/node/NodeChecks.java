package dev.grapevine.node;

import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The health checks of a running node. Safe from any thread; no answer takes longer than some seconds. */
record NodeChecks(
        NodeWatch watch,
        PoolWatch pools,
        List<Supplier<List<HealthFinding>>> sources,
        UnaryOperator<List<HealthFinding>> weighing,
        FindingPublisher publisher,
        LastLook last,
        LoopCalls loop,
        ServerProbe server,
        Supplier<CompletableFuture<Boolean>> networkResponds) {
    /** How often {@link #look} is called for the log and the metric. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration STUCK = Duration.ofSeconds(15);

    /** Clients should go elsewhere soon, whereas a restart is too much for a disk that pauses. */
    private static final Duration POOL_UNHEALTHY = Duration.ofSeconds(10);

    private static final Duration POOL_DEAD = Duration.ofMinutes(1);
    private static final long PATIENCE_SECONDS = 2;
    private static final String REPORT_BUG = "Take a thread dump with jstack, restart this peer and report the bug.";

    /** Collects and publishes the node's findings, the gravest first. On the loop only. */
    List<HealthFinding> look() {
        List<HealthFinding> findings = new ArrayList<>(pools.stalledFor(POOL_UNHEALTHY));
        for (Supplier<List<HealthFinding>> source : sources) {
            try {
                findings.addAll(source.get());
            } catch (RuntimeException e) {
                findings.add(Problem.INTERNAL_ERROR.of("peer", "could not run its health checks: " + e));
            }
        }
        findings.sort(Comparator.comparing(HealthFinding::severity).reversed());
        List<HealthFinding> weighed = weighing.apply(List.copyOf(findings));
        publisher.publish(weighed);
        last.saw(weighed);
        return weighed;
    }

    CompletableFuture<List<HealthFinding>> findings() {
        return loop.call(this::look)
                .completeOnTimeout(
                        silent("did not respond within " + PATIENCE_SECONDS + " s"), PATIENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> silent("could not run its health checks: " + failure));
    }

    private static List<HealthFinding> silent(String reason) {
        return List.of(Problem.UNRESPONSIVE.of("peer", reason));
    }

    /** The findings about the node's connections to others. On the loop only. */
    static List<HealthFinding> ofConnections(Admission inbound, GrpcTransport outbound, Discovery discovery) {
        List<HealthFinding> findings = new ArrayList<>(discovery.check());
        inbound.handshakes()
                .recent()
                .ifPresent(
                        hosts -> findings.add(Problem.INBOUND_TLS_FAILING.of("TLS", "fails with the client " + hosts)));
        outbound.handshakes()
                .recent()
                .ifPresent(
                        hosts -> findings.add(Problem.OUTBOUND_TLS_FAILING.of("TLS", "fails with the peer " + hosts)));
        if (discovery.membership().isDisplaced()) {
            findings.add(Problem.IDENTITY_IN_USE.of(
                    "enrollment certificate", "is in use by another process, which the other peers take for this one"));
        }
        return findings;
    }

    CompletableFuture<List<FailedCheck>> liveness() {
        List<FailedCheck> stuck = Stream.concat(
                        loop(watch.sinceLastLook()).stream(),
                        FailedCheck.among(pools.deadlockedFor(POOL_DEAD), any -> true).stream())
                .toList();
        return stuck.isEmpty()
                ? server.answers().thenCombine(networkResponds.get(), NodeChecks::network)
                : CompletableFuture.completedFuture(stuck);
    }

    /** Judges a loop by how long ago it had a turn for a task that is due every few seconds. */
    static List<FailedCheck> loop(Duration silence) {
        return silence.compareTo(STUCK) <= 0
                ? List.of()
                : List.of(new FailedCheck(
                        "loop", "has been blocked for " + silence.toSeconds() + " seconds", REPORT_BUG));
    }

    private static List<FailedCheck> network(boolean serverResponds, boolean threadsRespond) {
        List<FailedCheck> failed = new ArrayList<>();
        if (!serverResponds) {
            failed.add(new FailedCheck("server", "does not accept calls", "Restart this peer."));
        }
        if (!threadsRespond) {
            failed.add(new FailedCheck("network threads", "do not all respond", REPORT_BUG));
        }
        return failed;
    }
}
