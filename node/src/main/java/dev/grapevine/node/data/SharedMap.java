package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Entry;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Statement;
import dev.grapevine.data.watch.MapWatch;
import dev.grapevine.data.watch.StateChange;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A shared map that every member of a scope may change. The last write of a key wins. All methods are thread-safe.
 */
@PublicApi
public final class SharedMap {
    private final DataAccess access;
    private final String collection;

    /**
     * A key has been written or deleted.
     *
     * @param value the new value; empty for a deletion
     * @param writer the member that has made the change, or has signed it again. If this member was away for so long that it missed a
     *     deletion's tombstone, it is the writer of the deleted value
     */
    public record Change(String key, Optional<ByteString> value, PkiId writer) {}

    SharedMap(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /** Returns the newest value of a key that has reached this member. */
    public Optional<ByteString> get(String key) {
        return Reading.latest(access.store().get(collection, key), access.now());
    }

    /** Returns all current entries. */
    public Map<String, ByteString> all() {
        Instant now = access.now();
        Map<String, ByteString> values = new TreeMap<>();
        access.store()
                .all(collection)
                .forEach((key, slot) -> Reading.latest(slot, now).ifPresent(value -> values.put(key, value)));
        return values;
    }

    /** Sets a value without a TTL. It lasts until it is replaced or deleted, but other organisations hold it only while the writer's organisation runs a member. */
    public Write put(String key, ByteString value) {
        return access.write(Statement.of(collection, key, value));
    }

    /** Sets a value that counts as deleted after a time. */
    public Write put(String key, ByteString value, Duration timeToLive) {
        return access.write(Statement.of(collection, key, value).withTimeToLive(timeToLive));
    }

    /** Deletes a key. Listeners that keep up are notified even if the key did not exist. */
    public Write remove(String key) {
        return access.write(Statement.deletion(collection, key));
    }

    /** Registers a listener for the current entries, and then for all members' writes and deletions. An expiry is a deletion. */
    public Subscription onChange(Executor executor, Consumer<Change> listener) {
        return access.<Entry>subscribe(
                executor, change -> listener.accept(describe(change)), told -> new MapWatch(collection, told));
    }

    private static Change describe(StateChange<Entry> change) {
        Entry entry = change.value();
        return new Change(entry.key(), change.exists() ? entry.written() : Optional.empty(), entry.writer());
    }
}
