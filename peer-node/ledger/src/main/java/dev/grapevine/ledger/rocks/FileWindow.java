package dev.grapevine.ledger.rocks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads a file at any offset through a small buffer. A page that the disk cannot return reads as zeros, so the pages around it are not lost. */
public final class FileWindow implements Closeable {
    /** The largest slice. */
    static final int SIZE = 64 << 10;

    private static final int PAGE = 4 << 10;

    private final Path path;
    private final FileChannel file;
    private final long size;
    private final ByteBuffer window = ByteBuffer.allocate(SIZE + PAGE).limit(0);
    private long start;

    public FileWindow(Path path) throws IOException {
        this.path = path;
        this.file = FileChannel.open(path);
        this.size = file.size();
    }

    /** The size that the file had when it was opened. */
    public long size() {
        return size;
    }

    public byte get(long offset) throws IOException {
        return window.get(load(offset, 1));
    }

    /** Returns a little-endian view, which is valid until the next read. Bytes behind the end of the file are zeros. */
    ByteBuffer slice(long offset, int length) throws IOException {
        return window.slice(load(offset, length), length).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Copies any number of bytes. */
    public byte[] read(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        for (int done = 0; done < length; ) {
            int part = Math.min(SIZE, length - done);
            slice(offset + done, part).get(bytes, done, part);
            done += part;
        }
        return bytes;
    }

    /** Moves the window over some bytes if necessary, and returns their place in it. */
    private int load(long offset, int length) throws IOException {
        if (offset < start || offset + length > start + window.limit()) {
            start = offset - offset % PAGE;
            window.clear();
            if (!fill(0, window.capacity())) {
                for (int page = 0; page < window.capacity(); page += PAGE) {
                    fill(page, PAGE);
                }
            }
        }
        return (int) (offset - start);
    }

    private boolean fill(int from, int length) throws IOException {
        ByteBuffer part = window.slice(from, length);
        try {
            while (part.hasRemaining() && file.read(part, start + from + part.position()) >= 0) {
                // Reads on.
            }
            return true;
        } catch (IOException e) {
            if (!BadSector.isIn(path, start + from, length)) {
                throw e;
            }
            return false;
        } finally {
            Arrays.fill(window.array(), from + part.position(), from + length, (byte) 0);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
