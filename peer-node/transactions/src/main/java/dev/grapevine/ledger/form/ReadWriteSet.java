package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of a transaction.
 *
 * @param namespaces in the order of the transaction
 */
public record ReadWriteSet(List<Namespace> namespaces) {
    private static final MessageType TYPE = MessageType.of(TxReadWriteSet.getDescriptor());

    /**
     * The part of one chaincode.
     *
     * @param name of the chaincode
     * @param publicKeys the reads and writes of the chaincode's public keys
     * @param ranges its range queries, which are over public keys
     * @param collections what it did to hashed keys, by collection in the order of the transaction
     */
    public record Namespace(
            ByteString name, KeyAccess publicKeys, List<RangeQuery> ranges, List<KeyAccess> collections) {
        /** Whether any key is changed, metadata included: then the chaincode's policy applies to the transaction. */
        public boolean isWritten() {
            return publicKeys.isWriting() || collections.stream().anyMatch(KeyAccess::isWriting);
        }
    }

    /** Reads a serialised rwset.TxReadWriteSet with all that is serialised in it; null if anything is malformed. */
    static @Nullable ReadWriteSet read(ByteString results) {
        return read(results, MistypedMessages.asInV3());
    }

    static @Nullable ReadWriteSet read(ByteString results, MistypedMessages mistyped) {
        Fields set = Fields.read(TYPE, results);
        if (set == null) {
            return null;
        }
        List<Fields> parts = set.messages(TxReadWriteSet.NS_RWSET_FIELD_NUMBER);
        List<Namespace> namespaces = new ArrayList<>(parts.size());
        for (Fields part : parts) {
            Namespace namespace = namespace(part, mistyped);
            if (namespace == null) {
                return null;
            }
            namespaces.add(namespace);
        }
        return new ReadWriteSet(namespaces);
    }

    private static @Nullable Namespace namespace(Fields part, MistypedMessages mistyped) {
        ByteString name = part.bytes(NsReadWriteSet.NAMESPACE_FIELD_NUMBER);
        Fields keys = Fields.read(KeyAccess.PUBLIC, part.bytes(NsReadWriteSet.RWSET_FIELD_NUMBER));
        if (keys == null) {
            return null;
        }
        List<KeyAccess> collections = new ArrayList<>();
        for (Fields collection : part.messages(NsReadWriteSet.COLLECTION_HASHED_RWSET_FIELD_NUMBER)) {
            Fields hashed = Fields.read(
                    KeyAccess.HASHED, collection.bytes(CollectionHashedReadWriteSet.HASHED_RWSET_FIELD_NUMBER));
            if (hashed == null) {
                return null;
            }
            ByteString collectionName = collection.bytes(CollectionHashedReadWriteSet.COLLECTION_NAME_FIELD_NUMBER);
            KeyAccess access = KeyAccess.ofHashes(
                    new Space(name, collectionName),
                    hashed,
                    collection.bytes(CollectionHashedReadWriteSet.PVT_RWSET_HASH_FIELD_NUMBER),
                    mistyped);
            collections.addAll(collectionName.isEmpty() ? withoutCollection(access) : List.of(access));
        }
        return new Namespace(
                name,
                KeyAccess.ofPublic(Space.ofPublic(name), keys, mistyped),
                RangeQuery.allOf(keys, mistyped),
                collections);
    }

    /**
     * Fabric takes the writes of a collection without a name for public ones, but looks for what was read where nothing can be: in
     * the collection without a name.
     */
    private static List<KeyAccess> withoutCollection(KeyAccess access) {
        Space nowhere = Space.ofPublic(access.space().namespace().concat(Space.HASHES));
        return List.of(
                new KeyAccess(nowhere, access.reads(), List.of(), List.of(), ByteString.EMPTY),
                new KeyAccess(access.space(), List.of(), access.writes(), access.metadataWrites(), ByteString.EMPTY));
    }

    /** Returns the first namespace that occurs more than once, which nothing honest does, or null. */
    @Nullable
    ByteString repeatedNamespace() {
        if (namespaces.size() < 2) {
            return null;
        }
        Set<ByteString> names = new TreeSet<>(KeyOrder.BYTES);
        return namespaces.stream()
                .map(Namespace::name)
                .filter(name -> !names.add(name))
                .findFirst()
                .orElse(null);
    }
}
