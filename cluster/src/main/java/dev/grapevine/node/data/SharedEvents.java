package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Entry;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Slot;
import dev.grapevine.data.Statement;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Events that every member of a scope may publish. They reach also those who were cut off for less than an event's time to live. A peer that
 * has been started again may be told of an event twice. Safe from any thread.
 */
public final class SharedEvents {
    private final DataAccess access;
    private final String collection;

    /** Something that a peer has published. */
    public record Event(ByteString value, PkiId publisher) {}

    SharedEvents(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /**
     * Tells everybody of an event.
     *
     * @param timeToLive after which nobody is told of it any more
     */
    public Write publish(ByteString value, Duration timeToLive) {
        return access.write(held ->
                Statement.of(collection, access.entries().newKey(), value).withTimeToLive(timeToLive));
    }

    /** Publishes an event that replaces this member's last event of the same name. */
    public Write publish(String name, ByteString value, Duration timeToLive) {
        return access.write(Statement.of(collection, name, value).withTimeToLive(timeToLive));
    }

    /** Tells of events from now on, our own included. */
    public Subscription onEvent(Executor executor, Consumer<Event> listener) {
        return access.subscribe(executor, listener, told -> new News(collection, told));
    }

    record News(String collection, Consumer<Event> told) implements EntryStore.Listener {
        @Override
        public void changed(String changed, String key, Slot before, Slot after) {
            if (changed.equals(collection)) {
                after.entries().stream()
                        .filter(entry -> before.entries().stream().noneMatch(entry::repeats))
                        .forEach(this::tell);
            }
        }

        private void tell(Entry entry) {
            entry.written().ifPresent(value -> told.accept(new Event(value, entry.writer())));
        }
    }
}
