package dev.grapevine.services.gateway.ordering;

import dev.grapevine.services.gateway.failover.GatewayClock;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Streams to ordering nodes that wait for the next transaction, which spares both sides the beginning and the end of a call. A stream waits for a
 * second at most, since it keeps its connection and its ordering node from closing in good order. Safe from any thread.
 */
final class IdleStreams {
    private final Executor inASecond;

    /** Has entries exactly while a sweep is due. */
    private final Map<ManagedChannel, Deque<BroadcastStream>> byConnection = new LinkedHashMap<>();

    IdleStreams(GatewayClock clock) {
        this.inASecond = clock.delayed(Duration.ofSeconds(1), Runnable::run);
    }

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
            inASecond.execute(this::sweep);
        }
        byConnection.computeIfAbsent(connection, first -> new ArrayDeque<>()).add(stream);
    }

    private void sweep() {
        List<BroadcastStream> idle;
        synchronized (this) {
            idle = byConnection.values().stream().flatMap(Deque::stream).toList();
            byConnection.clear();
        }
        idle.forEach(this::retire);
    }

    /** Ends a stream in good order, since servers cut off a client that resets many; a node that ignores the end is not waited for. */
    void retire(BroadcastStream stream) {
        stream.finish();
        inASecond.execute(stream::cancel);
    }
}
