package dev.grapevine.node;

/** A listener's registration. Closing it from any thread ends it; closing it again does nothing. */
@FunctionalInterface
public interface Subscription extends AutoCloseable, Runnable {
    /** The listener is told nothing more, except for an event that it is being told of now. */
    @Override
    void close();

    /**
     * Ends it.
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
