package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.proto.Sha256;
import java.util.HashMap;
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
    private final Map<Space, NavigableMap<ByteString, StateEntry>> values = new HashMap<>();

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

    private static void apply(NavigableMap<ByteString, StateEntry> keys, KVRWSet set, Height place) {
        for (KVWrite write : set.getWritesList()) {
            keys.put(write.getKeyBytes(), new StateEntry(write.getValue(), ByteString.EMPTY, place));
        }
        for (KVMetadataWrite write : set.getMetadataWritesList()) {
            // Only the metadata is new, and the value is that of the new version.
            keys.computeIfPresent(
                    write.getKeyBytes(), (key, before) -> new StateEntry(before.value(), ByteString.EMPTY, place));
        }
    }

    private NavigableMap<ByteString, StateEntry> of(Space collection) {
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
    StateEntry get(Space collection, ByteString key) {
        return of(collection).get(key);
    }

    KeyCursor scan(Space collection, ByteString start, ByteString end) {
        NavigableMap<ByteString, StateEntry> from = of(collection).tailMap(start, true);
        return EntryCursor.of((end.isEmpty() ? from : from.headMap(end, false))
                .entrySet().stream()
                        .map(next -> new KeyedEntry(next.getKey(), next.getValue()))
                        .iterator());
    }
}
