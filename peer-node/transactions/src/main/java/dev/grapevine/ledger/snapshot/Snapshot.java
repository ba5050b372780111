package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.store.StoreView.CollectionsRecord;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.ledger.store.StoreView.Visitor;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * The files of a snapshot, found undamaged. The check says nothing about the files' author: compare {@link SnapshotMetadata#hash} with the
 * hash that another organisation reports.
 */
public final class Snapshot {
    private final Path folder;
    private final SnapshotMetadata metadata;
    private final LongConsumer loading;

    private Snapshot(Path folder, SnapshotMetadata metadata, LongConsumer loading) {
        this.folder = folder;
        this.metadata = metadata;
        this.loading = loading;
    }

    /** Reads the name of a snapshot's channel, without checking its data files. */
    public static ChannelId channelOf(Path folder) throws IOException {
        return SnapshotMetadata.read(folder).channel();
    }

    /** Returns the number of the block that follows a snapshot. It reads only the metadata. */
    public static long heightOf(Path folder) throws IOException {
        return SnapshotMetadata.read(folder).last().number() + 1;
    }

    /**
     * Reads all files once, to compare their hashes.
     *
     * @throws InvalidSnapshotException if anything is missing or damaged
     */
    public static Snapshot open(Path folder) throws IOException {
        return open(folder, bytes -> {}, bytes -> {});
    }

    /**
     * Opens a snapshot whose reads are watched. A listener may pause the reading, or end it with an exception.
     *
     * @param checking receives the size of each read of this method
     * @param loading receives the size of each later read
     */
    public static Snapshot open(Path folder, LongConsumer checking, LongConsumer loading) throws IOException {
        SnapshotMetadata metadata = SnapshotMetadata.read(folder);
        for (Map.Entry<String, String> file : metadata.files().entrySet()) {
            Path path = folder.resolve(file.getKey()).normalize();
            if (!folder.normalize().equals(path.getParent()) || !FileLookup.isRegularFile(path)) {
                throw new InvalidSnapshotException(
                        "the snapshot in " + folder + " lacks its file '" + file.getKey() + "'");
            }
            if (!hash(path, checking).equals(file.getValue())) {
                throw new InvalidSnapshotException(path + " is damaged: its hash is not the one in the metadata");
            }
        }
        return new Snapshot(folder, metadata, loading);
    }

    private static String hash(Path file, LongConsumer reads) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (InputStream content = new DigestInputStream(new WatchedInput(Files.newInputStream(file), reads), digest)) {
            content.transferTo(OutputStream.nullOutputStream());
        }
        return Hex.of(ByteString.copyFrom(digest.digest()));
    }

    Path directory() {
        return folder;
    }

    public SnapshotMetadata metadata() {
        return metadata;
    }

    void transactionIds(Visitor<ByteString> visitor) throws IOException {
        read(SnapshotWriter.TRANSACTION_IDS, (count, data) -> {
            for (long left = count.number(); left > 0; left--) {
                visitor.visit(data.bytes());
            }
        });
    }

    void collections(Visitor<CollectionsRecord> visitor) throws IOException {
        read(SnapshotWriter.COLLECTIONS, (count, data) -> {
            for (long left = count.number(); left > 0; left--) {
                visitor.visit(new CollectionsRecord(data.bytes(), data.bytes()));
            }
        });
    }

    public void publicState(Visitor<StateRecord> visitor) throws IOException {
        state(SnapshotWriter.PUBLIC_STATE, visitor);
    }

    void hashes(Visitor<StateRecord> visitor) throws IOException {
        state(SnapshotWriter.HASHES, visitor);
    }

    private void state(String name, Visitor<StateRecord> visitor) throws IOException {
        try (StateReader keys = reader(name)) {
            for (StateRecord next = keys.next(); next != null; next = keys.next()) {
                visitor.visit(next);
            }
        }
    }

    StateReader reader(String name) throws IOException {
        StateReader reader = new StateReader(name);
        try {
            if (has(name)) {
                reader.open(folder, loading);
            }
            return reader;
        } catch (IOException | RuntimeException e) {
            reader.close();
            throw e;
        }
    }

    /** Reads a data file by its metadata file. */
    private interface Reading {
        void read(RecordReader metadata, RecordReader data) throws IOException;
    }

    /** A snapshot omits files that would be empty. */
    private boolean has(String name) throws IOException {
        boolean counted = metadata.files().containsKey(name + ".metadata");
        if (metadata.files().containsKey(name + ".data") != counted) {
            throw new InvalidSnapshotException(
                    "the snapshot in " + folder + " has only one of " + name + ".data and " + name + ".metadata");
        }
        return counted;
    }

    private void read(String name, Reading reading) throws IOException {
        if (has(name)) {
            try (RecordReader counts = new RecordReader(folder.resolve(name + ".metadata"), loading);
                    RecordReader data = new RecordReader(folder.resolve(name + ".data"), loading)) {
                reading.read(counts, data);
                data.finish();
                counts.finish();
            }
        }
    }
}
