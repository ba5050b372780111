package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.WrongUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;

/** Packs the address of a chaincode service, so that equal input gives an equal file and with it the same package id. */
public final class ServicePackage {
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

    private ServicePackage() {}

    /**
     * A package as {@code peer lifecycle chaincode install} takes it.
     *
     * @param connection the text of {@code connection.json}
     */
    public static ByteString of(String label, String connection) {
        return of(label, connection, new TreeMap<>());
    }

    /** The same with index definitions, by their paths below {@code META-INF}. */
    public static ByteString of(String label, String connection, SortedMap<String, ByteString> indexes) {
        String metadata = Json.line(Json.object().put("type", "ccaas").put("label", label));
        Map<String, ByteString> code = new LinkedHashMap<>();
        code.put("connection.json", ByteString.copyFromUtf8(connection));
        indexes.forEach((path, content) -> code.put("META-INF/" + path, content));
        Map<String, ByteString> files = new LinkedHashMap<>();
        files.put("metadata.json", ByteString.copyFromUtf8(metadata));
        files.put("code.tar.gz", pack(code));
        return pack(files);
    }

    /** A gzipped tar archive without times and owners. */
    static ByteString pack(Map<String, ByteString> files) {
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
            throw new WrongUsage("the path " + name + " is too long for a package");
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
