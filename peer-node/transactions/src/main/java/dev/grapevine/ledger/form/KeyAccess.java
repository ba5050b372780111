package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of single keys of one space. The messages for hashed keys have the same form as those for public ones.
 *
 * @param privateHash SHA-256 of the private data that was written to a collection; empty for public keys, and where nothing was written
 */
public record KeyAccess(
        Space space, List<Read> reads, List<Write> writes, List<MetadataWrite> metadataWrites, ByteString privateHash) {
    static final MessageType PUBLIC = MessageType.of(KVRWSet.getDescriptor());
    static final MessageType HASHED = MessageType.of(HashedRWSet.getDescriptor());

    private static final ByteString HASH_OF_NOTHING = Sha256.of(ByteString.EMPTY);

    /**
     * A key that was read.
     *
     * @param version of the entry that was found; null if the key did not exist
     */
    public record Read(ByteString key, @Nullable Height version) {
        static Read of(Fields read) {
            return of(read, MistypedMessages.asInV3());
        }

        static Read of(Fields read, MistypedMessages mistyped) {
            Fields version = mistyped.message(read, KVRead.VERSION_FIELD_NUMBER);
            return new Read(
                    read.bytes(KVRead.KEY_FIELD_NUMBER),
                    version == null
                            ? null
                            : new Height(
                                    version.number(Version.BLOCK_NUM_FIELD_NUMBER),
                                    version.number(Version.TX_NUM_FIELD_NUMBER)));
        }
    }

    /**
     * A key that was written.
     *
     * @param value as it came
     * @param isDeletion whether that deletes the key: the state holds no empty values
     * @param isPurge whether the key is to be forgotten wherever it was written before, too; only a hashed key can be
     */
    public record Write(ByteString key, ByteString value, boolean isDeletion, boolean isPurge) {
        static Write of(Fields write) {
            ByteString value = write.bytes(KVWrite.VALUE_FIELD_NUMBER);
            return new Write(
                    write.bytes(KVWrite.KEY_FIELD_NUMBER),
                    value,
                    value.isEmpty() || write.number(KVWrite.IS_DELETE_FIELD_NUMBER) != 0,
                    false);
        }

        /** In a collection the hash of nothing stands for an empty value. */
        static Write ofHash(Fields write) {
            Write plain = of(write);
            return new Write(
                    plain.key,
                    plain.value,
                    plain.isDeletion || HASH_OF_NOTHING.equals(plain.value),
                    write.number(KVWriteHash.IS_PURGE_FIELD_NUMBER) != 0);
        }
    }

    /**
     * A key whose metadata was written.
     *
     * @param metadata as the world state keeps it; null if it was removed
     */
    public record MetadataWrite(ByteString key, @Nullable ByteString metadata) {
        static MetadataWrite of(Fields write) {
            List<Fields> entries = write.messages(KVMetadataWrite.ENTRIES_FIELD_NUMBER);
            return new MetadataWrite(
                    write.bytes(KVMetadataWrite.KEY_FIELD_NUMBER), entries.isEmpty() ? null : serialise(entries));
        }
    }

    static KeyAccess ofPublic(Space space, Fields set, MistypedMessages mistyped) {
        return new KeyAccess(
                space,
                set.messages(KVRWSet.READS_FIELD_NUMBER, read -> Read.of(read, mistyped)),
                set.messages(KVRWSet.WRITES_FIELD_NUMBER, Write::of),
                set.messages(KVRWSet.METADATA_WRITES_FIELD_NUMBER, MetadataWrite::of),
                ByteString.EMPTY);
    }

    static KeyAccess ofHashes(Space space, Fields set, ByteString privateHash, MistypedMessages mistyped) {
        return new KeyAccess(
                space,
                set.messages(HashedRWSet.HASHED_READS_FIELD_NUMBER, read -> Read.of(read, mistyped)),
                set.messages(HashedRWSet.HASHED_WRITES_FIELD_NUMBER, Write::ofHash),
                set.messages(HashedRWSet.METADATA_WRITES_FIELD_NUMBER, MetadataWrite::of),
                privateHash);
    }

    /** Reads the plain writes to a collection, a serialised kvrwset.KVRWSet; empty if they are none. */
    public static Optional<KeyAccess> ofPrivate(ByteString set) {
        return Optional.ofNullable(Fields.read(PUBLIC, set))
                .map(fields -> ofPublic(Space.CHANNEL, fields, MistypedMessages.asInV3()));
    }

    /** Go stores the entries as it serialises them again, in a KVMetadataWrite without a key. */
    private static ByteString serialise(List<Fields> entries) {
        ByteString serialised = ByteString.EMPTY;
        for (Fields entry : entries) {
            serialised =
                    serialised.concat(Fields.serialise(KVMetadataWrite.ENTRIES_FIELD_NUMBER, entry.toByteString()));
        }
        return serialised;
    }

    /** Whether any key is changed, metadata included. */
    public boolean isWriting() {
        return !writes.isEmpty() || !metadataWrites.isEmpty();
    }
}
