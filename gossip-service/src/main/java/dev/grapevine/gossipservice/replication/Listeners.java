package dev.grapevine.gossipservice.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The listeners to one kind of event, in the order in which they were added. On the loop only.
 *
 * @param <T> the event
 */
public final class Listeners<T> {
    private final List<Consumer<T>> listeners = new ArrayList<>();

    public void add(Consumer<T> listener) {
        listeners.add(listener);
    }

    /** Removing an unknown listener does nothing. */
    public void remove(Consumer<T> listener) {
        listeners.remove(listener);
    }

    void tell(T event) {
        List.copyOf(listeners).forEach(listener -> listener.accept(event));
    }
}
