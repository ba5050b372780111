package dev.grapevine.migration.shadow;

import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.migration.replay.GoPeerBlocks;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a shadow from filling the disk of the Go peer beside it.
 *
 * @param directory the shadow's
 * @param reservedBytes the space that stays free
 */
record ShadowSpace(Path directory, long reservedBytes) {
    private static final long LEAST_RESERVE = 2L << 30;
    private static final int SAMPLES = 16;

    /** A busy file system gains or loses less than this between two queries. */
    private static final long SAME_SPACE = 1L << 30;

    /** By default a fifth of the file system stays free, unless the Go peer's directory is known to be on another one. */
    static ShadowSpace of(Path directory, Optional<Path> goPeer, Optional<Long> chosen) {
        // Bind mounts, subvolumes and the datasets of a pool look like different file systems, but have the same free
        // space.
        boolean isShared = goPeer.isEmpty()
                || Math.abs(Footprint.freeBytes(goPeer.get()) - Footprint.freeBytes(directory)) < SAME_SPACE;
        return new ShadowSpace(
                directory,
                chosen.orElse(
                        Math.max(LEAST_RESERVE, isShared ? directory.toFile().getTotalSpace() / 5 : 0)));
    }

    /** Estimates from a few blocks how much the ledger grows with all blocks from {@code first} on. */
    static long estimate(GoPeerBlocks blocks, long first) throws IOException {
        long count = blocks.height() - first;
        long step = Math.max(1, count / SAMPLES);
        long bytes = 0;
        try {
            for (long offset = count - 1 - step / 2; offset >= 0; offset -= step) {
                bytes += step
                        * blocks.read(first + offset)
                                .map(GoPeerSurvey::storedBytes)
                                .orElse(0L);
            }
        } catch (IOException absent) {
            // The chain of a Go peer that has joined from a snapshot lacks the earlier blocks.
        }
        return bytes;
    }

    /** Fails unless so many more bytes fit beside the reserve. */
    void require(long bytes) throws IOException {
        long free = Footprint.freeBytes(directory);
        if (free - bytes < reservedBytes) {
            throw new IOException("only " + (free >> 20) + " MiB are free in " + directory
                    + (bytes > 0 ? ", the chains need about " + ((bytes >> 20) + 1) + " MiB more" : "")
                    + ", and the shadow leaves " + (reservedBytes >> 20)
                    + " MiB free for others; make room, use another disk or lower --keep-free, and start it again");
        }
    }
}
