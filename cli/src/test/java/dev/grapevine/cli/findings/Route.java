package dev.grapevine.cli.findings;

import dev.grapevine.node.Await;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards TCP connections to a local port, and can fail as a network does. */
final class Route implements AutoCloseable {
    enum State {
        OPEN,
        SLOW,
        /** Every twentieth segment is late, which is how TCP shows a lost packet. */
        LOSSY,
        SILENT,
        RESETTING
    }

    private static final int SLOW_BYTES_PER_SECOND = 16_000;
    private static final int LOST_SEGMENT = 20;
    private static final Duration RETRANSMISSION = Duration.ofMillis(200);

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> dead = ConcurrentHashMap.newKeySet();
    private final AtomicInteger segments = new AtomicInteger();
    private volatile State state = State.OPEN;

    Route(int target) throws IOException {
        threads.execute(() -> accept(target));
    }

    Endpoint endpoint() {
        return new Endpoint("127.0.0.1", server.getLocalPort());
    }

    void become(State next) {
        boolean losesConnections = state == State.SILENT || next == State.RESETTING;
        state = next;
        if (losesConnections) {
            sockets.forEach(this::drop);
        }
    }

    /** Drops all further packets of the present connections. New connections work. */
    void silenceConnections() {
        dead.addAll(sockets);
    }

    private void accept(int target) {
        try {
            while (!server.isClosed()) {
                connect(server.accept(), target);
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private void connect(Socket client, int target) {
        sockets.add(client);
        try {
            Socket upstream = new Socket(server.getInetAddress(), target);
            threads.execute(() -> copy(client, upstream));
            threads.execute(() -> copy(upstream, client));
        } catch (IOException | RejectedExecutionException e) {
            drop(client);
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[4096];
        try {
            InputStream input = from.getInputStream();
            for (int count = input.read(buffer); count >= 0 && state != State.RESETTING; count = input.read(buffer)) {
                if (state == State.LOSSY && segments.getAndIncrement() % LOST_SEGMENT == 0) {
                    Await.pause(RETRANSMISSION);
                }
                if (state != State.SILENT && !dead.contains(from) && !dead.contains(to)) {
                    to.getOutputStream().write(buffer, 0, count);
                }
                if (state == State.SLOW) {
                    Await.pause(Duration.ofSeconds(count).dividedBy(SLOW_BYTES_PER_SECOND));
                }
            }
        } catch (IOException disconnected) {
            // Both ends are closed below.
        }
        drop(from);
        drop(to);
    }

    private void drop(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        become(State.RESETTING);
        threads.shutdown();
    }
}
