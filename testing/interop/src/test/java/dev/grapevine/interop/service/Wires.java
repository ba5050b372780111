package dev.grapevine.interop.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntPredicate;

/** Forwards TCP connections between two loopback addresses, port by port. A port that is cut swallows all bytes. */
final class Wires implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> servers = new ArrayList<>();
    private final Map<Socket, Integer> sockets = new ConcurrentHashMap<>();
    private volatile IntPredicate isCut = port -> false;

    void lay(String from, String to, int port) throws IOException {
        ServerSocket server = new ServerSocket();
        servers.add(server);
        server.bind(new InetSocketAddress(from, port));
        threads.execute(() -> {
            try {
                while (!server.isClosed()) {
                    connect(server.accept(), to, port);
                }
            } catch (IOException closed) {
                // The test has ended.
            }
        });
    }

    /** Cuts these ports and restores the others. Connections that may have lost bytes are closed. */
    void cutOnly(IntPredicate ports) {
        IntPredicate before = isCut;
        isCut = ports;
        sockets.forEach((socket, port) -> {
            if (before.test(port)) {
                drop(socket);
            }
        });
    }

    private void connect(Socket client, String host, int port) {
        sockets.put(client, port);
        try {
            Socket server = new Socket(host, port);
            threads.execute(() -> copy(client, server, port));
            threads.execute(() -> copy(server, client, port));
        } catch (IOException refused) {
            drop(client);
        }
    }

    private void copy(Socket from, Socket to, int port) {
        byte[] buffer = new byte[16 << 10];
        try {
            to.setTcpNoDelay(true);
            InputStream input = from.getInputStream();
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                if (!isCut.test(port)) {
                    to.getOutputStream().write(buffer, 0, count);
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
        for (ServerSocket server : servers) {
            server.close();
        }
        sockets.keySet().forEach(this::drop);
        threads.shutdown();
    }
}
