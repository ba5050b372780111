package dev.grapevine.comm.grpc;

import dev.grapevine.comm.Transport;
import dev.grapevine.comm.grpc.request.ArrivingCall;
import dev.grapevine.comm.grpc.request.ArrivingFrames;
import dev.grapevine.comm.grpc.request.CallStream;
import dev.grapevine.comm.grpc.request.SpooledFile;
import dev.grapevine.comm.grpc.response.Recipient;
import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.comm.grpc.response.Reservations;
import dev.grapevine.comm.grpc.response.ResponseQueue;
import dev.grapevine.proto.Rejection;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call from its first frame to its last: the bytes that it has brought, and whether it is being served. Until it is served, its
 * connection is charged for the bytes. Safe from any thread.
 */
final class InboundCall implements ArrivingCall {
    /** The header by which a call's handler learns its HTTP/2 stream, of which gRPC tells it nothing. */
    static final AsciiString STREAM = AsciiString.of("grapevine-stream");

    /** The connection that has made the connection of a call. */
    static final Attributes.Key<InboundConnection> OF_TRANSPORT = Attributes.Key.create("grapevine-connection");

    private static final Metadata.Key<String> STREAM_KEY =
            Metadata.Key.of(STREAM.toString(), Metadata.ASCII_STRING_MARSHALLER);

    /** A client gets the full time for a request anew with each part of this size. */
    private static final int PROGRESS_BYTES = 1 << 20;

    private final InboundConnections connections;
    private final InboundConnection connection;
    private final boolean introduction;
    private final Consumer<Status> reset;
    private final ArrivingFrames.Account arriving;
    private final ResponseQueue.Call reservation;
    private long held = COST;
    private boolean served;
    private boolean wasServed;
    private boolean over;

    /** gRPC's task for this call while it waits for a thread. It holds the messages that have arrived. */
    private @Nullable Runnable queued;

    private long waitingSince = System.nanoTime();
    private volatile Runnable whenServed = () -> {};
    private volatile boolean trusted;
    private volatile boolean cancelled;
    private volatile boolean refused;
    private volatile @Nullable SpooledFile spooled;

    /**
     * @param introduction whether nothing is due of it but who the peer is
     * @param reset ends the call at once, and tells both sides
     * @param hasRead see {@link Recipient}
     */
    InboundCall(
            InboundConnections connections,
            InboundConnection connection,
            boolean introduction,
            Consumer<Status> reset,
            BooleanSupplier hasRead) {
        this.connections = connections;
        this.connection = connection;
        this.introduction = introduction;
        this.arriving = ArrivingFrames.ofProcess()
                .open(() -> reset.accept(Status.RESOURCE_EXHAUSTED.withDescription(ArrivingFrames.NO_ROOM)));
        this.reset = reset;
        this.reservation =
                ResponseQueue.ofProcess().open(new Recipient(connection.host(), connection, hasRead, this::refuse));
        connections.note(connection, held, 0);
    }

    /** That of a call; null if the call is over already, or its server has no admission. */
    static @Nullable InboundCall of(ServerCall<?, ?> call, Metadata headers) {
        InboundConnection connection = call.getAttributes().get(OF_TRANSPORT);
        String stream = headers.get(STREAM_KEY);
        return connection == null || stream == null ? null : connection.requests.get(Integer.parseInt(stream));
    }

    /** Returns the interceptor that offers each call's {@link Reservation} to its service. */
    static Reservations reservations() {
        return new Reservations((call, headers) -> {
            InboundCall request = of(call, headers);
            return request == null ? Reservation.UNLIMITED : request.reservation;
        });
    }

    /** Notes what has come; false if it is an introduction, and longer than one may be. */
    synchronized boolean bring(int bytes, long longestIntroduction) {
        if (!over) {
            if ((held + bytes) / PROGRESS_BYTES > held / PROGRESS_BYTES) {
                waitingSince = System.nanoTime();
            }
            held += bytes;
            connections.note(connection, bytes, 0);
        }
        return !introduction || held - COST <= longestIntroduction;
    }

