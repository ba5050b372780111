package dev.grapevine.base.large;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.memory.Quota;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the arrays that hold large blocks, within the limit of {@link Account#LARGE_BLOCKS}. It is safe to use from any thread.
 *
 * <p>Every stage of a block's path keeps slices of one array, so only the garbage collector knows when the last of them is gone. An array is
 * therefore charged before it is allocated and until it is collected, and a request that finds no room runs the collector first. The JDK accounts
 * for direct buffers in the same way.
 */
public final class LargeArrays {
    /** The size from which an array is charged. The budgets of {@code MemoryBudget} are enough for smaller ones. */
    public static final int LARGE = 4 << 20;

    /** The time after which a refused caller should try again. */
    public static final Duration RETRY = Duration.ofMillis(100);

    /** The collector takes at most a tenth of the time while the memory stays in use. */
    private static final int REST_PER_COLLECTION = 10;

    private static final long SHORTAGE_NANOS = Duration.ofSeconds(2).toNanos();
    private static final LargeArrays OF_PROCESS =
            new LargeArrays(ParentBudget.ofProcess(), System::nanoTime, System::gc, LargeArrays::fitsRealHeap);

    private record Held(WeakReference<byte[]> array, Charge charge) {}

    private final Quota commits;
    private final Quota reads;
    private final LongSupplier clock;
    private final Runnable collector;
    private final IntPredicate fitsHeap;
    private final List<Held> arrays = new ArrayList<>();

    /** Commits have their own backoff, so that the useless collections of clients do not delay them. */
    private final Collector forCommits;

    private final Collector forClients;
    private volatile long shortUntil;

    LargeArrays(ParentBudget budget, LongSupplier clock, Runnable collector, IntPredicate fitsHeap) {
        this.commits = budget.quota(Account.LARGE_BLOCKS);
        this.reads = budget.quota(Account.BLOCK_READS);
        this.clock = clock;
        this.collector = collector;
        this.fitsHeap = fitsHeap;
        this.shortUntil = clock.getAsLong();
        this.forCommits = new Collector(shortUntil);
        this.forClients = new Collector(shortUntil);
        commits.reclaimWith(this::reclaim);
        reads.reclaimWith(this::reclaim);
    }

    public static LargeArrays ofProcess() {
        return OF_PROCESS;
    }

    /** Runs a short task after {@link #RETRY}, on the JDK's timer thread. */
    public static void retryLater(Runnable task) {
        CompletableFuture.delayedExecutor(RETRY.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(task);
    }

    /** The bytes of all large arrays together. A larger array is always refused. */
    public long limit() {
        return commits.limit();
    }

    /** Returns a new array for a block on its way to a commit, or null if the budget has no room for it now. */
    public byte @Nullable [] tryAllocate(int size) {
        return size < LARGE ? new byte[size] : tryAllocate(size, commits, forCommits);
    }

    /** Returns a new array for a large block that a client reads, or null if the budget has no room for it now. */
    public byte @Nullable [] tryAllocateForClient(int size) {
        return tryAllocate(size, reads, forClients);
    }

    private synchronized byte @Nullable [] tryAllocate(int size, Quota quota, Collector collecting) {
        if (size > limit()) {
            return null;
        }
        // A block that was stored under a larger heap can exceed all that the parent budget ever grants to clients.
        long asked = Math.min(size, quota.limit());
        // The parent budget does not reclaim memory within the reserve, although the next commit may need it.
        BooleanSupplier hasRoom = () -> fits(size, quota) && (quota.used() == 0 || quota.fitsParent(asked));
        boolean unused = collecting.runUnless(hasRoom);
        Charge charge = quota.open();
        if (!fits(size, quota)) {
            charge.countRefusal();
        } else if (charge.tryAdd(asked)) {
            charge.add(size - asked);
            return allocate(size, charge);
        }
        shortUntil = clock.getAsLong() + SHORTAGE_NANOS;
        return null;
    }

    /** Returns a new array even if the budget has no room. Others are then refused until it is gone. */
    public synchronized byte[] allocate(int size) {
        Charge charge = commits.open();
        charge.add(size);
        return allocate(size, charge);
    }

    private byte[] allocate(int size, Charge charge) {
        try {
            byte[] array = new byte[size];
            arrays.add(new Held(new WeakReference<>(array), charge));
            return array;
        } catch (OutOfMemoryError e) {
            charge.close();
            throw e;
        }
    }

    /** Whether somebody was refused a moment ago, so that caches should give up their large blocks. */
    public boolean isShort() {
        return clock.getAsLong() - shortUntil < 0;
    }

    /** Releases the charges of the arrays that have been collected. */
    public synchronized void releaseCollected() {
        for (Iterator<Held> all = arrays.iterator(); all.hasNext(); ) {
            Held held = all.next();
            if (held.array().refersTo(null)) {
                held.charge().close();
                all.remove();
            }
        }
    }

    private long charged() {
        return commits.used() + reads.used();
    }

    private boolean fits(int size, Quota quota) {
        return charged() + size <= limit()
                && (quota.used() == 0 || quota.used() + size <= quota.limit())
                && fitsHeap.test(size);
    }

    private static boolean fitsRealHeap(int size) {
        Runtime jvm = Runtime.getRuntime();
        return fitsHeap(size, jvm.totalMemory() - jvm.freeMemory(), ParentBudget.maxHeap());
    }

    /**
     * An array above a third of the heap, such as a Go peer's response with many blocks, cannot use the young generation. In a small heap, the memory that
     * no account covers decides whether the old generation has room for it.
     */
    static boolean fitsHeap(long size, long used, long heap) {
        return size <= heap / 3 || used + size <= heap - heap / 4;
    }

    private synchronized void reclaim(long bytes) {
        long target = Math.max(0, charged() - bytes);
        boolean unused = forClients.runUnless(() -> charged() <= target);
    }

    /** Runs the garbage collector, and backs off after a useless collection. */
    private final class Collector {
        private long next;

        Collector(long next) {
            this.next = next;
        }

        /** Collects garbage if a goal is not reached yet, and returns whether it is reached in the end. */
        boolean runUnless(BooleanSupplier reached) {
            releaseCollected();
            long start = clock.getAsLong();
            if (reached.getAsBoolean() || start - next < 0) {
                return reached.getAsBoolean();
            }
            WeakReference<Object> garbage = new WeakReference<>(new Object());
            collector.run();
            if (!garbage.refersTo(null)) {
                // With -XX:+DisableExplicitGC only an allocation can start a collection, so no charge may prevent one.
                arrays.forEach(held -> held.array().clear());
            }
            releaseCollected();
            if (reached.getAsBoolean()) {
                return true;
            }
            long end = clock.getAsLong();
            next = end + REST_PER_COLLECTION * (end - start);
            return false;
        }
    }
}
