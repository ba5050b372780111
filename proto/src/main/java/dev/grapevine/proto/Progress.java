package dev.grapevine.proto;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.function.Consumer;

/** Receives the progress of a long operation, and cancels the operation when nobody wants its result any more. */
@FunctionalInterface
@PublicApi
public interface Progress {
    /** Ignores the progress and never cancels. */
    Progress NONE = status -> {};

    /**
     * Reports how far the operation is. This is cheap, so call it at every point at which the operation can safely stop.
     *
     * @param status one line for an administrator, such as {@code copied 12 of 80 MiB}
     * @throws java.util.concurrent.CancellationException if the operation must stop
     */
    void report(String status);

    /** Passes on only the announcements, and never cancels. */
    @Internal
    static Progress announcing(Consumer<String> listener) {
        return new Progress() {
            @Override
            public void report(String status) {
                // Nobody is watching.
            }

            @Override
            public void announce(String text) {
                listener.accept(text);
            }
        };
    }

    /** Tells the administrator something that no later report may replace, such as what the operation is about to do. */
    default void announce(String text) {
        report(text);
    }
}
