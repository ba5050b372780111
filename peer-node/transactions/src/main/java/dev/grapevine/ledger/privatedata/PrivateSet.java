package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.ledger.form.KeyAccess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;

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
        Iterator<ByteString> written = writes.stream().map(Write::keyHash).iterator();
        Iterator<ByteString> described = metadataKeys.iterator();
        List<ByteString> rest = new ArrayList<>();
        FieldCursor fields = new FieldCursor(bytes);
        while (fields.next()) {
            boolean stays = fields.wireType() == FieldCursor.BYTES
                    && switch (fields.number()) {
                        case KVRWSet.WRITES_FIELD_NUMBER -> kept.test(written.next());
                        case KVRWSet.METADATA_WRITES_FIELD_NUMBER -> kept.test(described.next());
                        default -> false;
                    };
            if (stays) {
                rest.add(fields.field());
            }
        }
        return read(ByteString.copyFrom(rest)).orElseThrow();
    }

    @Override
    public String toString() {
        return "private data with " + writes.size() + " writes";
    }
}
