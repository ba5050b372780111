package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows the sequence numbers through the WALs that RocksDB would replay. Every write of a ledger goes through the WAL, so each record begins
 * with the number after the previous record's last, also in the next file.
 */
final class LogSequence implements LogFile.Visitor {
    /** A record begins with the sequence number of its first write, and the number of its writes. */
    private static final int BATCH_HEADER = Long.BYTES + Integer.BYTES;

    /** RocksDB begins a record wherever a fragment's header fits into the block, so the batch's header may be split between two fragments. */
    private final ByteBuffer header = ByteBuffer.allocate(BATCH_HEADER).order(ByteOrder.LITTLE_ENDIAN);

    /** Whether a record has begun whose header is still incomplete. */
    private boolean collecting;

    /** The sequence numbers that follow the last complete record, and the one that has begun. */
    private long afterComplete;

    private long afterBegun;

    /** Whether damage or the end of a file lies between the last complete record and the next one. */
    private boolean interrupted;

    /** The offset behind the last complete record before the gap, in the file that is being read. */
    private long completeBytes;

    private @Nullable Long afterGap;

    /**
     * A place where writes are missing, although later ones exist.
     *
     * @param log the WAL that has the first write after the gap
     * @param offset the number of bytes in that WAL which precede the gap
     * @param sequence that write's number
     */
    record Gap(Path log, long offset, long sequence) {}

    private LogSequence() {}

    /** Finds the first gap. If the oldest WAL is empty and another is not, that is a gap too, because RocksDB never switches from an empty WAL. */
    static Optional<Gap> firstGap(List<Path> logs) throws IOException {
        LogSequence sequence = new LogSequence();
        for (Path log : logs) {
            LogFile.read(log, sequence);
            if (sequence.afterGap != null) {
                return Optional.of(new Gap(log, sequence.completeBytes, sequence.afterGap));
            }
            sequence.interrupt();
            sequence.completeBytes = 0;
        }
        return Optional.empty();
    }

    @Override
    public void visit(LogFile.Fragment fragment) {
        if (afterGap != null) {
            return;
        }
        if (fragment.followsDamage()) {
            interrupt();
        }
        if (completesHeader(fragment)) {
            long sequence = header.getLong(0);
            if (interrupted && sequence != afterComplete) {
                afterGap = sequence;
                return;
            }
            interrupted = false;
            afterBegun = sequence + header.getInt(Long.BYTES);
        }
        if (fragment.isLast() && !interrupted) {
            afterComplete = afterBegun;
            completeBytes = fragment.end();
        }
    }

    private void interrupt() {
        interrupted = true;
        collecting = false;
    }

    /** Collects the fragment's part of its record's header, and returns whether that was the last part. */
    private boolean completesHeader(LogFile.Fragment fragment) {
        if (fragment.isFirst()) {
            header.clear();
        } else if (!collecting) {
            return false;
        }
        ByteBuffer content = fragment.content();
        header.put(content.slice(0, Math.min(content.limit(), header.remaining())));
        collecting = header.hasRemaining();
        return !collecting;
    }
}
