package dev.grapevine.gossipservice;

import com.google.common.io.Closer;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

/** One file of a {@link FileLedger}. Tests replace it with a disk that loses power. */
interface LedgerFile {
    long length() throws IOException;

    /** Returns fewer bytes only if the file ends before. */
    byte[] read(long offset, int length) throws IOException;

    void write(long offset, byte[] bytes) throws IOException;

    void truncate(long length) throws IOException;

    void sync() throws IOException;

    /** Opens a file, or creates it durably. */
    static LedgerFile open(Path path, Closer resources) throws IOException {
        if (!FileLookup.exists(path)) {
            new DurableFile(path).replace(new byte[0]);
        }
        return new OnDisk(resources.register(new RandomAccessFile(path.toFile(), "rw")));
    }

    /** Uses no FileChannel, because an interrupt of the calling thread would close that for good. */
    record OnDisk(RandomAccessFile file) implements LedgerFile {
        @Override
        public long length() throws IOException {
            return file.length();
        }

        @Override
        public byte[] read(long offset, int length) throws IOException {
            byte[] bytes = new byte[(int) Math.max(0, Math.min(length, file.length() - offset))];
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        }

        @Override
        public void write(long offset, byte[] bytes) throws IOException {
            file.seek(offset);
            file.write(bytes);
        }

        @Override
        public void truncate(long length) throws IOException {
            file.setLength(length);
        }

        @Override
        public void sync() throws IOException {
            file.getFD().sync();
        }
    }
}
