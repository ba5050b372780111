package dev.grapevine.comm.grpc.admission;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.Transport;
import dev.grapevine.comm.grpc.response.Recipient;
import dev.grapevine.comm.grpc.response.ResponseQueue;
import dev.grapevine.proto.Rejection;
import io.grpc.Attributes;
import io.grpc.Deadline;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A call from its first frame to its last. Until it is admitted, its bytes belong to the incomplete requests, where it may be evicted. From then on
 * it has a {@link CallCharge}. Only the connection's thread counts its bytes and admits it, and the rest is safe from any thread.
 */
public final class InboundCall implements Upload {
    static final Attributes.Key<InboundConnection> OF_TRANSPORT = Attributes.Key.create("grapevine-connection");

    /** The cost of a call without its headers and messages. */
    static final int COST = 8 << 10;

    /** The cost of a frame beside its bytes, so that many small ones are no cheaper than they are. */
    static final int FRAME = 256;

    private static final AtomicLong NUMBERS = new AtomicLong();

    final ResponseQueue.Call reservation;
    final CallCharge charge;
    final Executor threads;

    private final InboundConnections connections;
    private final InboundConnection connection;
    private final Consumer<Status> reset;
    private final AtomicBoolean served = new AtomicBoolean();
    private final long number = NUMBERS.incrementAndGet();
    private boolean isUnary;
    private volatile @Nullable Deadline deadline;
    private @Nullable ByteString offered;
    private long arrived;
    private volatile boolean wasAdmitted;
    private volatile @Nullable LongConsumer progress;
    private volatile boolean isQueued;
    private volatile boolean isLate;
    private volatile boolean cancelled;
    private volatile boolean over;

    /**
     * @param reset ends the call at once and tells both sides, on the connection's thread
     * @param hasRead see {@link Recipient}
     */
    InboundCall(
            InboundConnections connections,
            InboundConnection connection,
            RequestSizes sizes,
            Consumer<Status> reset,
            BooleanSupplier hasRead) {
        this.connections = connections;
        this.connection = connection;
        this.reset = reset;
        this.threads = sizes.threads();
        this.charge = new CallCharge(sizes.served().open(connection), connection::execute);
        this.reservation =
                ResponseQueue.ofProcess().open(new Recipient(connection.host(), connection, hasRead, this::refuse));
        connections.incomplete.add(this, COST);
    }

    /** Returns the record of a call that is beginning. gRPC runs its handler within the call's first frame, so it is the connection's newest. */
    public static InboundCall of(ServerCall<?, ?> call) {
        InboundConnection connection =
                Objects.requireNonNull(call.getAttributes().get(OF_TRANSPORT), "the server has no admission");
        return Objects.requireNonNull(connection.calls.lastEntry()).getValue();
    }

    InboundConnection connection() {
        return connection;
    }

    @Override
    public String host() {
        return connection.host();
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public boolean isStalled() {
        return isQueued ? isLate : connections.incomplete.isStalled(this);
    }

    /** Notes that the call is sending a large request. */
    void beginUpload() {
        connections.incomplete.markAsUpload(this);
    }

    /** A request may stay on the heap while the other calls take no more than is free. The rest is for ordinary calls, and for bytes on their way to the disk. */
    boolean mayStayOnHeap() {
        return connections.incomplete.fits(connections.incomplete.used() - arrived);
    }

    boolean makeRoomOnHeap(long bytes) {
        return connections.incomplete.makeRoomFor(bytes);
    }

    /** Counts bytes that have arrived or, if the number is negative, that have left the heap. */
    void bring(long bytes) {
        arrived += bytes;
        connections.incomplete.add(this, bytes);
    }

    /** Returns the bytes that have arrived since the call was last admitted. */
    long arrived() {
        return arrived;
    }

    /** Notes that a {@link CallGate} waits for the only request of this call. */
    void expectOneRequest(@Nullable Deadline until) {
        isUnary = true;
        deadline = until;
    }

    boolean isUnary() {
        return isUnary;
    }

    long nanosLeft() {
        Deadline until = deadline;
        return until == null ? Long.MAX_VALUE : until.timeRemaining(TimeUnit.NANOSECONDS);
    }

    /** Keeps a {@link LargeRequest} for the gate. Its bytes are no longer incomplete. */
    void offer(ByteString request) {
        offered = request;
        bring(-arrived);
    }

    Optional<ByteString> takeOffered() {
        Optional<ByteString> request = Optional.ofNullable(offered);
        offered = null;
        return request;
    }

    /** Notes whether the request waits for room, which is not the client's fault. */
    void setQueued(boolean queued) {
        isQueued = queued;
    }

    /** Notes whether the queue has put the request last. It then counts as stalled, or else such requests would keep all new ones out. */
    void setLate(boolean late) {
        isLate = late;
    }

    boolean isLate() {
        return isLate;
    }

    /** Whether the client is to blame if nothing happens. */
    boolean awaitsClient() {
        return !isQueued && !served.get();
    }

    /** Notes that a service takes the messages that have arrived. */
    void admit() {
        arrived = 0;
        connections.incomplete.remove(this);
        if (!wasAdmitted && !over) {
            wasAdmitted = true;
            connection.served.incrementAndGet();
            served.set(true);
        }
    }

    boolean wasAdmitted() {
        return wasAdmitted;
    }

    /** Admits a gossip stream whose peer has proven its identity. The observer is told of its bytes as they arrive. */
    public void trust(LongConsumer observer) {
        connection.execute(() -> {
            progress = observer;
            admit();
        });
    }

    /** Returns the observer of a trusted stream, and null for any other call. */
    @Nullable
    LongConsumer progress() {
        return progress;
    }

    /** The client has reset the stream. */
    void cancel() {
        cancelled = true;
    }

    public boolean isCancelled() {
        return cancelled;
    }

    /** The client has so many bytes of the response before it, and takes none at the moment. */
    void unread(long bytes) {
        if (!over && !reservation.sent(bytes)) {
            connections.unread.remove(this);
            connections.unread.add(this, bytes);
        }
    }

    /** The client takes more. */
    void read() {
        reservation.read();
        connections.unread.remove(this);
    }

    void reset(Status status) {
        over = true;
        connection.execute(() -> reset.accept(status));
    }

    @Override
    public void refuse(Rejection why) {
        if (!over) {
            reset(CallStream.statusOf(why));
            connections.report(connection, why);
        }
    }

    /** Whether the call has ended, or is about to be reset. */
    boolean isOver() {
        return over;
    }

    /** Cuts off a peer that has a certificate and has not shown it: Java's TLS, with which its host is met next, takes more kinds of them. */
    public void meetWithJavaTls() {
        connections.rareClients.set(connection.host(), true);
        connections.refuse(
                connection,
                new Rejection(Transport.WITHHELD_CERTIFICATE, "its TLS certificate was not presented; it may retry"));
    }

    /** The service has done its part. The call lasts until the client has taken the response. */
    void answered() {
        if (served.getAndSet(false)) {
            connection.served.decrementAndGet();
            connections.incomplete.add(this, COST);
        }
    }

    /** The stream is closed. */
    void end() {
        over = true;
        answered();
        connections.incomplete.remove(this);
        reservation.close();
        read();
        charge.release();
    }
}
