package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards TCP connections, as an ingress in front of the peers does. */
final class TcpProxy {
    private final Set<ServerSocket> listeners = ConcurrentHashMap.newKeySet();
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();

    /** Listens at one address, and forwards each connection to another. */
    void forward(InetSocketAddress front, InetSocketAddress back) {
        try {
            ServerSocket listener = new ServerSocket();
            listeners.add(listener);
            listener.bind(front);
            spawn(() -> accept(listener, back));
        } catch (IOException e) {
            throw new CommandFailure("the proxy cannot listen at " + front, e);
        }
    }

    private void accept(ServerSocket listener, InetSocketAddress back) {
        try {
            while (true) {
                Socket client = listener.accept();
                accepted.add(client);
                if (listener.isClosed()) {
                    client.close();
                }
                spawn(() -> relay(client, back));
            }
        } catch (IOException stopped) {
            listeners.remove(listener);
        }
    }

    private void relay(Socket client, InetSocketAddress back) {
        try (client;
                Socket server = new Socket(back.getAddress(), back.getPort())) {
            spawn(() -> copy(server, client));
            copy(client, server);
        } catch (IOException refused) {
            // The client learns of it when its connection closes.
        } finally {
            accepted.remove(client);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The end of either connection closes both.
        }
    }

    private static void spawn(Runnable task) {
        Thread thread = new Thread(task, "tcp-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    /** Closes all ports and connections, and returns the client's IP address of each connection. */
    List<String> stop() {
        List<String> clients = accepted.stream()
                .map(client -> client.getInetAddress().getHostAddress())
                .toList();
        try {
            for (ServerSocket listener : listeners) {
                listener.close();
            }
            for (Socket client : accepted) {
                client.close();
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot stop the proxy", e);
        }
        return clients;
    }
}
