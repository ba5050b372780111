package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.KeyOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;

/** The accesses to the keys of one chaincode, public and private. */
final class NamespaceRecord {

    private final SetSize size;
    private final KeyRecord publicKeys;
    private final List<RangeScan> ranges = new ArrayList<>();
    private final NavigableMap<ByteString, CollectionRecord> collections = new TreeMap<>(KeyOrder.BYTES);

    NamespaceRecord(SetSize size) {
        this.size = size;
        this.publicKeys = new KeyRecord(size, false);
    }

    KeyRecord publicKeys() {
        return publicKeys;
    }

    void add(RangeScan range) {
        ranges.add(range);
    }

    CollectionRecord collection(ByteString name) {
        return collections.computeIfAbsent(name, first -> new CollectionRecord(size));
    }

    NavigableMap<ByteString, CollectionRecord> collections() {
        return collections;
    }

    NsReadWriteSet results(ByteString namespace) {
        KVRWSet.Builder keys = KVRWSet.newBuilder();
        publicKeys.reads().forEach((key, version) -> keys.addReads(KeyRecord.message(key, version.orElse(null))));
        Set<RangeScan.Name> seen = new HashSet<>();
        ranges.stream()
                .filter(range -> seen.add(range.name()))
                .forEach(range -> keys.addRangeQueriesInfo(range.record()));
        publicKeys.addWrites(keys, true);
        NsReadWriteSet.Builder set = NsReadWriteSet.newBuilder()
                .setNamespaceBytes(namespace)
                .setRwset(keys.build().toByteString());
        collections.forEach((name, accesses) -> set.addCollectionHashedRwset(accesses.hashes(name)));
        return set.build();
    }

    void close() {
        ranges.forEach(RangeScan::close);
    }
}
