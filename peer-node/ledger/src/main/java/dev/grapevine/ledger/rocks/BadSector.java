package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Recognises data that the disk cannot return. Neither Java nor RocksDB passes the error's number on, and the C library translates its text. */
final class BadSector {
    private static final int BUFFER_BYTES = 64 << 10;

    private BadSector() {}

    /** Whether a failed read fails again, although the file can be opened anew. A lost mount or a passing error does not do that. */
    static boolean isIn(Path file, long offset, long length) {
        try (FileChannel again = FileChannel.open(file)) {
            return FileLookup.isRegularFile(file) && failsToRead(again, offset, offset + length);
        } catch (IOException unreachable) {
            return false;
        }
    }

    private static boolean failsToRead(FileChannel file, long start, long end) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            long next = start;
            while (next < end && file.read(buffer.clear().limit((int) Math.min(BUFFER_BYTES, end - next)), next) > 0) {
                next += buffer.position();
            }
            return false;
        } catch (IOException e) {
            // An interrupt closes the channel.
            return file.isOpen();
        }
    }
}
