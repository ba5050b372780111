package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;

/** Reads and changes the log levels at run time. An implementation must be thread-safe. */
@PublicApi
public interface LogSpec {
    /** Returns the current levels in Fabric's syntax, such as {@code dev.grapevine.comm=debug:info}. */
    String current();

    /**
     * Replaces the levels.
     *
     * @throws IllegalArgumentException if the specification is invalid. The levels are then unchanged
     */
    void activate(String spec);
}
