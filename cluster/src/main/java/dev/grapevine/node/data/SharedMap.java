package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Slot;
import dev.grapevine.data.Statement;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A map that every member of a scope may change; of a key's values the one written last counts. Safe from any thread. */
public final class SharedMap {
    private final DataAccess access;
    private final String collection;

    /**
     * A key has another value.
     *
     * @param value empty: it is deleted
     * @param writer who wrote or deleted it
     */
    public record Change(String key, Optional<ByteString> value, PkiId writer) {}

    SharedMap(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /** The value of a key, as far as this peer knows. */
    public Optional<ByteString> get(String key) {
        return Reading.latest(access.store().get(collection, key), access.now());
    }

    /** All keys that have a value, as they are now. */
    public Map<String, ByteString> all() {
        Instant now = access.now();
        Map<String, ByteString> values = new TreeMap<>();
        access.store()
                .all(collection)
                .forEach((key, slot) -> Reading.latest(slot, now).ifPresent(value -> values.put(key, value)));
        return values;
    }

    /**
     * Sets a value, which stays until a member changes it, as long as this peer or another one of its organisation is there to renew it.
     */
    public Write put(String key, ByteString value) {
        return access.write(Statement.of(collection, key, value));
    }

    /** Sets a value that counts as deleted after a time. */
    public Write put(String key, ByteString value, Duration timeToLive) {
        return access.write(Statement.of(collection, key, value).withTimeToLive(timeToLive));
    }

    /** Deletes a key; listeners are told also if it is not there. */
    public Write remove(String key) {
        return access.write(Statement.deletion(collection, key));
    }

    /** Tells of values that are written or deleted, by whomever; not of those whose time to live is over. */
    public Subscription onChange(Executor executor, Consumer<Change> listener) {
        return access.subscribe(executor, listener, told -> new Changes(collection, told));
    }

    private record Changes(String collection, Consumer<Change> told) implements EntryStore.Listener {
        @Override
        public void changed(String changed, String key, Slot before, Slot after) {
            if (changed.equals(collection)) {
                after.latest()
                        .filter(entry -> before.latest().filter(entry::repeats).isEmpty())
                        .ifPresent(entry -> told.accept(new Change(key, entry.written(), entry.writer())));
            }
        }
    }
}