    @Override
    public synchronized void unload(long bytes, boolean progress) {
        if (!over) {
            held -= bytes;
            connections.note(connection, -bytes, 0);
            waitingSince = progress ? System.nanoTime() : waitingSince;
        }
    }

    @Override
    public void spooled(SpooledFile file) {
        spooled = file;
    }

    @Override
    public @Nullable SpooledFile spooled() {
        return spooled;
    }

    /** Returns the bytes that its connection is charged for it. */
    synchronized long held() {
        return held;
    }

    /** Returns the bytes that have arrived since the call was last served. */
    synchronized long arrived() {
        return wasServed ? held : held - COST;
    }

    /** Marks the request as complete, with somebody at work on it. */
    synchronized void serve() {
        if (!over) {
            connections.note(connection, -held, served ? 0 : 1);
            held = 0;
            served = true;
            if (!wasServed) {
                whenServed.run();
            }
            wasServed = true;
        }
    }

    @Override
    public void whenServed(Runnable task) {
        whenServed = task;
    }

    /** The account of the call's messages once its caller is trusted. */
    ArrivingFrames.Account arriving() {
        return arriving;
    }

    /** Whether a service has ever had a complete request of this call. */
    synchronized boolean wasServed() {
        return wasServed;
    }

    /**
     * Has gRPC's next task for this call run; gRPC has one at a time. If the call ends before it was served, the task is dropped with its
     * request, for which nobody is charged from then on.
     */
    void execute(Runnable task, Executor threads) {
        synchronized (this) {
            queued = task;
        }
        threads.execute(() -> dequeue().run());
    }

    private synchronized Runnable dequeue() {
        Runnable task = queued;
        queued = null;
        return task == null ? () -> {} : task;
    }

    /** The caller has proven its identity, so the call's bytes are no longer charged. */
    void trust() {
        trusted = true;
        connection.authenticate();
        serve();
    }

    boolean isTrusted() {
        return trusted;
    }

    /** The client has reset the stream. */
    void cancel() {
        cancelled = true;
    }

    boolean isCancelled() {
        return cancelled;
    }

    /** The client has so many bytes of the answer before it, and takes none at the moment. */
    synchronized void unread(long bytes) {
        if (!over && !refused && !reservation.sent(bytes)) {
            connections.unread().add(this, bytes);
        }
    }

    /** The client takes more. */
    void read() {
        reservation.read();
        connections.unread().remove(this);
    }

    @Override
    public String host() {
        return connection.host();
    }

    void reset(Status status) {
        reset.accept(status);
    }

    void reset(Rejection why) {
        reset.accept(CallStream.statusOf(why));
    }

    @Override
    public boolean isRefused() {
        return refused;
    }

    @Override
    public void refuse(Rejection why) {
        refused = true;
        connections.refuse(connection, this, why);
    }

    /** Cuts off a peer that has a certificate and has not shown it: Java's TLS, with which its host is met next, takes more kinds of them. */
    void meetWithJavaTls() {
        connections.rareClients().set(connection.host(), true);
        connections.refuse(
                connection,
                new Rejection(Transport.WITHHELD_CERTIFICATE, "its TLS certificate was not presented; it may retry"));
    }

    /** We have done our part; the call lasts until the client has taken the answer. */
    synchronized void answered() {
        if (served && !over) {
            long change = COST - held;
            served = false;
            held = COST;
            waitingSince = System.nanoTime();
            connections.note(connection, change, -1);
        }
    }

    synchronized void end() {
        if (!over) {
            over = true;
            if (!wasServed && held > COST) {
                queued = null;
            }
            connections.note(connection, -held, served ? -1 : 0);
            reservation.close();
            read();
        }
    }

    /** For how many nanoseconds we have waited for the client; 0 while the call is served or waits for one of our threads. */
    synchronized long waited() {
        return served || queued != null ? 0 : System.nanoTime() - waitingSince;
    }
}
