package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.ledger.form.KeyAccess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;

/** The private data that one transaction wrote to one collection: a serialised kvrwset.KVRWSet, whose bytes stay as they came. */
public final class PrivateSet {
    /** A set whose keys have all been purged. */
    public static final PrivateSet EMPTY = read(ByteString.EMPTY).orElseThrow();

    private final ByteString bytes;
    private final List<Write> writes;
    /** Hashes of the keys whose metadata was written, in their order. */
    private final List<ByteString> metadataKeys;

    /**
     * A key with its new value.
     *
     * @param keyHash what the block calls the key
     * @param value empty for a deletion
     * @param valueHash what the block says of the value
     */
    public record Write(ByteString keyHash, ByteString key, ByteString value, ByteString valueHash) {
        private static Write of(KeyAccess.Write plain) {
            ByteString value = plain.isDeletion() ? ByteString.EMPTY : plain.value();
            return new Write(Sha256.of(plain.key()), plain.key(), value, Sha256.of(value));
        }

        @Override
        public String toString() {
            return "a private write";
        }
    }

    private PrivateSet(ByteString bytes, KeyAccess access) {
        this.bytes = bytes;
        this.writes = access.writes().stream().map(Write::of).toList();
        this.metadataKeys = access.metadataWrites().stream()
                .map(write -> Sha256.of(write.key()))
                .toList();
    }

    /** Reads a set; empty if it is none. */
    public static Optional<PrivateSet> read(ByteString bytes) {
        return KeyAccess.ofPrivate(bytes).map(access -> new PrivateSet(bytes, access));
    }

    /** The set as other peers get it. */
    public ByteString bytes() {
        return bytes;
    }

    public List<Write> writes() {
        return writes;
    }

    /** The hashes of all keys in it, also of those whose metadata alone was written. */
    public Set<ByteString> keyHashes() {
        Set<ByteString> all = new HashSet<>(metadataKeys);
        writes.forEach(write -> all.add(write.keyHash()));
        return all;
    }

    /** The same set with nothing but the writes of certain keys, which are given by their hashes. */
    public PrivateSet only(Predicate<ByteString> kept) {
        return split(bytes, kept).flatMap(parts -> read(parts.kept())).orElseThrow();
    }

    /** The two parts of a write set, each of which is a serialised write set. */
    public record Parts(ByteString kept, ByteString dropped) {
        @Override
        public String toString() {
            return "the parts of a private write set";
        }
    }

    /**
     * Divides the writes of a set that has been {@linkplain #read read} before by the hashes of their keys, without decoding or hashing the
     * values. Fields other than writes are in neither part. Returns empty if the bytes are malformed.
     */
    public static Optional<Parts> split(ByteString set, Predicate<ByteString> isKept) {
        List<ByteString> kept = new ArrayList<>();
        List<ByteString> dropped = new ArrayList<>();
        FieldCursor fields = new FieldCursor(set);
        int keptFrom = 0;
        int end = 0;
        while (fields.next()) {
            ByteString field = fields.field();
            boolean isWrite =
                    fields.isBytes(KVRWSet.WRITES_FIELD_NUMBER) || fields.isBytes(KVRWSet.METADATA_WRITES_FIELD_NUMBER);
            if (!isWrite || !isKept.test(Sha256.of(keyOf(fields.value())))) {
                kept.add(set.substring(keptFrom, end));
                keptFrom = end + field.size();
                dropped.add(isWrite ? field : ByteString.EMPTY);
            }
            end += field.size();
        }
        kept.add(set.substring(keptFrom));
        return fields.isWellFormed()
                ? Optional.of(new Parts(ByteString.copyFrom(kept), ByteString.copyFrom(dropped)))
                : Optional.empty();
    }

    /** The writes of values and of metadata have their keys in the same field. If it is repeated, the last one counts. */
    private static ByteString keyOf(ByteString write) {
        ByteString key = ByteString.EMPTY;
        for (FieldCursor fields = new FieldCursor(write); fields.next(); ) {
            if (fields.isBytes(KVWrite.KEY_FIELD_NUMBER)) {
                key = fields.value();
            }
        }
        return key;
    }

    @Override
    public String toString() {
        return "private data with " + writes.size() + " writes";
    }
}
