package dev.grapevine.comm.grpc.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** An HTTP proxy on the loopback interface that gives one response to all requests. After a 200, it leads to one local port, whatever was asked. */
public final class ConnectProxy implements AutoCloseable {
    public static final String OK = "HTTP/1.1 200 OK\r\n\r\n";

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final String response;
    private final int targetPort;

    private interface Step {
        void run() throws IOException;
    }

    public ConnectProxy(String response, int targetPort) throws IOException {
        this.response = response;
        this.targetPort = targetPort;
        start(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                start(() -> serve(client));
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Returns each request with its headers. */
    public List<String> requests() {
        return requests;
    }

    private void start(Step step) {
        threads.execute(() -> {
            try {
                step.run();
            } catch (IOException closed) {
                // The other side or the test has ended.
            }
        });
    }

    private void serve(Socket client) throws IOException {
        try (client) {
            requests.add(readHead(client.getInputStream()));
            client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
            if (response.equals(OK)) {
                Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                start(() -> copy(target, client));
                copy(client, target);
            }
        }
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("the request is incomplete");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
