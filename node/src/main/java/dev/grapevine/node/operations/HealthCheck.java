package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Checks the health of a node or of one of its parts. An implementation must be thread-safe. */
@FunctionalInterface
@PublicApi
public interface HealthCheck {
    /** Starts the check without blocking. The list is empty if there is no problem. */
    CompletableFuture<List<FailedCheck>> run();
}
