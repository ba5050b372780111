package dev.grapevine.data;

import java.time.Duration;

/**
 * The bounds of one scope. A writer's own peer keeps to them; others take up to twice a writer's share, so that peers with other settings
 * need not quarrel.
 *
 * <p>Beyond twice a writer's share, a member keeps that writer's entries with the smallest hashes. In each scope, it
 * accepts 20 digest requests a second from one member, and sends one member 100 responses of 128 KiB a second. Both
 * allow bursts of ten seconds' worth, and further requests are ignored.
 *
 * @param keyBytes of a key, and of the name of a collection
 * @param valueBytes of a value
 * @param entries of all writers
 * @param bytes of all writers, as they are held
 * @param writerEntries of one writer
 * @param writerBytes of one writer
 * @param writesPerSecond of one writer that others are sent at once; after a pause ten times as many
 * @param lifetime how long an entry's signature is valid; that of a deletion is valid twice as long
 */
public record DataLimits(
        int keyBytes,
        int valueBytes,
        int entries,
        long bytes,
        int writerEntries,
        long writerBytes,
        int writesPerSecond,
        Duration lifetime) {
    public static DataLimits defaults() {
        return new DataLimits(256, 64 << 10, 100_000, 64L << 20, 10_000, 16L << 20, 100, Duration.ofDays(7));
    }

    public DataLimits withLifetime(Duration changed) {
        return new DataLimits(
                keyBytes, valueBytes, entries, bytes, writerEntries, writerBytes, writesPerSecond, changed);
    }
}
