package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.PrivateValue;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.proto.Sha256;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.jspecify.annotations.Nullable;

/** The private values of one channel that a recorded peer had, as they were after each block. */
final class RecordedPrivateData {
    private final Map<Height, TxPvtReadWriteSet> sets;
    private final Map<Space, NavigableMap<ByteString, PrivateValue>> values = new HashMap<>();

    /** @param sets what each transaction has written, by its place */
    RecordedPrivateData(Map<Height, TxPvtReadWriteSet> sets) {
        this.sets = sets;
    }

    /** Applies the set of a valid transaction, if the peer had one. */
    void apply(Height place) {
        TxPvtReadWriteSet set = sets.getOrDefault(place, TxPvtReadWriteSet.getDefaultInstance());
        for (NsPvtReadWriteSet chaincode : set.getNsPvtRwsetList()) {
            for (CollectionPvtReadWriteSet collection : chaincode.getCollectionPvtRwsetList()) {
                apply(
                        of(new Space(chaincode.getNamespaceBytes(), collection.getCollectionNameBytes())),
                        Recording.parse(collection.getRwset(), KVRWSet.getDefaultInstance()),
                        place);
            }
        }
    }

    private static void apply(NavigableMap<ByteString, PrivateValue> keys, KVRWSet set, Height place) {
        for (KVWrite write : set.getWritesList()) {
            keys.put(write.getKeyBytes(), new PrivateValue(write.getValue(), place));
        }
        for (KVMetadataWrite write : set.getMetadataWritesList()) {
            // Only the metadata is new, and the value is that of the new version.
            keys.computeIfPresent(write.getKeyBytes(), (key, before) -> new PrivateValue(before.value(), place));
        }
    }

    private NavigableMap<ByteString, PrivateValue> of(Space collection) {
        return values.computeIfAbsent(
                collection, first -> new TreeMap<>(ByteString.unsignedLexicographicalComparator()));
    }

    /** Drops the values of keys that the state no longer has: deleted, purged or expired ones. */
    void follow(WorldState state) {
        values.forEach((collection, keys) -> keys.entrySet()
                .removeIf(entry -> entry.getValue().value().isEmpty()
                        || state.version(collection, Sha256.of(entry.getKey())) == null));
    }

    @Nullable
    PrivateValue get(Space collection, ByteString key) {
        return of(collection).get(key);
    }

    PrivateCursor scan(Space collection, ByteString start, ByteString end) {
        NavigableMap<ByteString, PrivateValue> from = of(collection).tailMap(start, true);
        Iterator<Map.Entry<ByteString, PrivateValue>> keys =
                (end.isEmpty() ? from : from.headMap(end, false)).entrySet().iterator();
        return new PrivateCursor() {
            private ByteString key = ByteString.EMPTY;
            private ByteString value = ByteString.EMPTY;

            @Override
            public boolean next() {
                if (!keys.hasNext()) {
                    return false;
                }
                Map.Entry<ByteString, PrivateValue> next = keys.next();
                key = next.getKey();
                value = next.getValue().value();
                return true;
            }

            @Override
            public ByteString key() {
                return key;
            }

            @Override
            public ByteString value() {
                return value;
            }

            @Override
            public void close() {
                // Nothing is held.
            }
        };
    }
}
