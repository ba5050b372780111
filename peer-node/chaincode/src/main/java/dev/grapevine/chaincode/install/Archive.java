package dev.grapevine.chaincode.install;

import static com.google.common.io.Files.asByteSource;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.jspecify.annotations.Nullable;

/**
 * Reads the gzipped tar archives of chaincode packages. They come over the network, so the work is bounded, memory is spent on the wanted
 * files only, and an archive with links or devices is refused.
 */
public final class Archive {
    private record Limits(int entries, long bytes, boolean skipsLinks) {}

    /** The package itself has two files, and arrives in one gRPC message. Its size is limited as in Fabric. */
    private static final Limits PACKAGE = new Limits(10_000, 256L << 20, false);

    /** The limits of {@code code.tar.gz} leave room for vendored Go modules and for {@code node_modules}. */
    private static final Limits CODE = new Limits(500_000, 2L << 30, false);

    /** A package for Docker may have links, since it is unpacked inside a container only. */
    private static final Limits ANY_CODE = new Limits(CODE.entries(), CODE.bytes(), true);

    /** The wanted files are small or compressed themselves, so together they exceed twice the archive's size by this much at most. */
    private static final int MAX_GROWTH = 1 << 20;

    /** They are read into memory, so they have this limit too. */
    private static final int MAX_WANTED = 16 << 20;

    private static final int BUFFER = 64 << 10;
    private static final String PERMISSIONS = "rwxrwxrwx";

    /** Takes the regular files and directories of an archive in their order. */
    @FunctionalInterface
    private interface Visitor {
        void visit(TarArchiveEntry entry, InputStream content) throws IOException;
    }

    /** Reads bytes from their start. */
    @FunctionalInterface
    public interface Opener {
        InputStream open() throws IOException;
    }

    /** An archive that can be read any number of times, and need not be in memory. */
    public record Packed(long size, Opener bytes) {
        public static Packed of(ByteString archive) {
            return new Packed(archive.size(), archive::newInput);
        }

        /** A part of a file that does not change. */
        public static Packed of(Path file, long offset, long size) {
            return new Packed(size, asByteSource(file.toFile()).slice(offset, size)::openBufferedStream);
        }

        public ByteString sha256() throws IOException {
            try (InputStream content = bytes.open()) {
                return Sha256.ofStream(content);
            }
        }

        /** Copies all bytes to the heap. */
        public ByteString load() throws IOException {
            try (InputStream content = bytes.open()) {
                return ByteString.readFrom(content);
            }
        }
    }

    private Archive() {}

    /** The named files of a package, as far as it has them. They are unpacked anew whenever they are read. */
    static Map<String, Packed> ofPackage(Packed file, Set<String> names) throws IOException {
        return parts(file, names, true);
    }

    /** As {@link #ofPackage}, but refuses a repeated file, since Go peers check its last copy and build from its first. */
    static Map<String, Packed> ofNewPackage(Packed file, Set<String> names) throws IOException {
        return parts(file, names, false);
    }

    private static Map<String, Packed> parts(Packed file, Set<String> names, boolean mayRepeat) throws IOException {
        Map<String, Packed> files = new HashMap<>();
        int[] count = {0};
        read(file, PACKAGE, (entry, content) -> {
            int index = count[0]++;
            if (!entry.isDirectory() && names.contains(entry.getName())) {
                if (entry.getSize() > 2L * file.size() + MAX_GROWTH) {
                    throw tooLarge(entry, "twice the archive's size for the files that the peer reads");
                }
                if (!mayRepeat && files.containsKey(entry.getName())) {
                    throw new IOException("the package has " + entry.getName() + " more than once");
                }
                files.put(entry.getName(), new Packed(entry.getSize(), () -> openEntry(file, index)));
            }
        });
        return files;
    }

