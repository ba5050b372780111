package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Entry;
import dev.grapevine.data.Statement;
import dev.grapevine.data.watch.OwnWatch;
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

/** Holds one value for each member of a scope, which only that member can change. All methods are thread-safe. */
@PublicApi
public final class OwnValues {
    private static final String KEY = "";

    private final DataAccess access;
    private final String collection;

    OwnValues(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /** Sets the value of this peer. */
    public Write put(ByteString value) {
        return access.write(Statement.of(collection, KEY, value));
    }

    /** Sets a value of this peer that counts as removed after a time. */
    public Write put(ByteString value, Duration timeToLive) {
        return access.write(Statement.of(collection, KEY, value).withTimeToLive(timeToLive));
    }

    /** Removes the value of this peer. */
    public Write remove() {
        return access.write(Statement.deletion(collection, KEY));
    }

    /** Registers a listener for the current values of all members, and then for new ones. It is not told of removals. */
    public Subscription onChange(Executor executor, Consumer<SharedEvents.Event> listener) {
        return onChange(executor, listener, removed -> {});
    }

    /**
     * Registers two listeners that together follow {@link #all}. They are called in order, one at a time.
     *
     * @param removals gets each ID that no longer has a value, because that was removed or has expired, or its member has long been gone or has a new ID
     */
    public Subscription onChange(Executor executor, Consumer<SharedEvents.Event> listener, Consumer<PkiId> removals) {
        return access.<Entry>subscribe(
                executor,
                change -> {
                    if (change.exists()) {
                        listener.accept(SharedEvents.describe(change.value()));
                    } else {
                        removals.accept(change.value().writer());
                    }
                },
                told -> new OwnWatch(collection, told));
    }

    /** The value that a peer has set; empty if it has none. */
    public Optional<ByteString> of(PkiId peer) {
        return access.store().get(collection, KEY).ofMember(peer).flatMap(entry -> entry.value(access.now()));
    }

    /** The values of all peers that have one, alive or not. */
    public Map<PkiId, ByteString> all() {
        Instant now = access.now();
        Map<PkiId, ByteString> values = new TreeMap<>();
        for (Entry entry : access.store().get(collection, KEY).latestOfEachMember()) {
            entry.value(now).ifPresent(value -> values.put(entry.writer(), value));
        }
        return values;
    }
}
