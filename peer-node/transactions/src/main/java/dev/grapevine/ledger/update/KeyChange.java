package dev.grapevine.ledger.update;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateEntry;
import org.jspecify.annotations.Nullable;

/**
 * The change of one key by one transaction. Honest endorsers write a key's value once and its metadata once. Where a key is repeated,
 * Fabric adds up the marks of its writes in a byte, instead of joining them, and goes by the sum.
 *
 * @param marks the sum of the marks
 * @param value the last value that was written, if any
 * @param metadata the last metadata that was written, if any
 */
record KeyChange(
        byte marks, @Nullable ByteString value, @Nullable ByteString metadata) {
    private static final byte VALUE = 1;
    private static final byte METADATA = 2;
    private static final byte METADATA_REMOVAL = 4;
    private static final byte DELETION = 8;

    static KeyChange of(KeyAccess.Write write) {
        return write.isDeletion() ? new KeyChange(DELETION, null, null) : new KeyChange(VALUE, write.value(), null);
    }

    static KeyChange of(KeyAccess.MetadataWrite write) {
        return new KeyChange(write.metadata() == null ? METADATA_REMOVAL : METADATA, null, write.metadata());
    }

    KeyChange then(KeyChange next) {
        return new KeyChange(
                (byte) (marks + next.marks),
                next.value == null ? value : next.value,
                next.metadata == null ? metadata : next.metadata);
    }

    boolean isDeletion() {
        return (marks & DELETION) != 0;
    }

    /** Whether the key's new state follows from this alone. */
    boolean isComplete() {
        return (marks & VALUE) != 0 && (marks & (METADATA | METADATA_REMOVAL)) != 0;
    }

    /** Whether a new value goes with the metadata that the key has. */
    boolean keepsMetadata() {
        return (marks & ~VALUE) == 0;
    }

    /**
     * The key's new state; null if the change comes to nothing: metadata alone does not make a key.
     *
     * @param before the key's state before the transaction, needed unless the change {@linkplain #isComplete is complete}
     */
    @Nullable
    StateEntry applyTo(@Nullable StateEntry before, Height version) {
        ByteString kept = before == null ? ByteString.EMPTY : before.metadata();
        ByteString written = metadata == null ? ByteString.EMPTY : metadata;
        if (isComplete() || keepsMetadata()) {
            return value == null ? null : new StateEntry(value, keepsMetadata() ? kept : written, version);
        }
        return before == null || before.isDeletion() ? null : new StateEntry(before.value(), written, version);
    }
}
