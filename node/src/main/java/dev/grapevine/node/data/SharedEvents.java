package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Entry;
import dev.grapevine.data.Statement;
import dev.grapevine.data.watch.EventWatch;
import dev.grapevine.node.Mailbox;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Events that every member of a scope may publish. They also reach members that were disconnected for less than an
 * event's TTL. A restarted member may receive an event twice. All methods are thread-safe.
 *
 * <p>A listener gets each publisher's events in order. They wait five seconds for a missing one, and up to 30 seconds while other missing ones
 * arrive. An event that arrives after that is delivered out of order.
 *
 * <p>The order also holds across a publisher's restart or certificate renewal, once the publisher has caught up. A
 * member's own renewal does not deliver earlier events to its listeners a second time.
 *
 * <p>An event always counts as newer than all events that its publisher had received before publishing it, even if
 * the members' clocks disagree.
 */
@PublicApi
public final class SharedEvents {
    private final DataAccess access;
    private final String collection;

    /**
     * A value with the member that has published it.
     *
     * @param time the time of publication by the publisher's clock, and never before that of any data that the publisher had received
     * @param id identifies the event in its scope, on all members and after their restarts
     */
    public record Event(ByteString value, PkiId publisher, Instant time, String id) {}

    SharedEvents(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /**
     * Publishes an event to all members.
     *
     * @param timeToLive the time after which the event is no longer delivered. The write fails if that is more than seven days, or after the end of this member's certificate
     */
    public Write publish(ByteString value, Duration timeToLive) {
        return access.write(held ->
                Statement.of(collection, access.entries().newKey(), value).withTimeToLive(timeToLive));
    }

    /** Publishes an event that replaces the older events of the same name, whoever has published them. */
    public Write publish(String name, ByteString value, Duration timeToLive) {
        return access.write(Statement.of(collection, name, value).withTimeToLive(timeToLive));
    }

    /**
     * Registers a listener for new events, including those of this member. The member's first listener for this name
     * also receives the events that arrived before it and whose TTL has not expired.
     */
    public Subscription onEvent(Executor executor, Consumer<Event> listener) {
        boolean isFirst =
                access.runtime().isRunning() && access.subscriptions().addSubject(List.of(access.scope(), collection));
        return subscribe(isFirst, executor, listener);
    }

    /** Registers an administrator's listener, which receives only the events that arrive from now on. */
    @Internal
    public Subscription watch(Executor executor, Consumer<Event> listener) {
        return subscribe(/* replays= */ false, executor, listener);
    }

    private Subscription subscribe(boolean replays, Executor executor, Consumer<Event> listener) {
        Mailbox<Event> mailbox = access.subscriptions()
                .mailbox(executor, listener, event -> event.value().size());
        return access.subscribe(mailbox, new EventWatch(collection, replays, entry -> mailbox.offer(describe(entry))));
    }

    static Event describe(Entry entry) {
        return new Event(entry.written().orElseThrow(), entry.writer(), entry.time(), entry.id());
    }
}
