package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Checks single files of a database against their checksums. It reads them from the file system, so no cache of RocksDB hides damage. */
public final class DatabaseFiles {
    public static final String CURRENT = "CURRENT";
    public static final String MANIFEST = "MANIFEST-";

    private static final Pattern NAMES_A_MANIFEST = Pattern.compile(MANIFEST + "\\d{1,18}\n");

    private DatabaseFiles() {}

    /**
     * Describes what is wrong with a table, a blob file or a MANIFEST; empty if it is intact or of another kind.
     *
     * @param written the number of bytes that the file is known to have had
     */
    public static Optional<String> damage(Path file, long written) throws IOException {
        String name = String.valueOf(file.getFileName());
        try {
            long size = Files.size(file);
            if (size < written) {
                return Optional.of(name + " has " + size + " of its " + written + " bytes");
            }
            return isIntact(file, name, written)
                    ? Optional.empty()
                    : Optional.of(name + " does not match its checksums");
        } catch (NoSuchFileException deleted) {
            return Optional.of(name + " is missing");
        }
    }

    private static boolean isIntact(Path file, String name, long written) throws IOException {
        if (name.endsWith(".sst")) {
            return isIntactTable(file);
        }
        return name.endsWith(".blob")
                ? BlobFile.read(file, blob -> {})
                : !name.startsWith(MANIFEST) || isIntactManifest(file, written);
    }

    private static boolean isIntactTable(Path file) throws IOException {
        RocksLibrary.load();
        try (Options options = new Options();
                SstFileReader table = new SstFileReader(options)) {
            table.open(file.toString());
            table.verifyChecksum();
            return true;
        } catch (RocksDBException e) {
            if (LedgerFaults.isDamage(e)) {
                return false;
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The end of a MANIFEST may be incomplete after a crash, or while RocksDB writes it. */
    private static boolean isIntactManifest(Path manifest, long written) throws IOException {
        AtomicLong intactEnd = new AtomicLong();
        AtomicBoolean hole = new AtomicBoolean();
        LogFile.read(manifest, fragment -> {
            hole.compareAndSet(false, fragment.followsDamage());
            if (!hole.get()) {
                intactEnd.set(fragment.end());
            }
        });
        // The known size may include the padding at the end of a block.
        return intactEnd.get() + LogFile.HEADER > written
                && (!hole.get() || (written > 0 && isUnwritten(manifest, intactEnd.get())));
    }

    /** A power cut may keep later pages of an unsynced write and lose its first one. Zeros then begin exactly where a record would. */
    private static boolean isUnwritten(Path manifest, long offset) throws IOException {
        try (FileWindow file = new FileWindow(manifest)) {
            return Arrays.equals(file.read(offset, LogFile.HEADER), new byte[LogFile.HEADER]);
        }
    }

    /** The MANIFEST that the file CURRENT names; empty if that file is missing or damaged. */
    public static Optional<Path> manifest(Path database) throws IOException {
        try {
            String name = new String(Files.readAllBytes(database.resolve(CURRENT)), StandardCharsets.ISO_8859_1);
            return NAMES_A_MANIFEST.matcher(name).matches()
                    ? Optional.of(database.resolve(name.strip()))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** The number in the name of a MANIFEST. */
    public static long number(Path manifest) {
        return Long.parseLong(String.valueOf(manifest.getFileName()).substring(MANIFEST.length()));
    }
}
