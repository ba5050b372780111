package dev.grapevine.base.time;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The kinds of thread pools in a node. Each kind creates its pools, and adds up their waiting and rejected tasks for
 * the metrics. All threads are daemons that exit when they are idle. This class is thread-safe.
 */
public enum Pool {
    WORKER("grapevine-worker", 30),
    SERVICE("grapevine-service", 30),
    CONTROL("grapevine-control", 60),
    CALLBACK("grapevine-callback", 2),
    TOKEN("grapevine-token", 60),
    S3("grapevine-s3", 10),
    SPOOL("grapevine-spool", 1),
    OPERATIONS("operations", 10),
    LEDGER("ledger", 5),
    LEDGER_READER("ledger-reader", 10),
    LEDGER_ARCHIVE("ledger-archive", 10),
    LEDGER_INDEXES("ledger-indexes", 10),
    LEDGER_PUSHES("ledger-pushes", 10),
    /** All channels have a short round at the start and in every hour, so lingering threads would add up. */
    LEDGER_UPKEEP("ledger-upkeep", 1),
    LEDGER_SNAPSHOTS("ledger-snapshots", 10),
    LEDGER_UPGRADE("ledger-upgrade", 10),
    LEDGER_REPAIR("ledger-repair", 10);

    /** A queue of tasks that wait for a thread. */
    public interface Backlog {
        int waitingTasks();
    }

    private final String threadName;
    private final int idleSeconds;

    @SuppressWarnings("ImmutableEnumChecker") // the metrics cover the whole process
    private final Set<Backlog> backlogs = Collections.newSetFromMap(new WeakHashMap<>());

    @SuppressWarnings("ImmutableEnumChecker")
    private final AtomicLong rejections = new AtomicLong();

    Pool(String threadName, int idleSeconds) {
        this.threadName = threadName;
        this.idleSeconds = idleSeconds;
    }

    /** Returns the name of the threads, which is also the label in metrics. */
    public String threadName() {
        return threadName;
    }

    /** Returns a factory of threads with this kind's name. */
    public ThreadFactory threads() {
        return named(threadName);
    }

    /** Returns a factory of daemon threads with a name. */
    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    /** Creates a pool of at most {@code size} threads. Its callers must bound the number of their tasks. */
    public ThreadPoolExecutor fixed(int size) {
        return fixed(size, new LinkedBlockingQueue<>(), threads());
    }

    /** Creates a pool of at most {@code size} threads, which rejects a task if the queue is full. */
    public ThreadPoolExecutor fixed(int size, BlockingQueue<Runnable> queue, ThreadFactory threads) {
        return create(size, size, queue, threads);
    }

    /** Creates a pool of one thread, whose name ends with the channel. Its callers must bound the number of their tasks. */
    public ThreadPoolExecutor ofChannel(String channel) {
        return fixed(1, new LinkedBlockingQueue<>(), named(threadName + "-" + channel));
    }

    /** Creates a pool with a thread for each task. Its callers must bound the number of their tasks. */
    public ThreadPoolExecutor threadPerTask(ThreadFactory threads) {
        return create(0, Integer.MAX_VALUE, new SynchronousQueue<>(), threads);
    }

    private ThreadPoolExecutor create(int core, int max, BlockingQueue<Runnable> queue, ThreadFactory threads) {
        Watched pool = new Watched(core, max, idleSeconds, queue, threads);
        pool.allowCoreThreadTimeOut(true);
        pool.setRejectedExecutionHandler(this::reject);
        watch(pool);
        return pool;
    }

    private void reject(Runnable task, ThreadPoolExecutor pool) {
        if (pool.isShutdown()) {
            throw new RejectedExecutionException("the thread pool " + threadName + " is shut down");
        }
        countRejection();
        throw new RejectedExecutionException("the queue of the thread pool " + threadName + " is full; try again");
    }

    /** Counts the tasks of a queue in front of a pool, for as long as the queue is reachable. */
    public synchronized void watch(Backlog backlog) {
        backlogs.add(backlog);
    }

    /** Counts a task that such a queue has rejected because it was full. */
    public void countRejection() {
        rejections.incrementAndGet();
    }

    public long rejections() {
        return rejections.get();
    }

    public long waitingTasks() {
        List<Backlog> all;
        synchronized (this) {
            all = backlogs.stream().toList();
        }
        return all.stream().mapToLong(Backlog::waitingTasks).sum();
    }

    private static final class Watched extends ThreadPoolExecutor implements Backlog {
        Watched(int core, int max, int idleSeconds, BlockingQueue<Runnable> queue, ThreadFactory threads) {
            super(core, max, idleSeconds, TimeUnit.SECONDS, queue, threads);
        }

        @Override
        public int waitingTasks() {
            return getQueue().size();
        }
    }
}
