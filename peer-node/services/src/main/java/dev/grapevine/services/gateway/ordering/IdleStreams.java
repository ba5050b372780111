package dev.grapevine.services.gateway.ordering;

import io.grpc.ManagedChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Streams to ordering nodes that wait for the next transaction, which spares both sides the beginning and the end of a call. A stream waits for a
 * second at most, since it keeps its connection and its ordering node from closing in good order. Safe from any thread.
 */
final class IdleStreams {
    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    /** Has entries exactly while a sweep is due. */
    private final Map<ManagedChannel, Deque<BroadcastStream>> byConnection = new HashMap<>();

    /** The stream over a connection that has waited least, and has not ended meanwhile. */
    Optional<BroadcastStream> take(ManagedChannel connection) {
        Optional<BroadcastStream> stream = poll(connection);
        while (stream.isPresent() && !stream.get().isFit()) {
            stream.get().cancel();
            stream = poll(connection);
        }
        return stream;
    }

    private synchronized Optional<BroadcastStream> poll(ManagedChannel connection) {
        return Optional.ofNullable(byConnection.get(connection)).map(Deque::pollLast);
    }

    synchronized void keep(ManagedChannel connection, BroadcastStream stream) {
        if (byConnection.isEmpty()) {
            IN_A_SECOND.execute(this::sweep);
        }
        byConnection.computeIfAbsent(connection, first -> new ArrayDeque<>()).add(stream);
    }

    private void sweep() {
        List<BroadcastStream> idle;
        synchronized (this) {
            idle = byConnection.values().stream().flatMap(Deque::stream).toList();
            byConnection.clear();
        }
        idle.forEach(IdleStreams::retire);
    }

    /** Ends a stream in good order, since servers cut off a client that resets many; a node that ignores the end is not waited for. */
    static void retire(BroadcastStream stream) {
        stream.finish();
        IN_A_SECOND.execute(stream::cancel);
    }
}
