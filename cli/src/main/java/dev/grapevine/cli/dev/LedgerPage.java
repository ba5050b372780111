package dev.grapevine.cli.dev;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.proto.Printable;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/** Serves the web page of a development network on the loopback interface. The page only reads, and has no login. */
final class LedgerPage implements AutoCloseable {
    /** A foreign site could point its own name at this machine, and would then be allowed to read the responses. */
    private static final Pattern LOCAL_HOST = Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    private static final String POLICY =
            "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'";
    private static final int THREADS = 4;

    private final DevNetwork network;
    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);

    private LedgerPage(DevNetwork network, HttpServer server) {
        this.network = network;
        this.server = server;
        server.createContext("/", this::respond);
        server.setExecutor(threads);
        server.start();
    }

    /** Listens at a port, or at a free one if that is taken. */
    static LedgerPage start(DevNetwork network, int port) throws IOException {
        HttpServer server = HttpServer.create();
        try {
            server.bind(Layout.onLoopback(port), 0);
        } catch (BindException taken) {
            server.bind(Layout.onLoopback(0), 0);
        }
        return new LedgerPage(network, server);
    }

    String url() {
        return "http://localhost:" + server.getAddress().getPort() + "/";
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = reply(exchange);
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

    private Reply reply(HttpExchange exchange) {
        if (!LOCAL_HOST
                .matcher(String.valueOf(exchange.getRequestHeaders().getFirst("Host")))
                .matches()) {
            return Reply.json(403, "error", "this page is served only as localhost");
        }
        try {
            QueryStringDecoder request = new QueryStringDecoder(exchange.getRequestURI());
            LedgerViews views =
                    new LedgerViews(network, Maps.transformValues(request.parameters(), values -> values.get(0)));
            return switch (request.path()) {
                case "/" -> resource("ledger.html", "text/html");
                case "/ledger.js" -> resource("ledger.js", "text/javascript");
                case "/network" -> Reply.json(200, views.channels().toString());
                case "/blocks" -> Reply.json(200, views.blocks().toString());
                case "/state" -> Reply.json(200, views.state().toString());
                default -> Reply.json(404, "error", "there is no such route");
            };
        } catch (IllegalArgumentException | IllegalStateException e) {
            return Reply.json(400, "error", Printable.reason(e));
        } catch (IOException e) {
            return Reply.json(500, "error", Printable.reason(e));
        }
    }

    private static Reply resource(String name, String type) throws IOException {
        return new Reply(
                200, type, Resources.toString(Resources.getResource(LedgerPage.class, name), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
