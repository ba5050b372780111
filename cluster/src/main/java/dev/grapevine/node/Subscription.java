package dev.grapevine.node;

import dev.grapevine.proto.api.PublicApi;

/** The registration of a listener. Any thread may close it, and closing it again has no effect. */
@FunctionalInterface
@PublicApi
public interface Subscription extends AutoCloseable, Runnable {
    /** Removes the listener. An event that is being delivered still reaches it. */
    @Override
    void close();

    /**
     * Removes the listener.
     *
     * @deprecated use {@link #close}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester")
    @Override
    default void run() {
        close();
    }
}