    /** The archive has been read before, and is within all limits. */
    private static InputStream openEntry(Packed file, int index) throws IOException {
        InputStream compressed = file.bytes().open();
        try {
            TarArchiveInputStream tar =
                    new TarArchiveInputStream(new GZIPInputStream(compressed, BUFFER), StandardCharsets.UTF_8.name());
            for (int i = 0; i <= index; i++) {
                tar.getNextEntry();
            }
            return tar;
        } catch (IOException e) {
            compressed.close();
            throw e;
        }
    }

    /** Reads a small file of a package into memory. */
    static ByteString load(String name, Packed file) throws IOException {
        if (file.size() > MAX_WANTED) {
            throw new IOException(name + " exceeds the package limit: " + (MAX_WANTED >> 20) + " MiB");
        }
        return file.load();
    }

    public static Optional<ByteString> find(ByteString code, String wanted) throws IOException {
        return find(Packed.of(code), wanted);
    }

    /** A file of {@code code.tar.gz}. Its name in the archive may have {@code ./} in front. */
    public static Optional<ByteString> find(Packed code, String wanted) throws IOException {
        return Optional.ofNullable(
                collect(code, CODE, name -> Optional.of(plain(name)).filter(wanted::equals))
                        .get(wanted));
    }

    /**
     * The files of {@code code.tar.gz} below a directory, by their paths relative to it.
     *
     * @param directory with a slash at its end
     */
    public static SortedMap<String, ByteString> below(Packed code, String directory) throws IOException {
        return collect(
                code,
                ANY_CODE,
                name -> Optional.of(plain(name))
                        .filter(path -> path.startsWith(directory))
                        .map(path -> path.substring(directory.length())));
    }

    /**
     * Writes {@code code.tar.gz} into an empty directory. Nothing can be written outside of it, since there are no links and every path is
     * checked. Files keep their modes, except that their owner can always read and write them and nobody else can write them.
     */
    public static void unpack(Packed code, Path directory) throws IOException {
        unpack(code, directory, CODE.entries());
    }

    /** @param most files and directories to create, including the directories that a name only implies */
    static void unpack(Packed code, Path directory, int most) throws IOException {
        int[] created = {0};
        read(code, CODE, (entry, content) -> {
            Path target = directory.resolve(relativePath(entry.getName()));
            Path parent = entry.isDirectory() ? target : target.resolveSibling("");
            created[0] += missingDirectories(directory, parent) + (entry.isDirectory() ? 0 : 1);
            if (created[0] > most) {
                throw tooLarge(entry, most + " files and directories");
            }
            Files.createDirectories(parent);
            if (!entry.isDirectory()) {
                Files.copy(content, target, StandardCopyOption.REPLACE_EXISTING);
                Files.setPosixFilePermissions(target, permissions(entry.getMode()));
            }
        });
    }

    /** Looks from the top, so that a long name costs no more than the directories that exist. */
    private static int missingDirectories(Path root, Path wanted) throws IOException {
        if (FileLookup.isDirectory(wanted)) {
            return 0;
        }
        Path existing = root;
        for (Path name : root.relativize(wanted)) {
            if (!FileLookup.isDirectory(existing.resolve(name))) {
                break;
            }
            existing = existing.resolve(name);
        }
        return wanted.getNameCount() - existing.getNameCount();
    }

    private static Path relativePath(String name) throws IOException {
        try {
            Path path = Path.of(name).normalize();
            if (path.isAbsolute() || path.startsWith("..")) {
                throw new IOException("tar contains the absolute or escaping path '" + name + "'");
            }
            return path;
        } catch (InvalidPathException e) {
            throw new IOException("'" + name + "' cannot be a path here: " + e.getReason(), e);
        }
    }

