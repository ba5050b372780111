package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A data file of a snapshot and the metadata file that counts what is in it. Without any records there are none of the two. */
final class DataFile implements AutoCloseable {
    private final Path folder;
    private final String name;
    private final Map<ByteString, Long> counts = new LinkedHashMap<>();
    private @Nullable SnapshotFile data;

    DataFile(Path folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    /**
     * Adds a record.
     *
     * @param section under which the record is counted; records of one section are consecutive
     * @param parts the record's fields, each written behind its length
     */
    void add(ByteString section, ByteString... parts) throws IOException {
        if (data == null) {
            data = new SnapshotFile(folder.resolve(name + ".data"));
        }
        counts.merge(section, 1L, Long::sum);
        for (ByteString part : parts) {
            data.write(part);
        }
    }

    /**
     * Writes the metadata file and makes both durable.
     *
     * @param bySection whether it names the sections with their counts, or only has the number of all records
     * @param hashes takes the hashes of both files under their names
     */
    void finish(boolean bySection, Map<String, String> hashes) throws IOException {
        if (data == null) {
            return;
        }
        hashes.put(name + ".data", data.finish());
        String metadataName = name + ".metadata";
        try (SnapshotFile metadata = new SnapshotFile(folder.resolve(metadataName))) {
            if (bySection) {
                metadata.write(counts.size());
                for (Map.Entry<ByteString, Long> section : counts.entrySet()) {
                    metadata.write(section.getKey());
                    metadata.write(section.getValue());
                }
            } else {
                metadata.write(counts.values().iterator().next());
            }
            hashes.put(metadataName, metadata.finish());
        }
    }

    @Override
    public void close() throws IOException {
        if (data != null) {
            data.close();
        }
    }
}
