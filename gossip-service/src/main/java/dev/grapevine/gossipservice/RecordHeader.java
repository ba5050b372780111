package dev.grapevine.gossipservice;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Describes a block in a {@link BlockLog}. It is stored as these fields in big-endian order, followed by their CRC-32C.
 *
 * @param offset the position of this header in the chain file, where the block follows it
 * @param confirmed the number of blocks that were durable when this one was written
 * @param checksum the block's CRC-32C
 */
record RecordHeader(long offset, long number, long confirmed, int length, int checksum) {
    static final int BYTES = 36;

    long end() {
        return offset + BYTES + length;
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES)
                .putLong(offset)
                .putLong(number)
                .putLong(confirmed)
                .putInt(length)
                .putInt(checksum);
        return bytes.putInt(crc(bytes.array(), bytes.position())).array();
    }

    /** Returns nothing if the header is incomplete or damaged. */
    static Optional<RecordHeader> decode(byte[] bytes) {
        if (bytes.length != BYTES || !endsWithCrc(bytes)) {
            return Optional.empty();
        }
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return Optional.of(new RecordHeader(
                fields.getLong(), fields.getLong(), fields.getLong(), fields.getInt(), fields.getInt()));
    }

    /** Returns whether the last four bytes are the CRC-32C of the others. */
    static boolean endsWithCrc(byte[] bytes) {
        int length = bytes.length - Integer.BYTES;
        return length > 0 && ByteBuffer.wrap(bytes).getInt(length) == crc(bytes, length);
    }

    static int crc(byte[] bytes) {
        return crc(bytes, bytes.length);
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
