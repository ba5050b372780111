package dev.grapevine.proto.large;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The budget for the arrays that hold large blocks, which is half of the heap. It is safe to use from any thread.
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
            new LargeArrays(Runtime.getRuntime().maxMemory() / 2, System::nanoTime, System::gc);

    private record Charge(WeakReference<byte[]> array, int size) {}

    private final long limit;
    private final LongSupplier clock;
    private final Runnable collector;
    private final List<Charge> charges = new ArrayList<>();
    private long nextCollection;
    private volatile long shortUntil;

    LargeArrays(long limit, LongSupplier clock, Runnable collector) {
        this.limit = limit;
        this.clock = clock;
        this.collector = collector;
        this.nextCollection = clock.getAsLong();
        this.shortUntil = nextCollection;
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
        return limit;
    }

    /** Returns a new array, or null if the budget has no room for it now. */
    public byte @Nullable [] tryAllocate(int size) {
        if (size < LARGE) {
            return new byte[size];
        }
        synchronized (this) {
            return size <= limit && (fits(size) || fitsAfterCollection(size)) ? allocate(size) : null;
        }
    }

    /** Returns a new array even if the budget has no room. Others are then refused until it is gone. */
    public synchronized byte[] allocate(int size) {
        byte[] array = new byte[size];
        charges.add(new Charge(new WeakReference<>(array), size));
        return array;
    }

    /** Whether somebody was refused a moment ago, so that caches should give up their large blocks. */
    public boolean isShort() {
        return clock.getAsLong() - shortUntil < 0;
    }

    private boolean fits(int size) {
        charges.removeIf(charge -> charge.array().refersTo(null));
        return charges.stream().mapToLong(Charge::size).sum() + size <= limit;
    }

    private boolean fitsAfterCollection(int size) {
        long start = clock.getAsLong();
        if (start - nextCollection >= 0) {
            WeakReference<Object> garbage = new WeakReference<>(new Object());
            collector.run();
            // With -XX:+DisableExplicitGC only the allocation itself can start a collection.
            if (!garbage.refersTo(null) || fits(size)) {
                return true;
            }
            long end = clock.getAsLong();
            nextCollection = end + REST_PER_COLLECTION * (end - start);
        }
        shortUntil = clock.getAsLong() + SHORTAGE_NANOS;
        return false;
    }
}
