package dev.grapevine.comm.grpc.admission;

import dev.grapevine.comm.FairShare;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** A connection that a client has made to this node. Safe from any thread. */
final class InboundConnection {
    /** More than the nanoseconds of any silence, and little enough for thousands to add up. */
    private static final long CONNECTION = 1L << 42;

    /** Its calls that are not over, by the number of their HTTP/2 stream. Only the connection's thread uses them. */
    final NavigableMap<Integer, InboundCall> calls = new TreeMap<>();

    /** The number of its calls that are being served. */
    final AtomicInteger served = new AtomicInteger();

    final ReadPause pause;

    private final String address;
    private final String host;
    private final Channel channel;
    private volatile long heard = System.nanoTime();
    private volatile long progressAt = heard;
    private long sinceProgress;
    private volatile boolean isKept;

    /** @param address the other side's, with its port */
    InboundConnection(String address, Channel channel) {
        this.address = address.substring(address.indexOf('/') + 1);
        this.host = FairShare.hostOf(this.address);
        this.channel = channel;
        this.pause = new ReadPause(channel, System::nanoTime);
    }

    String address() {
        return address;
    }

    String host() {
        return host;
    }

    Channel channel() {
        return channel;
    }

    void hear() {
        heard = System.nanoTime();
    }

    /** Counts bytes of any of its requests, on the connection's thread. */
    void receive(int bytes, LongSupplier clock) {
        sinceProgress += bytes;
        if (sinceProgress >= EvictingAccount.PROGRESS) {
            sinceProgress = 0;
            progressAt = clock.getAsLong();
        }
    }

    /** Returns when its requests have last made progress together. HTTP/2 lets the sender choose their order. */
    long progressAt() {
        return progressAt;
    }

    /** Notes that a service has responded on it, so that the {@link IdleWatch} leaves it open. */
    void keep() {
        isKept = true;
    }

    boolean isKept() {
        return isKept;
    }

    /**
     * How soon it gives way to another connection: never while it is served, and sooner the longer it has said nothing. So a flood of silent
     * ones pushes out none that shakes hands in time. Of a host the number of connections counts, whatever their silence.
     */
    long idleness() {
        return served.get() > 0 ? 0 : CONNECTION + System.nanoTime() - heard;
    }

    /** Runs a task on the connection's thread, later. */
    void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException | IllegalStateException gone) {
            // The connection has ended with its thread, or has no thread and no calls yet.
        }
    }

    void schedule(Duration delay, Runnable task) {
        execute(() -> {
            var unused = channel.eventLoop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        });
    }

    /** Ends all calls with a status, and then the connection. */
    void dismiss(Status status) {
        execute(() -> {
            calls.values().forEach(call -> call.reset(status));
            execute(this::cut);
        });
    }

    /** Closes the connection at once, without what waits to be sent. */
    void cut() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var unused = first == null ? channel.close() : first.close();
    }
}
