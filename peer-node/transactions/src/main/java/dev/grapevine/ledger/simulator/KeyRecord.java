package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyOrder;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.jspecify.annotations.Nullable;

/** The accesses to the single keys of one space. Of several to one key the last counts. */
class KeyRecord {

    /**
     * The write of a key.
     *
     * @param value empty for a deletion
     * @param purge whether the value's past goes as well
     */
    record Write(ByteString value, boolean purge) {
        boolean isDeletion() {
            return value.isEmpty();
        }

        /** Without the value, which may be private. */
        @Override
        public String toString() {
            return isDeletion() ? "deletion" : "write of " + value.size() + " bytes";
        }
    }

    private final NavigableMap<ByteString, Optional<Height>> reads = new TreeMap<>(KeyOrder.BYTES);
    private final NavigableMap<ByteString, Write> writes = new TreeMap<>(KeyOrder.BYTES);
    private final NavigableMap<ByteString, KVMetadataEntry> metadata = new TreeMap<>(KeyOrder.BYTES);

    private final SetSize size;
    private final boolean isPrivate;

    KeyRecord(SetSize size, boolean isPrivate) {
        this.size = size;
        this.isPrivate = isPrivate;
    }

    void read(ByteString key, @Nullable Height version) {
        boolean isNew = reads.put(key, Optional.ofNullable(version)) == null;
        size.add(isNew ? SetSize.ofRead(key, isPrivate) : 0);
    }

    void write(ByteString key, Write write) {
        Write earlier = writes.put(key, write);
        size.add(SetSize.ofWrite(key, write, isPrivate)
                - (earlier == null ? 0 : SetSize.ofWrite(key, earlier, isPrivate)));
    }

    void writeMetadata(ByteString key, KVMetadataEntry entry) {
        KVMetadataEntry earlier = metadata.put(key, entry);
        size.add(SetSize.ofMetadata(key, entry, isPrivate)
                - (earlier == null ? 0 : SetSize.ofMetadata(key, earlier, isPrivate)));
    }

    NavigableMap<ByteString, Optional<Height>> reads() {
        return reads;
    }

    NavigableMap<ByteString, Write> writes() {
        return writes;
    }

    NavigableMap<ByteString, KVMetadataEntry> metadata() {
        return metadata;
    }

    /** Adds the writes in plain text. */
    void addWrites(KVRWSet.Builder set, boolean withMetadata) {
        writes.forEach((key, write) -> set.addWrites(KVWrite.newBuilder()
                .setKeyBytes(key)
                .setIsDelete(write.isDeletion())
                .setValue(write.value())));
        metadata.forEach((key, entry) -> {
            KVMetadataWrite.Builder change = KVMetadataWrite.newBuilder().setKeyBytes(key);
            set.addMetadataWrites(withMetadata ? change.addEntries(entry) : change);
        });
    }

    static KVRead message(ByteString key, @Nullable Height version) {
        KVRead.Builder read = KVRead.newBuilder().setKeyBytes(key);
        return version == null
                ? read.build()
                : read.setVersion(version.toMessage()).build();
    }
}
