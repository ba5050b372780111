package dev.grapevine.node;

import dev.grapevine.node.operations.FailedCheck;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/** The parts of a node: a member on its loop, and whatever stands on that. A plain member has nothing more. */
@FunctionalInterface
public interface NodeParts {
    Member member();

    /** Services for clients, on the port that serves gossip. */
    default List<ServerServiceDefinition> services() {
        return List.of();
    }

    /** Opens the stores that the services answer from. May take long; the member does not run yet, and clients wait. */
    default void open() throws IOException {}

    /** Begins whatever needs a member that runs and can be reached. */
    default void begin() {}

    /** Runs the health checks: first off the loop, then, through the returned supplier, on the loop. */
    default Supplier<List<FailedCheck>> health() {
        return List::of;
    }

    /** Runs the readiness checks, in the same two steps as {@link #health}. */
    default Supplier<List<FailedCheck>> readiness() {
        return health();
    }

    /** Passes the node's duties to other nodes, because it will stop. On the loop. */
    default void handOver() {}

    /** Tells other nodes to send no more calls. On the loop. */
    default void withdraw() {}
}
