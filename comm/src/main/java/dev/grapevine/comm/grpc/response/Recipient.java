package dev.grapevine.comm.grpc.response;

import dev.grapevine.proto.Rejection;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The client of one call. No function may block.
 *
 * @param connection identifies the call's connection
 * @param hasRead returns whether the client has read anything since it was last asked
 * @param end ends the call
 */
public record Recipient(String host, Object connection, BooleanSupplier hasRead, Consumer<Rejection> end) {}
