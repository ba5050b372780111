package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the writes through the WALs that RocksDB would replay, up to the first that is missing. It uses nothing behind damage, so the bytes of
 * a value never count as a record. Every write of a ledger goes through the WAL, so a file must begin with the sequence number after the previous
 * file's last. An empty oldest file is a gap too, because RocksDB never switches from an empty WAL.
 */
final class LogSequence implements LogFile.Visitor {
    /** A record begins with the sequence number of its first write, and the number of its writes. It may be split between two fragments. */
    private final ByteBuffer header =
            ByteBuffer.allocate(Long.BYTES + Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private boolean isOldest = true;
    private boolean hasEnded;
    private long usableBytes;
    private long nextSequence;

    /**
     * The writes before the first gap.
     *
     * @param cuts the WALs that have bytes behind these writes, each with its usable length, the oldest first
     * @param lastSequence the number of the last such write; negative if there is none
     */
    record Prefix(Map<Path, Long> cuts, long lastSequence) {}

    private LogSequence() {}

    static Prefix of(List<Path> logs) throws IOException {
        LogSequence sequence = new LogSequence();
        Map<Path, Long> cuts = new LinkedHashMap<>();
        for (Path log : logs) {
            sequence.hasEnded = false;
            sequence.usableBytes = 0;
            LogFile.read(log, sequence);
            if (sequence.usableBytes < Files.size(log)) {
                cuts.put(log, sequence.usableBytes);
            }
            sequence.isOldest = false;
        }
        return new Prefix(cuts, sequence.nextSequence - 1);
    }

    @Override
    public void visit(LogFile.Fragment fragment) {
        hasEnded |= fragment.followsDamage();
        if (hasEnded) {
            return;
        }
        if (fragment.isFirst()) {
            header.clear();
        }
        ByteBuffer content = fragment.content();
        header.put(content.slice(0, Math.min(content.limit(), header.remaining())));
        if (fragment.isLast()) {
            long first = header.getLong(0);
            hasEnded = usableBytes == 0 && !isOldest && first != nextSequence;
            if (!hasEnded) {
                nextSequence = first + header.getInt(Long.BYTES);
                usableBytes = fragment.end();
            }
        }
    }
}
