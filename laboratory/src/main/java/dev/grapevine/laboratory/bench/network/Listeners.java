package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.EventStream;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Tally;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** The event streams of one phase, at one peer. A stream that ends before the phase does is a failed call. */
final class Listeners implements AutoCloseable {
    private static final int STREAMS_PER_CONNECTION = 20;
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String REPLAYED = "the replay is complete";

    enum Kind {
        BLOCKS,
        FILTERED,
        EVENTS,
        LARGE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final List<Connection> connections;
    private final int count;
    private final Tally failures;
    private final List<EventStream<?>> followers = new ArrayList<>();
    private final AtomicLong replays = new AtomicLong();
    private volatile boolean closed;

    Listeners(Peer peer, int count, Tally failures) {
        this.connections = Stream.generate(peer::client)
                .limit((count - 1) / STREAMS_PER_CONNECTION + 1)
                .toList();
        this.count = count;
        this.failures = failures;
    }

    private Stream<Connection> clients() {
        return IntStream.range(0, count).mapToObj(client -> connections.get(client % connections.size()));
    }

    /** Opens the streams at a block. Each block from there on must have a chaincode event. */
    void follow(Kind kind, long first) {
        clients()
                .forEach(client -> followers.add(counted(
                        switch (kind) {
                            case BLOCKS, LARGE -> deliver(client, DeliverGrpc.getDeliverMethod(), first);
                            case FILTERED -> deliver(client, DeliverGrpc.getDeliverFilteredMethod(), first);
                            case EVENTS ->
                                EventStream.ofEvents(client, EventStream.eventsFrom(first), (stream, events) -> {});
                        })));
    }

    private static EventStream<?> deliver(
            Connection client, MethodDescriptor<Envelope, DeliverResponse> method, long first) {
        return EventStream.ofBlocks(client, method, ValidChains.FIRST, first, block -> {});
    }

    /** Counts the end of a stream as a failure, unless it is the end of a replay or of the phase. */
    private EventStream<?> counted(EventStream<?> stream) {
        long begun = System.nanoTime();
        CompletableFuture<Void> unused = stream.ended().thenAccept(status -> {
            if (!closed && !REPLAYED.equals(status.getDescription())) {
                failures.failed(System.nanoTime() - begun, Tally.cause(stream.method(), status));
            }
        });
        return stream;
    }

    /** Waits until every stream has received this many blocks, or has failed. */
    void awaitBlocks(long blocks) {
        Predicate<EventStream<?>> isBehind = stream -> !stream.ended().isDone() && stream.received() < blocks;
        if (!Await.within(
                PATIENCE, Duration.ofMillis(50), () -> followers.stream().noneMatch(isBehind))) {
            followers.stream()
                    .filter(isBehind)
                    .forEach(stream -> stream.end(Status.DEADLINE_EXCEEDED.withDescription("a block has not arrived")));
        }
    }

    /** Has each client replay the events from the genesis block, again and again. The last block must have an event. */
    void replayUpTo(long last) {
        clients().forEach(client -> replay(client, last));
    }

    private void replay(Connection client, long last) {
        counted(EventStream.ofEvents(client, EventStream.eventsFrom(0), (stream, events) -> {
            if (events.getBlockNumber() == last && !closed) {
                stream.end(Status.CANCELLED.withDescription(REPLAYED));
                replays.incrementAndGet();
                replay(client, last);
            }
        }));
    }

    long finishedReplays() {
        return replays.get();
    }

    @Override
    public void close() {
        closed = true;
        connections.forEach(Connection::close);
    }
}
