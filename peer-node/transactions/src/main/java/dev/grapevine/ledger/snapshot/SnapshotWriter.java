package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the files of a snapshot as a Go peer writes them, byte for byte. */
public final class SnapshotWriter {
    static final String SIGNABLE = "_snapshot_signable_metadata.json";
    static final String ADDITIONAL = "_snapshot_additional_metadata.json";
    static final String TRANSACTION_IDS = "txids";
    static final String COLLECTIONS = "confighistory";
    static final String PUBLIC_STATE = "public_state";
    static final String HASHES = "private_state_hashes";

    private SnapshotWriter() {}

    /**
     * Writes a snapshot. That of a peer with CouchDB has its values in normal form, and its hashes in another order.
     *
     * @param folder is created if need be, and must not hold a snapshot
     * @param last the last block that is worked into {@code view}
     * @param rules decide the normal form
     * @return the hash that stands for the whole snapshot, in hexadecimal
     */
    public static String write(
            Path folder, ChannelId channel, LastBlock last, StoreView view, StateDatabase database, FabricRules rules)
            throws IOException {
        boolean couchDb = database == StateDatabase.COUCHDB;
        Files.createDirectories(folder);
        Map<String, String> hashes = new TreeMap<>();
        try (DataFile ids = new DataFile(folder, TRANSACTION_IDS);
                DataFile collections = new DataFile(folder, COLLECTIONS)) {
            view.transactionIds(id -> ids.add(ByteString.EMPTY, id));
            view.collections(entry -> collections.add(ByteString.EMPTY, entry.key(), entry.definition()));
            ids.finish(false, hashes);
            collections.finish(false, hashes);
        }
        writeState(folder, view, couchDb, JsonLibrary.of(rules), hashes);
        String signable = signable(channel, last, hashes, couchDb ? "CouchDB" : "SimpleKeyValueDB");
        String hash = Hex.of(Sha256.of(ByteString.copyFromUtf8(signable)));
        write(folder.resolve(SIGNABLE), signable);
        write(folder.resolve(ADDITIONAL), """
            {
                "snapshot_hash": "%s",
                "last_block_commit_hash": "%s"
            }\
            """.formatted(
                        hash, Hex.of(view.savepoint().commitHash())));
        return hash;
    }

    private static void write(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    private static void writeState(
            Path folder, StoreView view, boolean couchDb, JsonLibrary library, Map<String, String> files)
            throws IOException {
        try (DataFile open = new DataFile(folder, PUBLIC_STATE);
                DataFile hashed = new DataFile(folder, HASHES);
                Base64Order reordered = new Base64Order(folder, hashed::add)) {
            view.entries(next -> {
                ByteString value = next.entry().value();
                if (Space.ofQualifiedName(next.space()).isPublic()) {
                    open.add(next.space(), record(next, couchDb ? Document.normalForm(value, library) : value));
                } else if (couchDb) {
                    reordered.add(next.space(), next.key(), record(next, value));
                } else {
                    hashed.add(next.space(), record(next, value));
                }
            });
            reordered.finish();
            open.finish(true, files);
            hashed.finish(true, files);
        }
    }

    /** A message of bytes: key, value, metadata, version. */
    static ByteString record(StoreView.StateRecord row, ByteString value) {
        StateEntry entry = row.entry();
        return field(1, row.key())
                .concat(field(2, value))
                .concat(field(3, entry.metadata()))
                .concat(field(4, entry.version().toBytes()));
    }

    private static ByteString field(int number, ByteString value) {
        return value.isEmpty() ? value : Fields.serialise(number, value);
    }

    private static String signable(ChannelId channel, LastBlock last, Map<String, String> files, String database) {
        return """
            {
                "channel_name": "%s",
                "last_block_number": %s,
                "last_block_hash": "%s",
                "previous_block_hash": "%s",
                "snapshot_files_raw_hashes": {
            %s
                },
                "state_db_type": "%s"
            }\
            """.formatted(
                        channel,
                        Long.toUnsignedString(last.number()),
                        Hex.of(last.hash()),
                        Hex.of(last.previousHash()),
                        files.entrySet().stream()
                                .map(file -> "        \"" + file.getKey() + "\": \"" + file.getValue() + "\"")
                                .collect(Collectors.joining(",\n")),
                        database);
    }
}
