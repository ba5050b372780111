package dev.grapevine.comm.grpc;

import dev.grapevine.comm.grpc.tls.TlsProvider;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Netty's threads, which all nodes of a process may share. Whoever creates them closes them, after the nodes. */
public final class NettyThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NettyThreads.class);
    private static final long PATIENCE_SECONDS = 3;

    private final EventLoopGroup group;
    private final Class<? extends Channel> client;
    private final Class<? extends ServerChannel> server;
    private final Set<ManagedChannel> channels = ConcurrentHashMap.newKeySet();

    public NettyThreads(EventLoopGroup group, Class<? extends Channel> client, Class<? extends ServerChannel> server) {
        this.group = group;
        this.client = client;
        this.server = server;
    }

    /**
     * So many daemon threads, on Linux with the system's own way of waiting, which costs an idle peer less than Java's.
     *
     * @param threads at least 1; one serves dozens of peers
     */
    public static NettyThreads create(int threads) {
        return create(threads, (thread, failure) -> LOG.error("Network thread failed: {}", thread.getName(), failure));
    }

    /**
     * The same, told of what ends a thread, and of memory that has run out, which does not.
     *
     * @param threads at least 1
     */
    // These groups are deprecated since Netty 4.2, which has others. gRPC before 1.83 has Netty 4.1, and runs here,
    // too.
    @SuppressWarnings("deprecation")
    public static NettyThreads create(int threads, Thread.UncaughtExceptionHandler faults) {
        TlsProvider.select();
        ThreadFactory daemons = new DefaultThreadFactory("grapevine-net", true);
        ThreadFactory watched = task -> {
            Thread thread = daemons.newThread(task);
            thread.setUncaughtExceptionHandler(faults);
            return thread;
        };
        return Epoll.isAvailable()
                ? new NettyThreads(
                        new EpollEventLoopGroup(threads, watched),
                        EpollSocketChannel.class,
                        EpollServerSocketChannel.class)
                : new NettyThreads(
                        new NioEventLoopGroup(threads, watched), NioSocketChannel.class, NioServerSocketChannel.class);
    }

    public EventLoopGroup group() {
        return group;
    }

    public Class<? extends Channel> client() {
        return client;
    }

    public Class<? extends ServerChannel> server() {
        return server;
    }

    /** Builds a channel that runs on these threads, and ends before them. A channel that outlives its threads never frees its resources. */
    public ManagedChannel open(NettyChannelBuilder builder) {
        channels.removeIf(ManagedChannel::isTerminated);
        ManagedChannel channel = builder.eventLoopGroup(group).build();
        channels.add(channel);
        return channel;
    }

    /** Completes when each thread has run an empty task, and fails if one has ended. */
    public CompletableFuture<Void> ping() {
        // Unlike runAsync, a dependent stage turns a rejected task into a failed future.
        return CompletableFuture.allOf(StreamSupport.stream(group.spliterator(), false)
                .map(thread -> CompletableFuture.completedFuture(null).thenRunAsync(() -> {}, thread))
                .toArray(CompletableFuture<?>[]::new));
    }

    private void endChannels() {
        channels.forEach(ManagedChannel::shutdownNow);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        try {
            for (ManagedChannel channel : channels) {
                channel.awaitTermination(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        channels.clear();
    }

    /** Ends the threads and waits for that, a few seconds at most. Not to be called on one of them. */
    @Override
    public void close() {
        endChannels();
        if (!group.shutdownGracefully(0, 1, TimeUnit.SECONDS)
                .awaitUninterruptibly(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            LOG.warn("Network threads did not stop within {} s", PATIENCE_SECONDS);
        }
    }
}
