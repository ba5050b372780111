package dev.grapevine.chaincode.install;

import com.google.protobuf.ByteString;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Reads the regular files of a small tar archive, compressed with gzip. The archive comes over the network, so files and bytes are bounded. */
public final class Archive {
    private static final int BLOCK = 512;
    private static final int MAX_FILES = 1_000;
    private static final long MAX_BYTES = 100L << 20;

    private static final int NAME = 0;
    private static final int NAME_LENGTH = 100;
    private static final int SIZE = 124;
    private static final int SIZE_LENGTH = 12;
    private static final int TYPE = 156;
    private static final int PREFIX = 345;
    private static final int PREFIX_LENGTH = 155;

    private Archive() {}

    /** The files by their names. */
    public static Map<String, ByteString> files(ByteString compressed) throws IOException {
        Map<String, ByteString> files = new LinkedHashMap<>();
        try (DataInputStream archive = new DataInputStream(new GZIPInputStream(compressed.newInput()))) {
            long left = MAX_BYTES;
            byte[] header = new byte[BLOCK];
            while (readHeader(archive, header)) {
                long size = Long.parseLong(text(header, SIZE, SIZE_LENGTH).trim(), 8);
                left -= size;
                if (left < 0 || files.size() == MAX_FILES) {
                    throw new IOException("it holds more than " + MAX_FILES + " files or " + MAX_BYTES + " bytes");
                }
                char type = (char) header[TYPE];
                ByteString content = ByteString.copyFrom(archive.readNBytes((int) size));
                archive.skipNBytes((BLOCK - size % BLOCK) % BLOCK);
                if (type == '0' || type == 0) {
                    files.put(name(header), content);
                } else if (type != 'x' && type != 'g' && type != '5') {
                    throw new IOException("'" + name(header) + "' is no regular file");
                }
            }
        } catch (NumberFormatException e) {
            throw new IOException("it is no tar archive", e);
        }
        return files;
    }

    private static boolean readHeader(InputStream archive, byte[] header) throws IOException {
        int read = archive.readNBytes(header, 0, BLOCK);
        if (read != 0 && read != BLOCK) {
            throw new EOFException("it ends in the middle of a file");
        }
        return read == BLOCK && header[NAME] != 0;
    }

    private static String name(byte[] header) {
        String prefix = text(header, PREFIX, PREFIX_LENGTH);
        String name = text(header, NAME, NAME_LENGTH);
        return prefix.isEmpty() || !text(header, 257, 5).equals("ustar") ? name : prefix + "/" + name;
    }

    private static String text(byte[] header, int start, int length) {
        int end = start;
        while (end < start + length && header[end] != 0) {
            end++;
        }
        return new String(header, start, end - start, StandardCharsets.UTF_8);
    }
}
