package dev.grapevine.chaincode.deploy;

import com.google.protobuf.ByteString;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Writes chaincode packages. Equal input gives an equal file, and so the same package ID. */
public final class PackageFile {
    private static final int BLOCK = 512;
    private static final int MODE = 100;
    private static final int SIZE = 124;
    private static final int TIME = 136;
    private static final int CHECKSUM = 148;
    private static final int TYPE = 156;
    private static final int MAGIC = 257;
    private static final int DIRECTORY = 345;
    private static final int NAME_BYTES = 100;
    private static final int DIRECTORY_BYTES = 155;

    private PackageFile() {}

    /**
     * Returns a package as {@code peer lifecycle chaincode install} takes it.
     *
     * @param metadata the text of {@code metadata.json}
     * @param indexes the index definitions, by their paths below {@code META-INF}
     * @throws IllegalArgumentException if a path is too long
     */
    public static ByteString of(
            String metadata, Map<String, ByteString> sources, SortedMap<String, ByteString> indexes) {
        Map<String, ByteString> code = new LinkedHashMap<>(new TreeMap<>(sources));
        indexes.forEach((path, content) -> code.put("META-INF/" + path, content));
        Map<String, ByteString> files = new LinkedHashMap<>();
        files.put("metadata.json", ByteString.copyFromUtf8(metadata));
        files.put("code.tar.gz", pack(code));
        return pack(files);
    }

    /** Reads the index definitions in a {@code META-INF} directory, which need not exist. */
    public static SortedMap<String, ByteString> indexesIn(Path metaInf) throws IOException {
        SortedMap<String, ByteString> files = new TreeMap<>();
        Path database = metaInf.resolve("statedb");
        try (Stream<Path> all = Files.isDirectory(database) ? Files.walk(database) : Stream.empty()) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(
                        metaInf.relativize(file).toString().replace(File.separatorChar, '/'),
                        ByteString.copyFrom(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    /** A gzipped tar archive without times and owners. */
    public static ByteString pack(Map<String, ByteString> files) {
        ByteString.Output packed = ByteString.newOutput();
        try (GZIPOutputStream archive = new GZIPOutputStream(packed)) {
            for (Map.Entry<String, ByteString> file : files.entrySet()) {
                archive.write(header(file.getKey(), file.getValue().size()));
                file.getValue().writeTo(archive);
                archive.write(new byte[(BLOCK - file.getValue().size() % BLOCK) % BLOCK]);
            }
            archive.write(new byte[2 * BLOCK]);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
        return packed.toByteString();
    }

    private static byte[] header(String name, int size) {
        byte[] header = new byte[BLOCK];
        // A long path is split at a slash: its directory goes into a field of its own.
        int slash = utf8(name).length > NAME_BYTES ? name.lastIndexOf('/') : -1;
        String directory = name.substring(0, Math.max(0, slash));
        if (utf8(directory).length > DIRECTORY_BYTES || utf8(name.substring(slash + 1)).length > NAME_BYTES) {
            throw new IllegalArgumentException("the path " + name + " is too long for a package");
        }
        put(header, 0, name.substring(slash + 1));
        put(header, DIRECTORY, directory);
        put(header, MODE, "0000644");
        put(header, SIZE, String.format("%011o", size));
        put(header, TIME, "00000000000");
        put(header, CHECKSUM, "        ");
        header[TYPE] = '0';
        put(header, MAGIC, "ustar\00000");
        int sum = 0;
        for (byte each : header) {
            sum += Byte.toUnsignedInt(each);
        }
        put(header, CHECKSUM, String.format("%06o\0 ", sum));
        return header;
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void put(byte[] header, int start, String text) {
        byte[] bytes = utf8(text);
        System.arraycopy(bytes, 0, header, start, bytes.length);
    }
}
