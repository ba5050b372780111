package dev.grapevine.node.operations;

import dev.grapevine.base.time.Pool;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Gives each page threads of its own. A page that waits for an overloaded node must not delay the probes, or the node would be restarted. Safe
 * from any thread.
 */
final class PageThreads implements AutoCloseable {
    private static final int THREADS_PER_PAGE = 4;

    private final Pages pages;
    private final ThreadPoolExecutor shared = newPool();
    private final Map<String, ThreadPoolExecutor> byPath = new HashMap<>();

    PageThreads(Pages pages) {
        this.pages = pages;
    }

    private static ThreadPoolExecutor newPool() {
        return Pool.OPERATIONS.fixed(THREADS_PER_PAGE);
    }

    /** The threads for work that never waits: TLS handshakes, and requests for unknown paths. */
    Executor shared() {
        return shared;
    }

    synchronized Executor of(String path) {
        return pages.has(path) && !shared.isShutdown() ? byPath.computeIfAbsent(path, known -> newPool()) : shared;
    }

    @Override
    public synchronized void close() {
        shared.shutdownNow();
        byPath.values().forEach(ThreadPoolExecutor::shutdownNow);
    }
}
