package dev.grapevine.node;

import dev.grapevine.node.health.BrokenInvariants;
import dev.grapevine.node.health.NodeWatch;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.storage.FileDataStorage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The health checks of a running node. Safe from any thread; no answer takes longer than some seconds. */
record NodeChecks(NodeWatch watch, PoolWatch pools, FileDataStorage sharedData, LoopCalls loop, ServerProbe server) {
    private static final Duration STUCK = Duration.ofSeconds(15);

    /** Clients should go elsewhere soon, whereas a restart is too much for a disk that pauses. */
    private static final Duration POOL_UNHEALTHY = Duration.ofSeconds(10);

    private static final Duration POOL_DEAD = Duration.ofMinutes(1);
    private static final long PATIENCE_SECONDS = 2;

    /**
     * Says what an operator should see to.
     *
     * @param more further checks, to be run on the loop
     */
    CompletableFuture<List<FailedCheck>> health(
            Optional<BrokenInvariants.Broken> broken, Supplier<List<FailedCheck>> more) {
        return loop.call(() -> Stream.of(
                                watch.failures(broken),
                                pools.stalledFor(POOL_UNHEALTHY),
                                sharedData.failures(),
                                more.get())
                        .flatMap(List::stream)
                        .toList())
                .completeOnTimeout(
                        silent("did not respond within " + PATIENCE_SECONDS + " s"), PATIENCE_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure -> silent("could not run its health checks: " + failure));
    }

    private static List<FailedCheck> silent(String reason) {
        return List.of(new FailedCheck("peer", reason, "If this persists and /livez fails too, restart the peer."));
    }

    CompletableFuture<List<FailedCheck>> liveness() {
        List<FailedCheck> stuck = Stream.concat(
                        loop(watch.sinceLastLook()).stream(), pools.deadlockedFor(POOL_DEAD).stream())
                .toList();
        return stuck.isEmpty()
                ? server.answers().thenApply(NodeChecks::server)
                : CompletableFuture.completedFuture(stuck);
    }

    /** Judges a loop by how long ago it had a turn for a task that is due every few seconds. */
    static List<FailedCheck> loop(Duration silence) {
        return silence.compareTo(STUCK) <= 0
                ? List.of()
                : List.of(new FailedCheck(
                        "loop",
                        "has been blocked for " + silence.toSeconds() + " seconds",
                        "Take a thread dump with jstack, restart this peer and report the bug."));
    }

    private static List<FailedCheck> server(boolean answers) {
        return answers ? List.of() : List.of(new FailedCheck("server", "does not accept calls", "Restart this peer."));
    }
}
