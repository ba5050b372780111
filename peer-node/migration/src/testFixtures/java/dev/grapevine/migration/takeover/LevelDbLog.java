package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.CRC32C;

/** Writes a LevelDB that consists of one log with one write batch. */
public final class LevelDbLog {
    private static final int HEADER = 7;
    private static final int FRAGMENT = (32 << 10) - HEADER;

    private LevelDbLog() {}

    public static void write(Path database, Map<ByteString, ByteString> rows) throws IOException {
        byte[] batch = batch(rows);
        try (OutputStream log =
                Files.newOutputStream(Files.createDirectories(database).resolve("000001.log"))) {
            for (int at = 0; at < batch.length; at += FRAGMENT) {
                int length = Math.min(FRAGMENT, batch.length - at);
                boolean last = at + length == batch.length;
                // The types of fragments are 1 for a whole batch, and 2, 3 and 4 for its first, middle and last parts.
                byte type = (byte) (at == 0 ? (last ? 1 : 2) : (last ? 4 : 3));
                CRC32C crc = new CRC32C();
                crc.update(type);
                crc.update(batch, at, length);
                log.write(ByteBuffer.allocate(HEADER)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8)
                        .putShort((short) length)
                        .put(type)
                        .array());
                log.write(batch, at, length);
            }
        }
    }

    private static byte[] batch(Map<ByteString, ByteString> rows) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream batch = CodedOutputStream.newInstance(bytes);
        batch.writeFixed64NoTag(1);
        batch.writeFixed32NoTag(rows.size());
        for (Map.Entry<ByteString, ByteString> row : rows.entrySet()) {
            batch.writeRawByte(1);
            batch.writeBytesNoTag(row.getKey());
            batch.writeBytesNoTag(row.getValue());
        }
        batch.flush();
        return bytes.toByteArray();
    }
}
