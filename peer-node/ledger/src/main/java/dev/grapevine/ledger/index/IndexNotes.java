package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.IndexCatalog.Declaration;
import dev.grapevine.ledger.query.IndexDefinition;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.ledger.statedb.StateWrite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * The rows about indexes in the table of notes: each chaincode's declaration, each index that commits maintain, and how far its build has come.
 * They all survive a rebuild of the state.
 */
final class IndexNotes {
    private static final ByteString DECLARATION = ByteString.copyFromUtf8("index-declaration/");
    private static final ByteString MAINTAINED = ByteString.copyFromUtf8("index-maintained/");
    private static final ByteString BUILD = ByteString.copyFromUtf8("index-build/");

    private IndexNotes() {}

    static Map<String, Declaration> declarations(RocksTables open) throws RocksDBException {
        Map<String, Declaration> declarations = new HashMap<>();
        TableRows.each(open, Table.NOTES, DECLARATION.toByteArray(), (key, row) -> {
            List<ByteString> fields = split(row);
            List<IndexCatalog.Index> indexes = new ArrayList<>();
            for (int at = 2; at < fields.size(); at += 2) {
                indexes.add(new IndexCatalog.Index(
                        fields.get(at).toStringUtf8(), IndexDefinition.parse(fields.get(at + 1))));
            }
            declarations.put(
                    ByteString.copyFrom(key).substring(DECLARATION.size()).toStringUtf8(),
                    new Declaration(
                            Long.parseLong(fields.get(0).toStringUtf8()),
                            fields.get(1).toStringUtf8(),
                            0,
                            indexes));
        });
        return declarations;
    }

    static void declare(StateWrite write, String chaincode, Declaration declaration) throws RocksDBException {
        List<ByteString> fields = new ArrayList<>();
        fields.add(ByteString.copyFromUtf8(Long.toString(declaration.sequence())));
        fields.add(ByteString.copyFromUtf8(declaration.packageId()));
        for (IndexCatalog.Index index : declaration.indexes()) {
            fields.add(ByteString.copyFromUtf8(index.collection()));
            fields.add(index.definition().source());
        }
        put(write, DECLARATION.concat(ByteString.copyFromUtf8(chaincode)), join(fields));
    }

    /** The indexes that commits maintain, complete or not. */
    static List<StoredIndex> maintained(RocksTables open) throws RocksDBException {
        List<StoredIndex> indexes = new ArrayList<>();
        TableRows.each(open, Table.NOTES, MAINTAINED.toByteArray(), (key, row) -> {
            List<ByteString> fields = split(row);
            indexes.add(StoredIndex.withId(
                    ByteString.copyFrom(key).substring(MAINTAINED.size()),
                    new Space(fields.get(0), fields.get(1)),
                    fields.get(2).isEmpty() ? IndexDefinition.PRIMARY : IndexDefinition.parse(fields.get(2))));
        });
        return indexes;
    }

    /** Notes a new index, whose build begins with the first key. */
    static void add(StateWrite write, StoredIndex index) throws RocksDBException {
        Space space = index.space();
        put(
                write,
                MAINTAINED.concat(index.id()),
                join(List.of(
                        space.namespace(),
                        space.collection(),
                        index.definition().source())));
        advance(write, index, Optional.of(ByteString.EMPTY));
    }

    static void remove(StateWrite write, StoredIndex index) throws RocksDBException {
        write.batch()
                .delete(
                        write.open().of(Table.NOTES),
                        MAINTAINED.concat(index.id()).toByteArray());
        advance(write, index, Optional.empty());
    }

    /** The {@linkplain ValueRows#position position} of the first row that the build has not read; empty if the index is complete. */
    static Optional<ByteString> unbuiltFrom(RocksTables open, StoredIndex index) throws RocksDBException {
        return Optional.ofNullable(TableRows.get(
                        open, Table.NOTES, BUILD.concat(index.id()).toByteArray()))
                .map(ByteString::copyFrom);
    }

    /** @param position as {@link #unbuiltFrom} */
    static void advance(StateWrite write, StoredIndex index, Optional<ByteString> position) throws RocksDBException {
        if (position.isPresent()) {
            put(write, BUILD.concat(index.id()), position.get().toByteArray());
        } else {
            write.batch()
                    .delete(
                            write.open().of(Table.NOTES),
                            BUILD.concat(index.id()).toByteArray());
        }
    }

    /** Whether a snapshot has all entries of an index. */
    static boolean isComplete(StateSnapshot snapshot, StoredIndex index) {
        return snapshot.get(Table.NOTES, MAINTAINED.concat(index.id()).toByteArray())
                        .isPresent()
                && snapshot.get(Table.NOTES, BUILD.concat(index.id()).toByteArray())
                        .isEmpty();
    }

    private static void put(StateWrite write, ByteString key, byte[] value) throws RocksDBException {
        write.batch().put(write.open().of(Table.NOTES), key.toByteArray(), value);
    }

    /** Each field behind its length. */
    private static byte[] join(List<ByteString> fields) {
        ByteBuffer row = ByteBuffer.allocate(
                fields.stream().mapToInt(field -> Integer.BYTES + field.size()).sum());
        fields.forEach(field -> field.copyTo(row.putInt(field.size())));
        return row.array();
    }

    private static List<ByteString> split(byte[] row) {
        List<ByteString> fields = new ArrayList<>();
        for (ByteBuffer rest = ByteBuffer.wrap(row); rest.hasRemaining(); ) {
            fields.add(ByteString.copyFrom(rest, rest.getInt()));
        }
        return fields;
    }
}
