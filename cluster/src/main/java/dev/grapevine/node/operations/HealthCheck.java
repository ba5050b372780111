package dev.grapevine.node.operations;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Finds out what is wrong with a node or with a part of it. Safe from any thread. */
@FunctionalInterface
public interface HealthCheck {
    /** Looks now, without waiting. The result is empty while all is well. */
    CompletableFuture<List<FailedCheck>> run();
}
