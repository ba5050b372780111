package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers the calls of Docker's Engine API on a socket of the test's, and records them. It has images and containers in name only. */
final class StandInEngine implements AutoCloseable {
    static final String BUILD_RESULT = "the archive of /chaincode/output";

    /** @param path without the version in front */
    record Call(String method, String version, String path, Map<String, String> query, ByteString body) {
        GoJson json() throws IOException {
            return GoJson.parse(path, body);
        }
    }

    static final class Container {
        final CompletableFuture<Integer> exit = new CompletableFuture<>();
        final CompletableFuture<Void> started = new CompletableFuture<>();
        final Call creation;
        volatile boolean oomKilled;
        volatile ByteString uploaded = ByteString.EMPTY;

        Container(Call creation) {
            this.creation = creation;
        }
    }

    final List<Call> calls = new CopyOnWriteArrayList<>();
    final Set<String> images = ConcurrentHashMap.newKeySet();
    final Map<String, Container> containers = new ConcurrentHashMap<>();

    volatile String version = "1.47";
    volatile String output = "compiling\n";
    volatile int buildStatus;
    volatile boolean refusesHead;

    /** Paths whose progress report ends with this error. */
    final Map<String, String> errors = new ConcurrentHashMap<>();

    /** A path that ends so gets no response. */
    volatile String hangsAt = "nothing";

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final AtomicInteger unnamed = new AtomicInteger();

    /** Returns the endpoint. */
    String listen(Path socket) throws IOException {
        ServerSocketChannel server =
                ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        accept(server, () -> {
            SocketChannel client = server.accept();
            serve(client, Channels.newInputStream(client), Channels.newOutputStream(client));
        });
        return "unix://" + socket;
    }

    /** Returns the endpoint without its scheme. */
    String listen(ServerSocket server) {
        accept(server, () -> {
            Socket client = server.accept();
            serve(client, client.getInputStream(), client.getOutputStream());
        });
        return "localhost:" + server.getLocalPort();
    }

    private interface Acceptor {
        void acceptOne() throws IOException;
    }

    private void accept(Closeable server, Acceptor acceptor) {
        sockets.add(server);
        Object unused = threads.submit(() -> {
            while (true) {
                acceptor.acceptOne();
            }
        });
    }

    private void serve(Closeable client, InputStream in, OutputStream out) {
        sockets.add(client);
        Object unused = threads.submit(() -> {
            try (client) {
                Call call = read(new BufferedInputStream(in));
                calls.add(call);
                if (call.path().endsWith(hangsAt)) {
                    new CompletableFuture<>().get();
                }
                answer(call, out);
                return null;
            }
        });
    }

