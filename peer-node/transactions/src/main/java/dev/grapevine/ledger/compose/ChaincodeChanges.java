package dev.grapevine.ledger.compose;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Height;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;
import org.hyperledger.fabric.protos.peer.MetaDataKeys;
import org.jspecify.annotations.Nullable;

/** The reads and writes of one chaincode. */
public final class ChaincodeChanges {
    private final String chaincode;
    private final KVRWSet.Builder keys = KVRWSet.newBuilder();
    private final Map<String, HashedRWSet.Builder> collections = new LinkedHashMap<>();
    private final Map<String, ByteString> sets = new HashMap<>();

    private ChaincodeChanges(String chaincode) {
        this.chaincode = chaincode;
    }

    /** Begins with nothing. */
    public static ChaincodeChanges of(String chaincode) {
        return new ChaincodeChanges(chaincode);
    }

    /** The results of a transaction that touched several chaincodes, or one. */
    public static TxReadWriteSet together(ChaincodeChanges... all) {
        TxReadWriteSet.Builder set = TxReadWriteSet.newBuilder();
        List.of(all).forEach(one -> set.addNsRwset(one.build()));
        return set.build();
    }

    /**
     * Adds the read of a key.
     *
     * @param version null if there was no such key
     */
    public ChaincodeChanges read(String key, @Nullable Height version) {
        KVRead.Builder read = KVRead.newBuilder().setKey(key);
        if (version != null) {
            read.setVersion(version.toMessage());
        }
        keys.addReads(read);
        return this;
    }

    public ChaincodeChanges write(String key, ByteString value) {
        keys.addWrites(KVWrite.newBuilder().setKey(key).setValue(value));
        return this;
    }

    public ChaincodeChanges write(String key, String value) {
        return write(key, ByteString.copyFromUtf8(value));
    }

    public ChaincodeChanges delete(String key) {
        keys.addWrites(KVWrite.newBuilder().setKey(key).setIsDelete(true));
        return this;
    }

    /**
     * Adds a new policy for a key.
     *
     * @param policy who must endorse writes of this key from now on, a serialised common.SignaturePolicyEnvelope
     */
    public ChaincodeChanges setPolicy(String key, ByteString policy) {
        keys.addMetadataWrites(KVMetadataWrite.newBuilder()
                .setKey(key)
                .addEntries(KVMetadataEntry.newBuilder()
                        .setName(MetaDataKeys.VALIDATION_PARAMETER.name())
                        .setValue(policy)));
        return this;
    }

    /**
     * Adds the read of a key in a collection.
     *
     * @param version null if there was no such key
     */
    public ChaincodeChanges readPrivate(String collection, String key, @Nullable Height version) {
        KVReadHash.Builder read = KVReadHash.newBuilder().setKeyHash(hash(key));
        if (version != null) {
            read.setVersion(version.toMessage());
        }
        hashes(collection).addHashedReads(read);
        return this;
    }

    public ChaincodeChanges writePrivate(String collection, String key, String value) {
        hashes(collection)
                .addHashedWrites(KVWriteHash.newBuilder().setKeyHash(hash(key)).setValueHash(hash(value)));
        return this;
    }

    /**
     * Adds what private data says of itself, which is all that is written to the collection. A peer that has the data gives it to the other
     * members.
     */
    public ChaincodeChanges writePrivate(String collection, KVRWSet data) {
        for (KVWrite write : data.getWritesList()) {
            KVWriteHash.Builder hashed =
                    KVWriteHash.newBuilder().setKeyHash(hash(write.getKey())).setIsDelete(write.getIsDelete());
            hashes(collection)
                    .addHashedWrites(write.getIsDelete() ? hashed : hashed.setValueHash(Sha256.of(write.getValue())));
        }
        sets.put(collection, Sha256.of(data.toByteString()));
        return this;
    }

    private static ByteString hash(String text) {
        return Sha256.of(ByteString.copyFromUtf8(text));
    }

    /** Its public keys, to be completed by hand. */
    public KVRWSet.Builder keys() {
        return keys;
    }

    /** The hashed keys of a collection, to be completed by hand. */
    public HashedRWSet.Builder hashes(String collection) {
        return collections.computeIfAbsent(collection, first -> HashedRWSet.newBuilder());
    }

    private NsReadWriteSet build() {
        NsReadWriteSet.Builder set = NsReadWriteSet.newBuilder()
                .setNamespace(chaincode)
                .setRwset(keys.build().toByteString());
        collections.forEach((name, hashes) -> set.addCollectionHashedRwset(CollectionHashedReadWriteSet.newBuilder()
                .setCollectionName(name)
                .setHashedRwset(hashes.build().toByteString())
                .setPvtRwsetHash(sets.getOrDefault(name, ByteString.EMPTY))));
        return set.build();
    }
}
