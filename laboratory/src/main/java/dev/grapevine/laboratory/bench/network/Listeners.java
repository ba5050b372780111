package dev.grapevine.laboratory.bench.network;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.laboratory.bench.LoadChaincode;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Testbed;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** The event streams of one phase, at one peer. A stream that ends before the phase does is a failed call. */
final class Listeners implements AutoCloseable {
    private static final int STREAMS_PER_CONNECTION = 20;
    private static final Duration PATIENCE = Duration.ofMinutes(3);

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
    private final List<Listener<?, ?>> followers = new ArrayList<>();
    private final AtomicLong replays = new AtomicLong();
    private volatile boolean closed;

    Listeners(GatewayPeer peer, int count, Tally failures) {
        this.connections = Stream.generate(() -> peer.connect("User1"))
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
                .forEach(client -> followers.add(
                        switch (kind) {
                            case BLOCKS, LARGE -> deliver(client, DeliverGrpc.getDeliverMethod(), first);
                            case FILTERED -> deliver(client, DeliverGrpc.getDeliverFilteredMethod(), first);
                            case EVENTS -> events(client, first, (stream, events) -> {});
                        }));
    }

    /** Waits until every stream has received this many blocks, or has failed. */
    void awaitBlocks(long blocks) {
        Predicate<Listener<?, ?>> isBehind = stream -> !stream.ended && stream.received.get() < blocks;
        if (!Await.within(
                PATIENCE, Duration.ofMillis(50), () -> followers.stream().noneMatch(isBehind))) {
            followers.stream()
                    .filter(isBehind)
                    .forEach(
                            stream -> stream.fail(Status.DEADLINE_EXCEEDED.withDescription("a block has not arrived")));
        }
    }

    /** Has each client replay the events from the genesis block, again and again. The last block must have an event. */
    void replayUpTo(long last) {
        clients().forEach(client -> replay(client, last));
    }

    private void replay(Connection client, long last) {
        events(client, 0, (stream, events) -> {
            if (events.getBlockNumber() == last && !closed) {
                stream.cancel();
                replays.incrementAndGet();
                replay(client, last);
            }
        });
    }

    long finishedReplays() {
        return replays.get();
    }

    private Listener<?, ?> events(
            Connection client, long first, BiConsumer<Listener<?, ?>, ChaincodeEventsResponse> handler) {
        ByteString request = ChaincodeEventsRequest.newBuilder()
                .setChannelId(Testbed.CHANNEL)
                .setChaincodeId(LoadChaincode.NAME)
                .setIdentity(client.identity().serialized())
                .setStartPosition(position(first))
                .build()
                .toByteString();
        return new Listener<>(client, GatewayGrpc.getChaincodeEventsMethod(), handler)
                .start(SignedChaincodeEventsRequest.newBuilder()
                        .setRequest(request)
                        .setSignature(client.identity().sign(request))
                        .build());
    }

    private Listener<?, ?> deliver(Connection client, MethodDescriptor<Envelope, DeliverResponse> method, long first) {
        SeekInfo seek = SeekInfo.newBuilder()
                .setStart(position(first))
                .setStop(position(Long.MAX_VALUE))
                .build();
        return new Listener<>(client, method, (stream, response) -> {
                    if (response.hasStatus()) {
                        stream.fail(Status.ABORTED.withDescription(
                                response.getStatus().name()));
                    }
                })
                .start(client.envelope(HeaderType.DELIVER_SEEK_INFO, Testbed.CHANNEL, seek.toByteString()));
    }

    private static SeekPosition position(long block) {
        return SeekPosition.newBuilder()
                .setSpecified(SeekSpecified.newBuilder().setNumber(block))
                .build();
    }

    private final class Listener<Q, R> extends ClientCall.Listener<R> {
        private final long begun = System.nanoTime();
        private final AtomicLong received = new AtomicLong();
        private final String method;
        private final ClientCall<Q, R> call;
        private final BiConsumer<Listener<?, ?>, R> handler;
        private volatile boolean ended;

        Listener(Connection client, MethodDescriptor<Q, R> method, BiConsumer<Listener<?, ?>, R> handler) {
            this.method = String.valueOf(method.getBareMethodName());
            this.call = client.channel().newCall(method, CallOptions.DEFAULT.withExecutor(Runnable::run));
            this.handler = handler;
        }

        Listener<Q, R> start(Q request) {
            call.start(this, new Metadata());
            call.sendMessage(request);
            call.halfClose();
            call.request(Integer.MAX_VALUE);
            return this;
        }

        @Override
        public void onMessage(R response) {
            handler.accept(this, response);
            received.incrementAndGet();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            fail(status);
        }

        void fail(Status status) {
            if (!ended && !closed) {
                failures.failed(System.nanoTime() - begun, Tally.cause(method, status));
            }
            ended = true;
        }

        void cancel() {
            ended = true;
            call.cancel("the replay is complete", null);
        }
    }

    @Override
    public void close() {
        closed = true;
        connections.forEach(Connection::close);
    }
}
