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
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A call from its first frame to its last, in one {@link CallStage} at a time. Until it is admitted, its bytes belong to the incomplete requests, where it may be evicted. From then on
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
    private final BiConsumer<Status, CallStage> reset;
    private final AtomicReference<CallStage> stage = new AtomicReference<>(CallStage.ARRIVING);
    private final long number = NUMBERS.incrementAndGet();
    private boolean isUnary;
    private volatile @Nullable Deadline deadline;
    private @Nullable ByteString offered;
    private long arrived;
    private volatile @Nullable LongConsumer progress;

    /**
     * @param reset ends the call at once and tells both sides, on the connection's thread; it gets the stage that the call has left
     * @param hasRead see {@link Recipient}
     */
    InboundCall(
            InboundConnections connections,
            InboundConnection connection,
            RequestSizes sizes,
            BiConsumer<Status, CallStage> reset,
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
        CallStage now = stage();
        return now == CallStage.LATE || (now != CallStage.QUEUED && connections.incomplete.isStalled(this));
    }

    CallStage stage() {
        return Objects.requireNonNull(stage.get());
    }

    /** Returns the stage that the call has left, or null if its stage does not lead to the next one. */
    private @Nullable CallStage moveTo(CallStage next) {
        CallStage before = stage.getAndUpdate(now -> now.leadsTo(next) ? next : now);
        if (!before.leadsTo(next)) {
            return null;
        }
        if (next == CallStage.SERVED) {
            connection.served.incrementAndGet();
        } else if (before == CallStage.SERVED) {
            connection.served.decrementAndGet();
        }
        return before;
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

    /** Notes that the request waits for room in its turn, which is not the client's fault. */
    void queue() {
        moveTo(CallStage.QUEUED);
    }

    void putLast() {
        moveTo(CallStage.LATE);
    }

    /** Notes that a service takes the messages that have arrived. */
    void admit() {
        arrived = 0;
        connections.incomplete.remove(this);
        moveTo(CallStage.SERVED);
    }

    /** Admits a gossip stream whose peer has proven its identity. The observer is told of its bytes as they arrive. */
    public void trust(LongConsumer observer) {
        connection.execute(() -> {
            progress = observer;
            connection.keep();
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
        moveTo(CallStage.CANCELLED);
    }

    public boolean isCancelled() {
        return stage() == CallStage.CANCELLED;
    }

    /** The client has so many bytes of the response before it, and takes none at the moment. */
    void unread(long bytes) {
        if (!isOver() && !reservation.sent(bytes)) {
            connections.unread.remove(this);
            connections.unread.add(this, bytes);
        }
    }

    /** The client takes more. */
    void read() {
        reservation.read();
        connections.unread.remove(this);
    }

    /** Ends the call with a status, and returns false if that has happened already. */
    boolean reset(Status status) {
        CallStage before = moveTo(CallStage.ENDING);
        if (before != null) {
            connection.execute(() -> reset.accept(status, before));
        }
        return before != null;
    }

    @Override
    public void refuse(Rejection why) {
        if (reset(CallStream.statusOf(why))) {
            connections.report(connection, why);
        }
    }

    /** Notes that the call's refusal cannot be sent yet. The call then holds no more than any response that is not read. */
    void awaitRefusal() {
        if (moveTo(CallStage.REFUSED) != null) {
            release();
            connections.unread.add(this, COST);
        }
    }

    boolean isOver() {
        return stage().isOver();
    }

    /**
     * Cuts off a peer that has a certificate and has not shown it: Java's TLS, with which its host is met next, takes
     * more kinds of them.
     *
     * <p>So an unauthenticated client that omits a required certificate can delay its host's next handshake, once per
     * process, while Java's TLS implementation is loaded.
     */
    public void meetWithJavaTls() {
        connections.rareClients.set(connection.host(), true);
        connections.refuse(
                connection,
                new Rejection(Transport.WITHHELD_CERTIFICATE, "its TLS certificate was not presented; it may retry"));
    }

    /** The service or its gate has done its part. */
    void answered() {
        if (moveTo(CallStage.ANSWERED) == CallStage.SERVED) {
            // The client's time to take the response begins now.
            connections.incomplete.noteProgress(this);
            connections.incomplete.add(this, COST);
        }
        charge.release();
    }

    /** The stream is closed. */
    void end() {
        moveTo(CallStage.CLOSED);
        reservation.close();
        read();
        release();
    }

    private void release() {
        connections.incomplete.remove(this);
        charge.release();
    }
}
