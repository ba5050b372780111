package dev.grapevine.node;

import dev.grapevine.proto.health.HealthFinding;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The parts of a node: a member on its loop, and whatever stands on that. A plain member has nothing more. */
@FunctionalInterface
public interface NodeParts {
    Member member();

    /** Services for clients, on the port that serves gossip. */
    default List<ServerServiceDefinition> services() {
        return List.of();
    }

    /** Names the setting of the listen address in errors. */
    default String listenSetting() {
        return "peer.listenAddress";
    }

    /** Opens the stores that the services answer from. May take long; the member does not run yet, and clients wait. */
    default void open() throws IOException {}

    /** Begins whatever needs a member that runs and can be reached. */
    default void begin() {}

    /** Returns the findings of these parts. On the loop, once a second. */
    default List<HealthFinding> findings() {
        return List.of();
    }

    /** Takes all findings of the node, and returns them with their final effect on its readiness. On the loop. */
    default List<HealthFinding> weigh(List<HealthFinding> findings) {
        return findings;
    }

    /** Updates the findings that are cached because they need the disk. The future never fails, and completes within a second. */
    default CompletableFuture<Void> refreshFindings() {
        return CompletableFuture.completedFuture(null);
    }

    /** Passes the node's duties to other nodes, because it will stop. On the loop. */
    default void handOver() {}

    /** Tells other nodes to send no more calls. On the loop. */
    default void withdraw() {}

    /** Warns the nodes that do not understand a leave message, and returns whether there are any. On the loop. */
    default boolean announceStop() {
        return false;
    }
}
