package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys and values of the tables of private data. */
public final class PrivateRows {
    /** The notes of pushed sets come before all sets, so that they can be read without the sets. */
    private static final byte NOTE = 0;

    private static final byte SET = 1;
    private static final byte EMBARGO = 2;

    /** Length of a place in a row. */
    public static final int PLACE_BYTES = Long.BYTES + Integer.BYTES;

    private PrivateRows() {}

    /** The value of a mention where a key was purged: no earlier set may bring the key back. */
    public static byte[] purged() {
        return new byte[] {1};
    }

    /** The beginning of the notes of all pushed sets. */
    public static byte[] notes() {
        return new byte[] {NOTE};
    }

    /** The beginning of the notes of the sets that were pushed for a transaction. */
    public static byte[] notes(ByteString transaction) {
        return join(notes(), Keys.transaction(transaction));
    }

    /** The key of the note of a set with this hash; with an empty hash, the beginning of all notes for the collection. */
    public static byte[] note(ByteString transaction, Space collection, ByteString hash) {
        return join(notes(transaction), StateKeys.entry(collection, hash));
    }

    /** The collection in the key of a note. */
    public static Space collectionOfNote(byte[] note) {
        int start = 1 + Integer.BYTES + ByteBuffer.wrap(note).getInt(1);
        return Space.ofQualifiedName(ByteString.copyFrom(note, start, note.length - start - 1 - Sha256.LENGTH));
    }

    /** Whether some bytes have the form of the key of a note. */
    public static boolean isNote(byte[] key) {
        int room = key.length - 1 - Integer.BYTES - 1 - Sha256.LENGTH;
        return room > 0 && Integer.compareUnsigned(ByteBuffer.wrap(key).getInt(1), room) < 0;
    }

    /** The transaction ID in the key of a note. */
    public static ByteString transactionOfNote(byte[] note) {
        return ByteString.copyFrom(
                note, 1 + Integer.BYTES, ByteBuffer.wrap(note).getInt(1));
    }

    /** The key of a pushed set's bytes, by the key of its note. */
    public static byte[] pushed(byte[] note) {
        byte[] set = note.clone();
        set[0] = SET;
        return set;
    }

    /** The key of the height below which a pushed set is given to nobody, by the key of its note or its bytes. */
    public static byte[] embargo(byte[] note) {
        byte[] row = note.clone();
        row[0] = EMBARGO;
        return row;
    }

    public static byte[] join(byte[] start, byte[] end) {
        return ByteBuffer.allocate(start.length + end.length)
                .put(start)
                .put(end)
                .array();
    }

    /** The key of the set that a committed transaction wrote to a collection. */
    public static byte[] set(SetId set) {
        return join(place(set.place()), set.collection().qualifiedName().toByteArray());
    }

    /** Whether bytes from a damaged file have the form of such a key. No chain has 2<sup>30</sup> blocks. */
    public static boolean isSet(byte[] key) {
        return key.length > PLACE_BYTES && Long.compareUnsigned(Keys.number(key), 1L << 30) < 0;
    }

    /** The set that such a key names. */
    public static SetId set(byte[] key) {
        ByteBuffer row = ByteBuffer.wrap(key);
        return new SetId(new Height(row.getLong(), row.getInt()), Space.ofQualifiedName(ByteString.copyFrom(row)));
    }

    /** The write set that a row holds, or of which it is a mention; empty for any other row. */
    public static Optional<SetId> setNamedBy(Table table, byte[] key, byte[] value) {
        if (table == Table.PRIVATE_SETS) {
            return Optional.of(set(key));
        }
        return table == Table.PRIVATE_KEYS
                        && value.length == 0
                        && StateKeys.key(key).size() >= PLACE_BYTES
                ? Optional.of(new SetId(placeOfMention(key), Space.ofQualifiedName(StateKeys.space(key))))
                : Optional.empty();
    }

    /** The beginning of the keys of a transaction's sets. */
    public static byte[] place(Height place) {
        return ByteBuffer.allocate(PLACE_BYTES)
                .putLong(place.block())
                .putInt((int) place.transaction())
                .array();
    }

    /** The row that removes a set with a block. */
    public static byte[] expiry(long due, SetId set) {
        return join(Keys.number(due), set(set));
    }

    /** The set that such a row removes. */
    public static SetId expiring(byte[] expiry) {
        return set(Arrays.copyOfRange(expiry, Long.BYTES, expiry.length));
    }

    /** The row that says that a set, stored or missing, names a key, or that a transaction purges the key. Such rows follow the key's value. */
    public static byte[] mention(Space collection, ByteString keyHash, Height place) {
        return join(StateKeys.entry(collection, keyHash), place(place));
    }

    /** Whether a row that begins with the key of a value's row is one of that key's mentions. */
    public static boolean isMention(byte[] row, byte[] ofValue) {
        return row.length == ofValue.length + PLACE_BYTES && TableRows.beginsWith(row, ofValue);
    }

    public static boolean isPurgeMark(TableRows.Row mention) {
        return mention.value().equals(UnsafeByteOperations.unsafeWrap(purged()));
    }

    /** Such a row for the same key at another place. */
    public static byte[] mentionAt(byte[] row, Height place) {
        return join(Arrays.copyOf(row, row.length - PLACE_BYTES), place(place));
    }

    /** The place in such a row. */
    public static Height placeOfMention(byte[] row) {
        return StateKeys.place(row);
    }

    /** A plain key and its value. */
    public static byte[] value(ByteString key, ByteString value) {
        return ByteBuffer.allocate(Integer.BYTES + key.size() + value.size())
                .putInt(key.size())
                .put(key.asReadOnlyByteBuffer())
                .put(value.asReadOnlyByteBuffer())
                .array();
    }

    /** Whether some bytes have the form of such a row. */
    public static boolean isValue(byte[] row) {
        return row.length > Integer.BYTES
                && Integer.compareUnsigned(ByteBuffer.wrap(row).getInt(), row.length - Integer.BYTES) < 0;
    }

    /** The plain key of such a row. */
    public static ByteString keyOf(byte[] row) {
        return ByteString.copyFrom(row, Integer.BYTES, ByteBuffer.wrap(row).getInt());
    }

    /** Whether such a row has the value of a hash in the state. */
    public static boolean matches(byte @Nullable [] row, @Nullable StateEntry hashed) {
        if (row == null || hashed == null || !isValue(row)) {
            return false;
        }
        int start = Integer.BYTES + ByteBuffer.wrap(row).getInt();
        return Sha256.of(UnsafeByteOperations.unsafeWrap(row, start, row.length - start))
                .equals(hashed.value());
    }

    /** The value of such a row. */
    public static ByteString valueOf(byte[] row) {
        int start = Integer.BYTES + ByteBuffer.wrap(row).getInt();
        return ByteString.copyFrom(row, start, row.length - start);
    }
}
