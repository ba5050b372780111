package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads either the public keys or the hashed keys of a snapshot, one at a time. */
final class StateReader implements Closeable {
    private final String name;
    private @Nullable RecordReader sections;
    private @Nullable RecordReader data;
    private long sectionsLeft;
    private long keysLeft;
    private ByteString space = ByteString.EMPTY;

    /** The reader has no keys until it is opened, because a snapshot omits files that would be empty. */
    StateReader(String name) {
        this.name = name;
    }

    void open(Path folder, LongConsumer reads) throws IOException {
        sections = new RecordReader(folder.resolve(name + ".metadata"), reads);
        sectionsLeft = sections.number();
        data = new RecordReader(folder.resolve(name + ".data"), reads);
    }

    /** Returns the next key, or null after the last one. */
    @Nullable
    StateRecord next() throws IOException {
        if (sections == null || data == null) {
            return null;
        }
        while (keysLeft <= 0) {
            if (sectionsLeft <= 0) {
                data.finish();
                sections.finish();
                return null;
            }
            sectionsLeft--;
            space = sections.bytes();
            if (Space.ofQualifiedName(space).isPublic() != name.equals(SnapshotWriter.PUBLIC_STATE)) {
                throw new InvalidSnapshotException(
                        "keys of '" + space.toStringUtf8() + "' do not belong into " + name + ".data");
            }
            keysLeft = sections.number();
        }
        keysLeft--;
        return parse(space, data.bytes());
    }

    static StateRecord parse(ByteString space, ByteString serialised) throws InvalidSnapshotException {
        ByteString[] fields = {ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY
        };
        FieldCursor cursor = new FieldCursor(serialised);
        while (cursor.next()) {
            if (cursor.wireType() == FieldCursor.BYTES && cursor.number() < fields.length) {
                fields[cursor.number()] = cursor.value();
            }
        }
        if (!cursor.isWellFormed()) {
            throw new InvalidSnapshotException("a key of " + space.toStringUtf8() + " does not parse");
        }
        try {
            return new StateRecord(space, fields[1], new StateEntry(fields[2], fields[3], Height.parse(fields[4])));
        } catch (IllegalArgumentException e) {
            throw new InvalidSnapshotException(
                    "a key of " + space.toStringUtf8() + " has no version: " + e.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        try (RecordReader first = sections;
                RecordReader second = data) {
            sections = null;
            data = null;
        }
    }
}