    private static Call read(InputStream in) throws IOException {
        String[] request = line(in).split("[ ?]", -1);
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            headers.put(line.split(":", 2)[0], line.split(":", 2)[1].strip());
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(in.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0"))));
        for (int size = headers.containsKey("Transfer-Encoding") ? 1 : 0; size > 0; line(in)) {
            size = Integer.parseInt(line(in), 16);
            body.write(in.readNBytes(size));
        }
        Map<String, String> query = new TreeMap<>();
        for (String pair : request.length == 4 ? request[2].split("&", -1) : new String[0]) {
            query.put(pair.split("=", 2)[0], URLDecoder.decode(pair.split("=", 2)[1], StandardCharsets.UTF_8));
        }
        String path = request[1].replaceFirst("^/v[\\d.]+/", "/");
        String version = request[1].substring(0, request[1].length() - path.length());
        return new Call(request[0], version, path, query, ByteString.copyFrom(body.toByteArray()));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private void answer(Call call, OutputStream out) throws IOException, InterruptedException, ExecutionException {
        String path = call.path();
        if (refusesHead && call.method().equals("HEAD")) {
            out.write(bytes("HTTP/1.1 405 Method Not Allowed\r\nContent-Length: 18\r\nConnection: close\r\n\r\n"));
        } else if (path.equals("/_ping")) {
            out.write(bytes("HTTP/1.1 200 OK\r\nApi-Version: " + version + "\r\nConnection: close\r\n\r\n"));
        } else if (path.equals("/images/create") || path.equals("/build")) {
            String error = errors.get(path);
            if (error == null) {
                images.add(call.query()
                        .getOrDefault(
                                "t",
                                call.query().get("fromImage") + ":"
                                        + call.query().get("tag")));
            }
            String last = error == null
                    ? "{\"stream\":\"done\"}"
                    : "{\"errorDetail\":{\"message\":\"%s\"},\"error\":\"%<s\"}".formatted(error);
            respond(out, 200, "{\"stream\":\"Step 1: no \\\"error\\\" so far\"}\r\n" + last + "\r\n");
        } else if (path.startsWith("/images/")) {
            boolean known = images.contains(path.substring("/images/".length(), path.length() - "/json".length()));
            respond(out, known ? 200 : 404, known ? "{}" : "{\"message\":\"No such image\"}");
        } else if (path.equals("/containers/create")) {
            create(call, out);
        } else {
            String[] parts = (path + "/").split("/", -1);
            Container container = containers.get(parts[2]);
            if (container == null) {
                respond(out, 404, "{\"message\":\"No such container\"}");
            } else {
                answer(call, parts[2], container, parts[3], out);
            }
        }
    }

    private void create(Call call, OutputStream out) throws IOException {
        String name = call.query().containsKey("name") ? call.query().get("name") : "build" + unnamed.incrementAndGet();
        if (call.query().containsKey("name")
                && !images.contains(call.json().field("Image").string())) {
            respond(out, 404, "{\"message\":\"No such image\"}");
        } else if (containers.putIfAbsent(name, new Container(call)) != null) {
            respond(out, 409, "{\"message\":\"Conflict. The container name is already in use\"}");
        } else {
            respond(out, 201, "{\"Id\":\"" + name + "\"}");
        }
    }

    private void answer(Call call, String name, Container container, String action, OutputStream out)
            throws IOException, InterruptedException, ExecutionException {
        switch (call.method() + " " + action) {
            case "GET archive" -> respond(out, 200, BUILD_RESULT);
            case "GET json" ->
                respond(
                        out,
                        200,
                        "{\"State\":{\"Running\":%s,\"ExitCode\":%d,\"OOMKilled\":%s}}"
                                .formatted(!container.exit.isDone(), container.exit.getNow(0), container.oomKilled));
            case "POST wait" -> respond(out, 200, "{\"StatusCode\":" + container.exit.get() + "}");
            case "POST attach" -> {
                out.write(bytes("HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n"));
                container.exit.get();
                for (byte[] part : List.of(bytes("\n" + output.charAt(0)), bytes(output.substring(1)))) {
                    out.write(ByteBuffer.allocate(8)
                            .put((byte) 2)
                            .putInt(4, part.length)
                            .array());
                    out.write(part);
                }
            }
            default -> {
                change(call.method() + " " + action, name, container, call.body());
                respond(out, 200, "");
            }
        }
    }

    private void change(String action, String name, Container container, ByteString body) {
        switch (action) {
            case "PUT archive" -> container.uploaded = body;
            case "POST start" -> {
                container.started.complete(null);
                if (name.startsWith("build")) {
                    container.exit.complete(buildStatus);
                }
            }
            case "DELETE " -> containers.remove(name).exit.complete(137);
            default -> container.exit.complete(137);
        }
    }

    /** Sends the body in two chunks, so that a client has to put it together. */
    private static void respond(OutputStream out, int status, String body) throws IOException {
        StringBuilder response = new StringBuilder("HTTP/1.1 " + status
                + " Status\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n"
                + "X-Docker-Container-Path-Stat: e30=\r\n\r\n");
        for (String chunk : List.of(body.substring(0, body.length() / 2), body.substring(body.length() / 2))) {
            response.append(chunk.isEmpty() ? "" : Integer.toHexString(chunk.length()) + "\r\n" + chunk + "\r\n");
        }
        out.write(bytes(response + "0\r\n\r\n"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        threads.shutdownNow();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }
}
