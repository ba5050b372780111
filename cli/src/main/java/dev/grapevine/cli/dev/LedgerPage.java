package dev.grapevine.cli.dev;

import com.google.common.collect.Maps;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.node.operations.Reply;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Serves the web page of a development network on the loopback interface. The page has no login, so it refuses other web sites. */
final class LedgerPage implements AutoCloseable {
    /** A foreign site could point its own name at this machine, and would then be allowed to read the responses. */
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    private static final Pattern JSON = Pattern.compile("(?i)application/json\\s*(;.*)?");

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self'; img-src data:; form-action 'none'; frame-ancestors 'none'";
    private static final int THREADS = 16;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    private LedgerPage(HttpServer server) {
        this.server = server;
    }

    /** Takes a port, or a free one if that cannot be used. Requests wait until {@link #serve} is called. */
    static LedgerPage bind(int port) throws IOException {
        HttpServer server = HttpServer.create();
        try {
            server.bind(Layout.onLoopback(port), 0);
        } catch (BindException | IllegalArgumentException unusable) {
            server.bind(Layout.onLoopback(0), 0);
        }
        return new LedgerPage(server);
    }

    /** @param output receives a line for each change that a request makes */
    void serve(DevNetwork network, Consumer<String> output) {
        Routes routes = new Routes(network, output);
        server.createContext("/", exchange -> respond(exchange, routes));
        server.setExecutor(threads);
        server.start();
    }

    /** Returns the address without a final slash, so that a script can append a route. */
    String url() {
        return "http://localhost:" + server.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange, Routes routes) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange, routes);
            byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", reply.contentType() + "; charset=utf-8");
            exchange.getResponseHeaders().set("Content-Security-Policy", POLICY);
            exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            if (exchange.getRequestMethod().equals("HEAD")) {
                exchange.sendResponseHeaders(reply.status(), -1);
            } else {
                exchange.sendResponseHeaders(reply.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    private static Reply reply(HttpExchange exchange, Routes routes) {
        Headers headers = exchange.getRequestHeaders();
        String host = String.valueOf(headers.getFirst("Host"));
        String origin = headers.getFirst("Origin");
        if (!LOCAL_HOST.matcher(host).matches()) {
            return Reply.json(403, "error", "this page is served only as localhost");
        } else if (origin != null && !origin.equalsIgnoreCase("http://" + host)) {
            return Reply.json(403, "error", "this page takes no requests from another web origin");
        }
        try {
            QueryStringDecoder request = new QueryStringDecoder(exchange.getRequestURI());
            if (!exchange.getRequestMethod().equals("POST")) {
                return routes.read(request.path(), Maps.transformValues(request.parameters(), values -> values.get(0)));
            }
            // A browser sends this type to another origin only with the server's consent, which this server never
            // gives.
            return JSON.matcher(String.valueOf(headers.getFirst("Content-Type")))
                            .matches()
                    ? routes.change(request.path(), PageRequest.read(exchange.getRequestBody()))
                    : Reply.json(415, "error", "the request's Content-Type must be application/json");
        } catch (IllegalArgumentException | IllegalStateException | CommandFailure e) {
            return Reply.json(400, "error", Printable.reason(e));
        } catch (IOException | RuntimeException e) {
            return Reply.json(
                    e.getCause() instanceof IllegalArgumentException ? 400 : 500, "error", Printable.reason(e));
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
