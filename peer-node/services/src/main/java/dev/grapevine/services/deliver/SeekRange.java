package dev.grapevine.services.deliver;

import dev.grapevine.proto.Verdict;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekBehavior;
import org.hyperledger.fabric.protos.orderer.SeekPosition;

/**
 * From where to where a client wants blocks. Numbers are unsigned.
 *
 * @param last the last block wanted; the largest unsigned number when the stream is to go on for ever
 * @param failIfNotReady whether to end with NOT_FOUND instead of waiting for a block that does not exist yet
 */
record SeekRange(long first, long last, boolean failIfNotReady) {
    private static final long NEVER = -1;

    /**
     * Resolves a seek against the chain as it is now, with Fabric's odd cases: only a stop given by number is checked against
     * the start; any other stop before the start is never reached.
     *
     * @param begin number of the first block that is here
     */
    static Verdict<SeekRange> of(SeekInfo seek, long begin, long height) {
        if (!seek.hasStart() || !seek.hasStop()) {
            return Verdict.rejected("incomplete-seek", "a seek needs a start and a stop");
        }
        if (seek.getStop().hasNextCommit() || seek.getStop().getTypeCase() == SeekPosition.TypeCase.TYPE_NOT_SET) {
            return Verdict.rejected("unsupported-stop", "the stop must be the oldest block, the newest or a number");
        }
        long first = start(seek.getStart(), begin, height);
        long last = stop(seek, first, height);
        boolean inverted = Long.compareUnsigned(last, first) < 0;
        if (inverted && seek.getStop().hasSpecified()) {
            return Verdict.rejected("inverted-seek", "the stop lies before the start");
        }
        boolean failIfNotReady = seek.getBehavior() == SeekBehavior.FAIL_IF_NOT_READY;
        return Verdict.accepted(new SeekRange(first, inverted ? NEVER : last, failIfNotReady));
    }

    /** Whether a seek begins at a block that the chain can reach: one it has, or the very next. The oldest is always block 0. */
    static boolean isReachable(SeekPosition start, long begin, long height) {
        return switch (start.getTypeCase()) {
            case NEWEST, NEXT_COMMIT -> true;
            case OLDEST -> begin == 0;
            case SPECIFIED -> {
                long number = start.getSpecified().getNumber();
                yield Long.compareUnsigned(number, begin) >= 0 && Long.compareUnsigned(number, height) <= 0;
            }
            default -> false;
        };
    }

    private static long start(SeekPosition position, long begin, long height) {
        return switch (position.getTypeCase()) {
            case NEWEST -> Math.max(begin, height - 1);
            case NEXT_COMMIT -> height;
            case SPECIFIED -> position.getSpecified().getNumber();
            default -> 0;
        };
    }

    private static long stop(SeekInfo seek, long first, long height) {
        return switch (seek.getStop().getTypeCase()) {
            case OLDEST -> first;
            case NEWEST -> seek.getStart().equals(seek.getStop()) ? first : height - 1;
            default -> seek.getStop().getSpecified().getNumber();
        };
    }

    boolean isBeyond(long number) {
        return Long.compareUnsigned(number, last) > 0;
    }
}
