package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWriteHash;

/** The accesses to one collection. The transaction shows only hashes of them, in the order of the plain keys. */
final class CollectionRecord extends KeyRecord {
    private boolean valueRead;

    CollectionRecord(SetSize size) {
        super(size, true);
    }

    void readValue() {
        valueRead = true;
    }

    /** Whether the chaincode has seen a value, and not only a hash. */
    boolean hasReadValue() {
        return valueRead;
    }

    /** The plain writes, which only members may see: a serialised kvrwset.KVRWSet, empty if nothing was written. */
    ByteString privateWrites() {
        KVRWSet.Builder set = KVRWSet.newBuilder();
        addWrites(set, false);
        return set.build().toByteString();
    }

    CollectionHashedReadWriteSet hashes(ByteString collection) {
        HashedRWSet.Builder set = HashedRWSet.newBuilder();
        reads().forEach((key, version) -> {
            KVReadHash.Builder read = KVReadHash.newBuilder().setKeyHash(Sha256.of(key));
            version.ifPresent(found -> read.setVersion(found.toMessage()));
            set.addHashedReads(read);
        });
        writes().forEach((key, write) -> set.addHashedWrites(KVWriteHash.newBuilder()
                .setKeyHash(Sha256.of(key))
                .setIsDelete(write.isDeletion())
                .setValueHash(write.isDeletion() ? ByteString.EMPTY : Sha256.of(write.value()))
                .setIsPurge(write.purge())));
        metadata()
                .forEach((key, entry) -> set.addMetadataWrites(KVMetadataWriteHash.newBuilder()
                        .setKeyHash(Sha256.of(key))
                        .addEntries(entry)));
        ByteString hidden = privateWrites();
        return CollectionHashedReadWriteSet.newBuilder()
                .setCollectionNameBytes(collection)
                .setHashedRwset(set.build().toByteString())
                .setPvtRwsetHash(hidden.isEmpty() ? ByteString.EMPTY : Sha256.of(hidden))
                .build();
    }
}
