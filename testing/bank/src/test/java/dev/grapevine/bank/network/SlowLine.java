package dev.grapevine.bank.network;

import dev.grapevine.node.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A TCP proxy in front of a peer, behind which clients are distant. Each connection carries so many bytes in each delay, in both directions. */
public final class SlowLine implements AutoCloseable {
    private static final Duration DELAY = Duration.ofMillis(100);

    private final ServerSocket listener = new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Peer peer;
    private volatile int bytesInDelay = Integer.MAX_VALUE;

    public SlowLine(Peer peer) throws IOException {
        this.peer = peer;
        // The default buffer can hold fewer bytes than the line carries in one delay.
        listener.setReceiveBufferSize(1 << 20);
        var unused = threads.submit(this::accept);
    }

    public Client connect() {
        return peer.connectThrough(Network.HOST + ":" + listener.getLocalPort());
    }

    /** Sets the rate of each connection, until {@link #lift}. */
    public void throttle(int bytesPerSecond) {
        bytesInDelay = (int) (bytesPerSecond * DELAY.toMillis() / 1000);
    }

    public void lift() {
        bytesInDelay = Integer.MAX_VALUE;
    }

    private boolean accept() throws IOException {
        while (true) {
            Socket client = listener.accept();
            Socket server =
                    new Socket(InetAddress.getLoopbackAddress(), peer.endpoint().port());
            sockets.addAll(List.of(client, server));
            var unusedUp = threads.submit(() -> copy(client, server));
            var unusedDown = threads.submit(() -> copy(server, client));
        }
    }

    private boolean copy(Socket from, Socket to) throws IOException {
        byte[] buffer = new byte[1 << 18];
        try (from;
                to) {
            for (int read = 0;
                    read >= 0;
                    read = from.getInputStream().read(buffer, 0, Math.min(buffer.length, bytesInDelay))) {
                Await.pause(bytesInDelay == Integer.MAX_VALUE ? Duration.ZERO : DELAY);
                to.getOutputStream().write(buffer, 0, read);
            }
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
