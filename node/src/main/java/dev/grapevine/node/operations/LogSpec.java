package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;

/** Reads and changes the log levels at run time. An implementation must be thread-safe. */
@PublicApi
public interface LogSpec {
    /** Reports no levels and refuses changes, for an application that configures its logging itself. */
    LogSpec UNMANAGED = new LogSpec() {
        @Override
        public String current() {
            return "";
        }

        @Override
        public void activate(String spec) {
            throw new IllegalArgumentException("the application that embeds this node manages the log levels");
        }
    };

    /** Returns the current levels in Fabric's syntax, such as {@code dev.grapevine.comm=debug:info}. */
    String current();

    /**
     * Replaces the levels.
     *
     * @throws IllegalArgumentException if the specification is invalid. The levels are then unchanged
     */
    void activate(String spec);
}
