package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Reads files out of a tar archive that is compressed with gzip. The archive comes over the network, so the work is bounded, and memory is
 * spent on the wanted files only.
 */
public final class Archive {
    private static final int BLOCK = 512;
    private static final int MAX_ENTRIES = 10_000;
    private static final long MAX_BYTES = 100L << 20;

    /** The wanted files are small or compressed themselves, so together they are at most so much larger than their archive. */
    private static final int MAX_GROWTH = 1 << 20;

    private static final int NAME_LENGTH = 100;
    private static final int SIZE = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final int PREFIX = 345;
    private static final int PREFIX_LENGTH = 155;

    /** The types of entries that are no files themselves: extended headers, long names and folders. */
    private static final String NO_FILES = "xgL5";

    private Archive() {}

    /** The file of a name, which may have {@code ./} in front. */
    public static Optional<ByteString> find(ByteString compressed, String name) throws IOException {
        return files(compressed, Set.of(name, "./" + name)).values().stream().findFirst();
    }

    /** The wanted files that the archive has, by name. Links and devices are refused. */
    static Map<String, ByteString> files(ByteString compressed, Set<String> wanted) throws IOException {
        Map<String, ByteString> files = new LinkedHashMap<>();
        try (DataInputStream archive = new DataInputStream(new GZIPInputStream(compressed.newInput()))) {
            long left = MAX_BYTES;
            long room = 2L * compressed.size() + MAX_GROWTH;
            byte[] header = new byte[BLOCK];
            for (int entries = 1; readHeader(archive, header); entries++) {
                long size = size(header);
                boolean keep = isFile(header) && wanted.contains(name(header));
                left -= size;
                room -= keep ? size : 0;
                if (left < 0 || room < 0 || entries > MAX_ENTRIES) {
                    throw new IOException("at '" + name(header) + "' the archive unpacks to more than a package may: "
                            + MAX_ENTRIES + " entries, " + MAX_BYTES
                            + " bytes, and for the files that are read twice the archive's size");
                }
                if (keep) {
                    byte[] content = new byte[(int) size];
                    archive.readFully(content);
                    files.put(name(header), ByteString.copyFrom(content));
                }
                archive.skipNBytes((keep ? 0 : size) + (BLOCK - size % BLOCK) % BLOCK);
            }
        } catch (EOFException e) {
            throw new IOException("the archive ends in the middle of a file", e);
        }
        return files;
    }

    private static boolean readHeader(InputStream archive, byte[] header) throws IOException {
        int read = archive.readNBytes(header, 0, BLOCK);
        if (read != 0 && read != BLOCK) {
            throw new EOFException();
        }
        return read == BLOCK && header[0] != 0;
    }

    private static long size(byte[] header) throws IOException {
        String octal = text(header, SIZE, SIZE_LENGTH).trim();
        if (!octal.matches("[0-7]+")) {
            throw new IOException("it is no tar archive");
        }
        return Long.parseLong(octal, 8);
    }

    private static boolean isFile(byte[] header) throws IOException {
        boolean regular = header[TYPE] == '0' || header[TYPE] == 0;
        if (!regular && NO_FILES.indexOf(header[TYPE]) < 0) {
            throw new IOException("'" + name(header) + "' is no regular file");
        }
        return regular;
    }

    private static String name(byte[] header) {
        String prefix = text(header, PREFIX, PREFIX_LENGTH);
        String name = text(header, 0, NAME_LENGTH);
        return prefix.isEmpty() || !text(header, MAGIC, 6).equals("ustar") ? name : prefix + "/" + name;
    }

    private static String text(byte[] header, int start, int length) {
        int end = start;
        while (end < start + length && header[end] != 0) {
            end++;
        }
        return new String(header, start, end - start, StandardCharsets.UTF_8);
    }
}
