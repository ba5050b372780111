package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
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
            } catch (RuntimeException notInJar) {
                throw unusableInstallation(notInJar);
            } finally {
                ChannelFolders.delete(folder);
            }
        } catch (IOException e) {
            throw unusableDirectory(Printable.reason(e));
        } catch (UnsatisfiedLinkError e) {
            throw unusableDirectory(String.valueOf(e.getMessage()));
        }
        RocksDB.loadLibrary();
        loaded = true;
    }

    /** A package has the library in its runtime. RocksDB tries that first, but reports only that the jar has none. */
    private static RuntimeException unusableInstallation(RuntimeException notInJar) {
        try {
            System.loadLibrary("rocksdbjni");
            return notInJar;
        } catch (UnsatisfiedLinkError e) {
            String message =
                    "RocksDB's native library cannot be loaded: " + e.getMessage() + "; " + notInJar.getMessage();
            return new UncheckedIOException(message, new IOException(message));
        }
    }

    private static UncheckedIOException unusableDirectory(String reason) {
        String message = "RocksDB's native library cannot be loaded from the temporary directory "
                + System.getProperty("java.io.tmpdir") + " (" + reason
                + "); set TMPDIR, or Java's java.io.tmpdir, to a directory that is writable and not mounted noexec";
        return new UncheckedIOException(message, new IOException(message));
    }
}
