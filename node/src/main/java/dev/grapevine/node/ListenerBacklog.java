package dev.grapevine.node;

import dev.grapevine.data.watch.StateChange;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The events that wait for one listener. Its {@link Mailbox} guards it with a lock. */
interface ListenerBacklog<T> {
    /** Returns false if the event is lost for lack of room. */
    boolean add(T event);

    @Nullable
    T poll();

    /** Holds events that cannot be merged or read again, and drops the newest when it is full. */
    final class Bounded<T> implements ListenerBacklog<T> {
        static final int MAX_EVENTS = 10_000;
        static final long MAX_BYTES = 64L << 20;

        private final Queue<T> events = new ArrayDeque<>();
        private final ToLongFunction<T> size;
        private long bytes;

        Bounded(ToLongFunction<T> size) {
            this.size = size;
        }

        @Override
        public boolean add(T event) {
            if (events.size() >= MAX_EVENTS || bytes >= MAX_BYTES) {
                return false;
            }
            bytes += size.applyAsLong(event);
            return events.add(event);
        }

        @Override
        public @Nullable T poll() {
            T event = events.poll();
            bytes -= event == null ? 0 : size.applyAsLong(event);
            return event;
        }
    }

    /** Holds a burst of changes singly, and merges further ones by key, so the size of the state bounds it. */
    final class Merging<V> implements ListenerBacklog<StateChange<V>> {
        static final int UNMERGED = 1_000;

        private final Queue<StateChange<V>> single = new ArrayDeque<>();
        private final Map<Object, StateChange<V>> merged = new LinkedHashMap<>();

        @Override
        public boolean add(StateChange<V> change) {
            if (merged.isEmpty() && single.size() < UNMERGED) {
                return single.add(change);
            }
            StateChange<V> net = merged.merge(change.key(), change, StateChange::then);
            if (!net.existed() && !net.exists()) {
                merged.remove(net.key());
            }
            return true;
        }

        @Override
        public @Nullable StateChange<V> poll() {
            return single.isEmpty() && !merged.isEmpty()
                    ? merged.remove(merged.keySet().iterator().next())
                    : single.poll();
        }
    }
}
