package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.form.KeyAccess.MetadataWrite;
import dev.grapevine.ledger.form.KeyAccess.Read;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.state.Space;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;

/**
 * Walks through a transaction's {@link ReadWriteSet} without keeping its elements, of which any client can get millions into a block. The
 * methods pass on every element that is readable, and {@link #isMalformed} then says whether another one was not.
 */
public final class ReadWriteWalk {
    private static final MessageType READ = MessageType.of(KVRead.getDescriptor());
    private static final MessageType WRITE = MessageType.of(KVWrite.getDescriptor());
    private static final MessageType METADATA = MessageType.of(KVMetadataWrite.getDescriptor());
    private static final MessageType RANGE = MessageType.of(RangeQueryInfo.getDescriptor());
    private static final MessageType HASHED_READ = MessageType.of(KVReadHash.getDescriptor());
    private static final MessageType HASHED_WRITE = MessageType.of(KVWriteHash.getDescriptor());
    private static final MessageType HASHED_METADATA = MessageType.of(KVMetadataWriteHash.getDescriptor());

    private final FieldSpan results;
    private boolean isMalformed;

    /** @param results a serialised rwset.TxReadWriteSet */
    public ReadWriteWalk(ByteString results) {
        this.results = FieldSpan.of(results);
    }

    /** Visits the public keys of each chaincode, and then its collections. */
    public void sections(Consumer<Section> visitor) {
        each(results, TxReadWriteSet.NS_RWSET_FIELD_NUMBER, part -> {
            ByteString chaincode =
                    part.last(NsReadWriteSet.NAMESPACE_FIELD_NUMBER).bytes();
            visitor.accept(new Section(Space.ofPublic(chaincode), false, part.last(NsReadWriteSet.RWSET_FIELD_NUMBER)));
            each(part, NsReadWriteSet.COLLECTION_HASHED_RWSET_FIELD_NUMBER, collection -> {
                FieldSpan name = collection.last(CollectionHashedReadWriteSet.COLLECTION_NAME_FIELD_NUMBER);
                FieldSpan keys = collection.last(CollectionHashedReadWriteSet.HASHED_RWSET_FIELD_NUMBER);
                isMalformed |= !collection.visit(CollectionHashedReadWriteSet.HASHED_RWSET_FIELD_NUMBER, any -> true);
                visitor.accept(new Section(new Space(chaincode, name.bytes()), true, keys));
            });
        });
    }

    /** Whether the walk so far has met anything unreadable. */
    public boolean isMalformed() {
        return isMalformed;
    }

    private void each(FieldSpan message, int field, Consumer<FieldSpan> visitor) {
        boolean isWellFormed = message.visit(field, element -> {
            visitor.accept(element);
            return true;
        });
        isMalformed |= !isWellFormed;
    }

    /** The public keys of one chaincode, or the hashed keys of one collection. */
    public final class Section {
        private final Space space;
        private final boolean isHashed;
        private final FieldSpan keys;

        private Section(Space space, boolean isHashed, FieldSpan keys) {
            this.space = space;
            this.isHashed = isHashed;
            this.keys = keys;
        }

        public Space space() {
            return space;
        }

        /** Whether the keys and values are SHA-256 hashes of private data. */
        public boolean isHashed() {
            return isHashed;
        }

        public void reads(Consumer<Read> visitor) {
            if (isHashed) {
                visit(HashedRWSet.HASHED_READS_FIELD_NUMBER, HASHED_READ, Read::of, visitor);
            } else {
                visit(KVRWSet.READS_FIELD_NUMBER, READ, Read::of, visitor);
            }
        }

        /** A collection records no range queries. */
        public void ranges(Consumer<RangeQuery> visitor) {
            if (!isHashed) {
                visit(
                        KVRWSet.RANGE_QUERIES_INFO_FIELD_NUMBER,
                        RANGE,
                        query -> RangeQuery.of(query, MistypedMessages.asInV3()),
                        visitor);
            }
        }

        public void writes(Consumer<Write> visitor) {
            if (isHashed) {
                visit(HashedRWSet.HASHED_WRITES_FIELD_NUMBER, HASHED_WRITE, Write::ofHash, visitor);
            } else {
                visit(KVRWSet.WRITES_FIELD_NUMBER, WRITE, Write::of, visitor);
            }
        }

        public void metadataWrites(Consumer<MetadataWrite> visitor) {
            if (isHashed) {
                visit(HashedRWSet.METADATA_WRITES_FIELD_NUMBER, HASHED_METADATA, MetadataWrite::of, visitor);
            } else {
                visit(KVRWSet.METADATA_WRITES_FIELD_NUMBER, METADATA, MetadataWrite::of, visitor);
            }
        }

        private <T> void visit(int field, MessageType type, Function<Fields, T> reader, Consumer<T> visitor) {
            each(keys, field, element -> {
                Fields fields = Fields.read(type, element.bytes());
                if (fields == null) {
                    isMalformed = true;
                } else {
                    visitor.accept(reader.apply(fields));
                }
            });
        }
    }
}
