package dev.grapevine.node;

import dev.grapevine.proto.api.PublicApi;
import java.util.function.LongConsumer;

/**
 * The registration of a listener. Any thread may close it, and closing it again has no effect.
 *
 * <p>A listener gets its events in order and one at a time on its executor, never on the event loop. Whatever it throws is
 * logged, and it gets the later events. A listener for a state first gets the current state, and then the changes, which are
 * merged by key if it falls behind. Any other listener can miss events, which {@link #onLoss} reports. Listeners that share an
 * executor take turns.
 */
@FunctionalInterface
@PublicApi
public interface Subscription extends AutoCloseable {
    /** Removes the listener. An event that is being delivered still reaches it. */
    @Override
    void close();

    /**
     * Sets the callback that gets the number of events that the listener has missed since the last report, or since its
     * registration. It runs on the listener's executor, between two events.
     */
    default void onLoss(LongConsumer callback) {}
}
