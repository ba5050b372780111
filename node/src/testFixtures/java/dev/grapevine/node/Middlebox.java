package dev.grapevine.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A TCP proxy on the loopback interface that can forget its connections without closing them, as a NAT does. */
public final class Middlebox implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();

    /** Whether new connections carry nothing either. */
    public volatile boolean down;

    /** Whether the target still receives what is sent on a forgotten connection. */
    public volatile boolean losesOnlyResponses;

    public Middlebox(String target) throws IOException {
        int port = Integer.parseInt(target.substring(target.indexOf(':') + 1));
        threads.execute(() -> accept(port));
    }

    public String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    public void forgetConnections() {
        sockets.stream()
                .filter(socket -> !losesOnlyResponses || socket.getLocalPort() != server.getLocalPort())
                .forEach(forgotten::add);
    }

    private void accept(int port) {
        try {
            while (true) {
                Socket client = server.accept();
                sockets.add(client);
                if (!down) {
                    Socket target = new Socket(server.getInetAddress(), port);
                    sockets.add(target);
                    threads.execute(() -> copy(client, target));
                    threads.execute(() -> copy(target, client));
                }
            }
        } catch (IOException closed) {
            threads.shutdown();
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[8192];
        try {
            int count = from.getInputStream().read(buffer);
            while (count >= 0 && !forgotten.contains(from)) {
                to.getOutputStream().write(buffer, 0, count);
                count = from.getInputStream().read(buffer);
            }
        } catch (IOException closed) {
            // One side or the test has finished.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