    private static Set<PosixFilePermission> permissions(int mode) {
        int bits = (mode & 0755) | 0600;
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < PERMISSIONS.length(); i++) {
            text.append((bits & (0400 >> i)) == 0 ? '-' : PERMISSIONS.charAt(i));
        }
        return PosixFilePermissions.fromString(text.toString());
    }

    private static String plain(String name) {
        return name.startsWith("./") ? name.substring(2) : name;
    }

    /** @param keys gives the key in the result for the name of a wanted file */
    private static SortedMap<String, ByteString> collect(
            Packed compressed, Limits limits, Function<String, Optional<String>> keys) throws IOException {
        SortedMap<String, ByteString> files = new TreeMap<>();
        long[] room = {Math.min(MAX_WANTED, 2 * compressed.size() + MAX_GROWTH)};
        read(compressed, limits, (entry, content) -> {
            Optional<String> key = entry.isDirectory() ? Optional.empty() : keys.apply(entry.getName());
            if (key.isPresent()) {
                room[0] -= entry.getSize() + key.get().length();
                if (room[0] < 0) {
                    throw tooLarge(
                            entry,
                            "twice the archive's size, and at most " + (MAX_WANTED >> 20)
                                    + " MiB, for the files that the peer reads");
                }
                files.put(key.get(), ByteString.readFrom(content));
            }
        });
        return files;
    }

    private static void read(Packed compressed, Limits limits, Visitor visitor) throws IOException {
        try (InputStream content = compressed.bytes().open();
                HeaderLimit headers = new HeaderLimit(new GZIPInputStream(content, BUFFER));
                TarArchiveInputStream tar = new TarArchiveInputStream(headers, StandardCharsets.UTF_8.name())) {
            long bytes = 0;
            int entries = 0;
            for (TarArchiveEntry entry = headers.next(tar); entry != null; entry = headers.next(tar)) {
                entries++;
                bytes += Math.min(entry.getSize(), limits.bytes() + 1);
                if (entries > limits.entries() || bytes + headers.extended > limits.bytes()) {
                    throw tooLarge(entry, limits.entries() + " entries and " + (limits.bytes() >> 20) + " MiB");
                }
                if (isFileOrDirectory(entry)) {
                    visitor.visit(entry, tar);
                } else if (!limits.skipsLinks() || !(entry.isSymbolicLink() || entry.isLink())) {
                    throw new IOException("'" + entry.getName() + "' is not a regular file");
                }
                tar.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /** {@link TarArchiveEntry#isFile} is true of links and devices, too. */
    private static boolean isFileOrDirectory(TarArchiveEntry entry) {
        byte type = entry.getLinkFlag();
        return type == TarConstants.LF_DIR
                ? entry.getSize() == 0
                : (type == TarConstants.LF_NORMAL || type == TarConstants.LF_OLDNORM) && !entry.isSparse();
    }

    private static IOException tooLarge(TarArchiveEntry entry, String limit) {
        return new IOException("at '" + entry.getName() + "' the unpacked archive exceeds the package limit: " + limit);
    }

    /** Bounds the long names and extended headers of one entry, which the library holds in memory and reads recursively. */
    private static final class HeaderLimit extends FilterInputStream {
        private static final int MAX_BYTES = 128 << 10;

        /** Two records: the padding of the previous entry, and the header itself. */
        private static final int USUAL_BYTES = 2 * TarConstants.DEFAULT_RCDSIZE;

        /** The bytes of all extended headers so far, which count towards the size of the archive. */
        long extended;

        private long left = Long.MAX_VALUE;

        HeaderLimit(InputStream tar) {
            super(tar);
        }

        @Nullable
        TarArchiveEntry next(TarArchiveInputStream tar) throws IOException {
            left = MAX_BYTES;
            try {
                return tar.getNextEntry();
            } catch (IOException | RuntimeException e) {
                throw new IOException("it is not a tar archive: " + e.getMessage(), e);
            } finally {
                extended += Math.max(0, MAX_BYTES - left - USUAL_BYTES);
                left = Long.MAX_VALUE;
            }
        }

        @Override
        public int read() throws IOException {
            charge(1);
            return in.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            charge(Math.max(0, count));
            return count;
        }

        private void charge(int bytes) throws IOException {
            left -= bytes;
            if (left < 0) {
                throw new IOException("the headers of an entry exceed " + (MAX_BYTES >> 10) + " KiB");
            }
        }
    }
}
