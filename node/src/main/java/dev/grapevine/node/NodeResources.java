package dev.grapevine.node;

import com.google.common.collect.Iterables;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.time.Pool;
import dev.grapevine.base.time.WorkerQueue;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.node.health.PoolWatch;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The network threads, worker threads, service threads and memory budgets that the nodes of one JVM share. Close them
 * after the nodes.
 *
 * <p>After all nodes and resources are closed, Java 17 itself can keep two class loaders alive: the first loader that
 * used the timer of {@code CompletableFuture}, and the last loader that called a record's generated methods.
 */
@PublicApi
public final class NodeResources implements AutoCloseable {

    /** Longer than a step of a call takes on busy processors, and shorter than a few reads from a slow disk. */
    private static final Duration BRIEF_TASK = Duration.ofMillis(1);

    /** Longer than reading and parsing a large value takes on busy processors. */
    private static final Duration LONG_TASK = Duration.ofMillis(500);

    /** So many tasks for each processor run at once, not counting the long ones. */
    private static final int TASKS_OF_PROCESSOR = 3;

    /** A peer needs half of this before it has any work. */
    private static final long LEAST_MEMORY = 64L << 20;

    /** The resources of this JVM that have not been closed. */
    private static final Set<NodeResources> OPEN = ConcurrentHashMap.newKeySet();

    private final MemoryWatch memory;
    private final NettyThreads network;
    private final PoolThreads ofWorkers;
    private final PoolThreads ofServices;
    private final ThreadPoolExecutor workers;
    private final ServiceThreads services;
    private final ExecutorService control;
    private final ProcessMemory heap = new ProcessMemory(ParentBudget.ofProcess());

    private volatile Optional<ClientObserver> clients = Optional.empty();
    private Optional<NettyThreads> ofChaincodes = Optional.empty();

    private NodeResources(MemoryWatch memory, NettyThreads network, int workerThreads) {
        this.memory = memory;
        this.network = network;
        this.ofWorkers = new PoolThreads(watched(Pool.WORKER));
        this.ofServices = new PoolThreads(watched(Pool.SERVICE));
        this.workers = Pool.WORKER.fixed(workerThreads, new WorkerQueue(), ofWorkers);
        int processors = Runtime.getRuntime().availableProcessors();
        List<ServiceThreads.Stage> stages = List.of(
                new ServiceThreads.Stage(processors, BRIEF_TASK),
                new ServiceThreads.Stage(TASKS_OF_PROCESSOR * processors, LONG_TASK));
        this.services = new ServiceThreads(new ServiceThreads.Limits(stages, heap.serviceThreads()), ofServices);
        this.control = Pool.CONTROL.threadPerTask(watched(Pool.CONTROL));
        OPEN.add(this);
    }

    private ThreadFactory watched(Pool pool) {
        return task -> {
            Thread thread = pool.threads().newThread(task);
            thread.setUncaughtExceptionHandler(memory);
            return thread;
        };
    }

    /**
     * Creates a worker thread for each core, and a network thread for every two cores. The network takes less than half
     * of a busy peer's CPU time.
     */
    public static NodeResources create() {
        int processors = Runtime.getRuntime().availableProcessors();
        return create((processors + 1) / 2, processors);
    }

    /**
     * Creates the given numbers of threads. The connections to chaincodes get up to as many network threads again.
     *
     * @throws IllegalArgumentException if a number is not positive
     */
    public static NodeResources create(int networkThreads, int workerThreads) {
        if (networkThreads < 1 || workerThreads < 1) {
            throw new IllegalArgumentException("a node needs at least one network thread and one worker, not "
                    + networkThreads + " and " + workerThreads);
        }
        OldLibraries.report();
        Libraries.checkProtobuf();
        Libraries.checkGrpc();
        MemoryWatch memory = new MemoryWatch();
        return new NodeResources(memory, NettyThreads.create(networkThreads, memory), workerThreads);
    }

    /**
     * Sizes the memory budget as if the heap limit were {@code bytes}, which leaves the rest of the heap to the
     * application. Direct buffers get a budget of the same size. All nodes of the JVM share the budget, whichever
     * resources they use. Call this before creating any resources, because servers and pools are sized when they start.
     *
     * @throws IllegalArgumentException if the size is below 64 MiB or above the JVM's heap limit
     * @throws IllegalStateException if the size would change while any resources are open
     */
    public static void limitMemory(long bytes) {
        if (bytes < LEAST_MEMORY || bytes > ParentBudget.maxHeap()) {
            throw new IllegalArgumentException("the memory limit must be between 64 MiB and the heap limit of "
                    + ParentBudget.maxHeap() + " bytes, not " + bytes + " bytes");
        }
        if (!OPEN.isEmpty() && bytes != ParentBudget.ofProcess().heap()) {
            throw new IllegalStateException("the memory limit cannot change while a node or its resources are open;"
                    + " set it before creating them");
        }
        ParentBudget.ofProcess().resize(bytes);
    }

