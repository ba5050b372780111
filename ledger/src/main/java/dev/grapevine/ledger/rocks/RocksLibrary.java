package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** RocksDB's native library, which is in a jar and has to be a file to be loaded. */
public final class RocksLibrary {
    private static volatile boolean loaded;

    private RocksLibrary() {}

    /**
     * Loads it, if that has not been done. The file is removed at once. Left to itself RocksDB removes it when the process ends, so that one
     * that is killed leaves 17 MB behind each time.
     */
    public static void load() {
        if (loaded) {
            return;
        }
        try {
            Path folder = Files.createTempDirectory("grapevine-rocksdb");
            try {
                // Does nothing the second time, also where two threads come at once.
                NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
            } finally {
                ChannelFolders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("RocksDB's library cannot be unpacked", e);
        }
        RocksDB.loadLibrary();
        loaded = true;
    }
}
