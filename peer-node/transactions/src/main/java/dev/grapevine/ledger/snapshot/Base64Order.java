package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reorders the hashed keys of each collection by their base64 text, which is their order in CouchDB. The records arrive in the order of their
 * bytes, so those whose texts begin alike are consecutive. Each such group is sorted in memory and waits in a file for the end of its collection.
 */
final class Base64Order implements Closeable {
    /** This makes 4,096 groups. */
    private static final int GROUP_CHARACTERS = 2;

    private record Extent(long start, long end) {}

    /** Receives the records in their new order. */
    interface Target {
        void add(ByteString space, ByteString record) throws IOException;
    }

    private final FileChannel spool;
    private final Target target;
    private final Map<String, ByteString> group = new TreeMap<>();
    private final Map<String, Extent> spooled = new TreeMap<>();
    private String prefix = "";
    private ByteString collection = ByteString.EMPTY;

    Base64Order(Path directory, Target target) throws IOException {
        this.spool = FileChannel.open(
                Files.createTempFile(directory, "unsorted", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        this.target = target;
    }

    void add(ByteString space, ByteString keyHash, ByteString record) throws IOException {
        String text = Base64.getEncoder().encodeToString(keyHash.toByteArray());
        String start = text.substring(0, Math.min(text.length(), GROUP_CHARACTERS));
        if (!space.equals(collection)) {
            finish();
            collection = space;
        } else if (!start.equals(prefix)) {
            spoolGroup();
        }
        prefix = start;
        group.put(text, record);
    }

    private void spoolGroup() throws IOException {
        if (group.isEmpty()) {
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate(group.values().stream()
                .mapToInt(record -> Integer.BYTES + record.size())
                .sum());
        group.values().forEach(record -> record.copyTo(bytes.putInt(record.size())));
        group.clear();
        long start = spool.position();
        for (bytes.flip(); bytes.hasRemaining(); ) {
            spool.write(bytes);
        }
        spooled.put(prefix, new Extent(start, spool.position()));
    }

    /** Writes the records of the last collection. */
    void finish() throws IOException {
        spoolGroup();
        for (Extent extent : spooled.values()) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(extent.end() - extent.start()));
            while (bytes.hasRemaining()) {
                if (spool.read(bytes, extent.start() + bytes.position()) < 0) {
                    throw new IOException("the temporary file of a snapshot was truncated");
                }
            }
            for (bytes.flip(); bytes.hasRemaining(); ) {
                target.add(collection, ByteString.copyFrom(bytes, bytes.getInt()));
            }
        }
        spooled.clear();
        spool.truncate(0);
    }

    @Override
    public void close() throws IOException {
        spool.close();
    }
}
