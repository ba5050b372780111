package dev.grapevine.base.large;

import dev.grapevine.base.memory.ParentBudget;
import java.util.Locale;
import java.util.Optional;

/** Relates the size of a block to the heap that a peer needs for it. */
public final class HeapNeed {
    /** {@link LargeArrays} has room for two of the largest blocks: one that is committed, and one that arrives or is read. */
    private static final int HEAP_PER_BLOCK = 4;

    /** A collector keeps up to an eighth of {@code -Xmx} for itself. */
    private static final double USABLE = 0.875;

    private static final long MIB = 1L << 20;
    private static final long STEP_MIB = 64;

    private HeapNeed() {}

    /** The size of the largest block that a process commits, if {@link ParentBudget#heap} has this value. */
    public static long largestBlock(long heap) {
        return heap / HEAP_PER_BLOCK;
    }

    /** The size of the largest block that this process commits. */
    public static long largestBlock() {
        return largestBlock(ParentBudget.ofProcess().heap());
    }

    /** Says that a block is too large, and names the heap that it needs. */
    public static String tooLarge(long number, long size, long largest) {
        return "block " + Long.toUnsignedString(number) + " has " + mebibytes(size) + ", " + shortfall(size, largest);
    }

    /** Says which heap a channel's {@code AbsoluteMaxBytes} needs; empty if the present heap is enough. */
    public static Optional<String> ofChannel(long absoluteMaxBytes, long largest) {
        return absoluteMaxBytes <= largest
                ? Optional.empty()
                : Optional.of("AbsoluteMaxBytes allows blocks of " + mebibytes(absoluteMaxBytes) + ", "
                        + shortfall(absoluteMaxBytes, largest));
    }

    private static String shortfall(long size, long largest) {
        long needed = STEP_MIB * (long) Math.ceil(size * HEAP_PER_BLOCK / USABLE / MIB / STEP_MIB);
        return "but this peer's heap holds blocks of at most " + mebibytes(largest) + "; that size needs -Xmx" + needed
                + "m, which is the default with " + 4 * needed + " MiB of memory";
    }

    private static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MiB", bytes / (double) MIB);
    }
}
