package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Makes a stopped Go peer remove the values of deleted private keys, by adding them to the schedule that implements {@code blockToLive}. This works with
 * either state database, and for values that the Go peer has yet to commit.
 *
 * <p>A row of the schedule names the block that is due, the block that wrote some keys, and those keys with their hashes. The Go peer removes a
 * plain value if its version is of the writing block, and it does the same to the hash. The added rows have random bytes in place of the hashes,
 * so they cannot fork the Go peer's state even if it validates a transaction differently.
 *
 * <p>If a fork has gone undetected, the Go peer may be told to remove a value although only this peer found the
 * deletion valid.
 */
final class GoExpirySchedule {
    private static final int FIRST = 1;
    private static final int SECOND = 2;

    private final Path database;
    private final ByteString prefix;
    private final Set<Long> lifetimes;
    private final ScratchRows scratch;
    private final ScratchRows.Table occupiedRows;
    private final ScratchRows.Table scheduledValues;
    private final ScratchRows.Table addedRows;
    private final ScratchRows.Table addedKeys;

    /** @param lifetimes the {@code blockToLive} of all collections, from which the Go peer's own rows follow */
    GoExpirySchedule(Path database, ChannelId channel, Set<Long> lifetimes, ScratchRows scratch) {
        this.database = database;
        this.prefix = ByteString.copyFromUtf8(channel + "/0\0" + "1");
        this.lifetimes = lifetimes;
        this.scratch = scratch;
        this.occupiedRows = scratch.table();
        this.scheduledValues = scratch.table();
        this.addedRows = scratch.table();
        this.addedKeys = scratch.table();
    }

    /** Whether the database has a row that removes the value that a block has written. */
    boolean removes(Space collection, ByteString keyHash, long written) {
        return scheduledValues.get(value(collection, keyHash, written)).isPresent();
    }

    /** Schedules a removal for the first block in a range that has no row yet. A row is never replaced. */
    void add(Space collection, ByteString key, long written, long firstDue, long end) {
        for (long due = firstDue; due < end && key.isValidUtf8(); due++) {
            // The two block numbers have the encoding of a version.
            Height blocks = new Height(due, written);
            if (!isOfGoPeer(blocks) && occupiedRows.get(blocks.toBytes()).isEmpty()) {
                addedRows.put(blocks.toBytes(), ByteString.EMPTY);
                addedKeys.put(
                        blocks.toBytes().concat(ByteString.copyFrom(StateKeys.entry(collection, Sha256.of(key)))), key);
                return;
            }
        }
    }

    private boolean isOfGoPeer(Height blocks) {
        return lifetimes.contains(blocks.block() - blocks.transaction() - 1);
    }

    /** Writes the added rows, and reads them back. Fabric's offline commands delete the database, and then nothing can be scheduled. */
    void commit() throws IOException {
        if (addedRows.isEmpty() || !FileLookup.isRegularFile(database.resolve("CURRENT"))) {
            return;
        }
        try (AddedLog log = new AddedLog(database)) {
            addedRows.forEach(ByteString.EMPTY, (blocks, nothing) -> {
                try {
                    log.add(Map.of(prefix.concat(blocks), row(blocks)));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            log.commit();
        }
        load();
    }

    /** A row maps chaincodes to collections, and those to lists of keys with their hashes. */
    private ByteString row(ByteString blocks) {
        Map<ByteString, Map<ByteString, ByteString>> chaincodes = new HashMap<>();
        addedKeys.forEach(blocks, (entry, key) -> {
            Space collection = Space.ofQualifiedName(StateKeys.space(entry.toByteArray()));
            chaincodes
                    .computeIfAbsent(collection.namespace(), first -> new HashMap<>())
                    .merge(collection.collection(), pair(key, noHash()), ByteString::concat);
        });
        List<ByteString> row = new ArrayList<>();
        chaincodes.forEach((chaincode, collections) -> row.add(pair(
                chaincode,
                ByteString.copyFrom(collections.entrySet().stream()
                        .map(collection -> pair(collection.getKey(), collection.getValue()))
                        .toList()))));
        return ByteString.copyFrom(row);
    }

    private static ByteString noHash() {
        return ByteString.copyFromUtf8(UUID.randomUUID().toString());
    }

    /** An element of a map or of a list of keys. Both are the first field of their message, and have two fields. */
    private static ByteString pair(ByteString first, ByteString second) {
        return Fields.serialise(FIRST, Fields.serialise(FIRST, first).concat(Fields.serialise(SECOND, second)));
    }

    private static List<Map.Entry<ByteString, ByteString>> pairs(ByteString message) {
        List<Map.Entry<ByteString, ByteString>> pairs = new ArrayList<>();
        for (FieldCursor elements = new FieldCursor(message); elements.next(); ) {
            Map<Integer, ByteString> parts = new HashMap<>();
            for (FieldCursor fields = new FieldCursor(bytes(elements)); fields.next(); ) {
                parts.put(fields.number(), bytes(fields));
            }
            pairs.add(Map.entry(
                    parts.getOrDefault(FIRST, ByteString.EMPTY), parts.getOrDefault(SECOND, ByteString.EMPTY)));
        }
        return pairs;
    }

    private static ByteString bytes(FieldCursor field) {
        if (field.wireType() != FieldCursor.BYTES) {
            throw new IllegalArgumentException("a field of the schedule has the wrong type");
        }
        return field.value();
    }

    /** Reads the rows that are in the database. */
    void load() throws IOException {
        LevelDbFiles.readCurrent(database, prefix, scratch, UnaryOperator.identity(), (key, row) -> {
            Height blocks = Height.parse(key);
            if (!isOfGoPeer(blocks)) {
                occupiedRows.put(blocks.toBytes(), ByteString.EMPTY);
                note(row, blocks.transaction());
            }
        });
    }

    private void note(ByteString row, long written) {
        for (var chaincode : pairs(row)) {
            for (var collection : pairs(chaincode.getValue())) {
                Space space = new Space(chaincode.getKey(), collection.getKey());
                pairs(collection.getValue())
                        .forEach(key ->
                                scheduledValues.put(value(space, Sha256.of(key.getKey()), written), ByteString.EMPTY));
            }
        }
    }

    private static ByteString value(Space collection, ByteString keyHash, long written) {
        return ByteString.copyFrom(StateKeys.entry(collection, keyHash))
                .concat(ByteString.copyFrom(Keys.number(written)));
    }
}
