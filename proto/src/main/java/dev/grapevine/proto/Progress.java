package dev.grapevine.proto;

/** Receives the progress of a long operation, and cancels the operation when nobody wants its result any more. */
@FunctionalInterface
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
}