    /** Uses the given network threads, and closes them with the others. */
    @Internal
    public static NodeResources using(NettyThreads network, int workerThreads) {
        return new NodeResources(new MemoryWatch(), network, workerThreads);
    }

    @Internal
    public NettyThreads netty() {
        return network;
    }

    /**
     * Returns the network threads for the connections to chaincodes, so that a running transaction does not wait behind arriving requests. The first
     * call creates them.
     */
    @Internal
    public synchronized NettyThreads chaincodeNetty() {
        if (ofChaincodes.isEmpty() && !network.group().isShuttingDown()) {
            ofChaincodes = Optional.of(NettyThreads.create(Iterables.size(network.group()), memory));
        }
        return ofChaincodes.orElse(network);
    }

    /** Returns whether every network thread runs a task in time. A call to the node's own server tries at most three of them. */
    synchronized CompletableFuture<Boolean> networkResponds(Duration timeout) {
        return CompletableFuture.allOf(Stream.concat(Stream.of(network), ofChaincodes.stream())
                        .map(NettyThreads::ping)
                        .toArray(CompletableFuture<?>[]::new))
                .handle((passed, failure) -> failure == null)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The memory that these peers may spend on behalf of other peers, derived from the limit of the heap. */
    ProcessMemory memory() {
        return heap;
    }

    /** Sets the observer for the clients of all nodes that start from now on. */
    @Internal
    public void observeClients(ClientObserver observer) {
        clients = Optional.of(observer);
    }

    @Internal
    public Optional<ClientObserver> clientObserver() {
        return clients;
    }

    /** Returns the pool that verifies signatures and blocks. */
    public ExecutorService workers() {
        return workers;
    }

    /** Returns the pool that serves clients. Its tasks may wait for the disk, but never for a task, timer or peer. */
    public ExecutorService services() {
        return services;
    }

    /**
     * Returns an executor with a thread for each task, which may therefore block. It is meant for rare operations that
     * clients cannot multiply, such as starting a node or joining a channel.
     */
    public Executor control() {
        return control;
    }

    /** Returns how many tasks the threads that answer clients have finished. */
    @Internal
    public long servedTasks() {
        return services.load(false).finished();
    }

    /** How far the bounded pools have come. */
    List<PoolWatch.Load> loads() {
        return List.of(
                services.load(ofServices.isAnyAtWork()),
                new PoolWatch.Load(
                        "worker",
                        workers.getCompletedTaskCount(),
                        !workers.getQueue().isEmpty(),
                        ofWorkers.isAnyAtWork()));
    }

    /**
     * Returns a future that completes when a thread has run out of heap or native memory. The nodes then stop
     * themselves, and an application without other work should exit and be restarted.
     */
    public CompletableFuture<OutOfMemoryError> outOfMemory() {
        return memory.exhausted();
    }

    /** Reports a task's uncaught failure. An {@link OutOfMemoryError} completes {@link #outOfMemory}. */
    public void failed(Throwable failure) {
        if (failure instanceof OutOfMemoryError) {
            memory.uncaughtException(Thread.currentThread(), failure);
        }
    }

    @Override
    public void close() {
        workers.shutdown();
        services.shutdown();
        control.shutdown();
        network.close();
        chaincodeNetty().close();
        OPEN.remove(this);
    }

    /** Learns from threads that there is no memory left. After that nothing is sure to work, though most of it may go on. */
    private static final class MemoryWatch implements Thread.UncaughtExceptionHandler {
        private static final Logger log = LoggerFactory.getLogger(MemoryWatch.class);

        private final CompletableFuture<OutOfMemoryError> exhausted = new CompletableFuture<>();

        @Override
        public void uncaughtException(Thread thread, Throwable failure) {
            if (failure instanceof OutOfMemoryError error) {
                exhausted.complete(error);
            } else {
                log.error("Internal error on thread {}; please report this bug", thread.getName(), failure);
            }
        }

        /** Done once memory has run out. */
        CompletableFuture<OutOfMemoryError> exhausted() {
            return exhausted.copy();
        }
    }
}
