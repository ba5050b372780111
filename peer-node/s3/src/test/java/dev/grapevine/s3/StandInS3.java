package dev.grapevine.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.base.settings.SettingValues;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A server on loopback with one bucket in memory. It checks MD5 but not signatures, and its listings have pages of two objects. */
final class StandInS3 implements AutoCloseable {
    static final String BUCKET = "blocks";
    private static final int PAGE = 2;

    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    final List<Headers> requests = new CopyOnWriteArrayList<>();

    /** Tests replace this to make the server misbehave. */
    volatile HttpHandler handler = this::serve;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch closed = new CountDownLatch(1);

    StandInS3() throws IOException {
        this(HttpServer.create());
    }

    StandInS3(HttpServer server) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestHeaders());
                handler.handle(exchange);
            }
        });
        server.start();
    }

    String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:"
                + server.getAddress().getPort();
    }

    /** Returns settings for this server, and writes their key files into a directory. */
    SettingValues settings(Path directory) throws IOException {
        return SettingValues.DEFAULTS
                .with(S3Keys.ENDPOINT, url())
                .with(S3Keys.BUCKET, BUCKET)
                .with(S3Keys.ACCESS_KEY_FILE, Optional.of(Files.writeString(directory.resolve("access"), "FROMFILE\n")))
                .with(S3Keys.SECRET_KEY_FILE, Optional.of(Files.writeString(directory.resolve("secret"), "hush\n")));
    }

    void serve(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        if (!(path + "/").startsWith("/" + BUCKET + "/")) {
            refuse(exchange, 404, "NoSuchBucket");
        } else if (exchange.getRequestURI().getQuery() != null) {
            list(exchange);
        } else if (exchange.getRequestMethod().equals("PUT")) {
            put(exchange, path.substring(BUCKET.length() + 2));
        } else {
            get(exchange, path.substring(BUCKET.length() + 2));
        }
    }

    private void list(HttpExchange exchange) throws IOException {
        String prefix = parameter(exchange, "prefix");
        String delimiter = parameter(exchange, "delimiter");
        List<Map.Entry<String, byte[]>> rest =
                objects.tailMap(parameter(exchange, "continuation-token"), false).entrySet().stream()
                        .filter(object -> object.getKey().startsWith(prefix))
                        .filter(object ->
                                delimiter.isEmpty() || object.getKey().indexOf(delimiter, prefix.length()) < 0)
                        .toList();
        StringBuilder xml =
                new StringBuilder("<ListBucketResult><IsTruncated>" + (rest.size() > PAGE) + "</IsTruncated>");
        rest.stream()
                .limit(PAGE)
                .forEach(object -> xml.append("<Contents><Key>%s</Key><Size>%s</Size></Contents>"
                        .formatted(object.getKey(), object.getValue().length)));
        if (rest.size() > PAGE) {
            xml.append("<NextContinuationToken>" + rest.get(PAGE - 1).getKey() + "</NextContinuationToken>");
        }
        reply(exchange, 200, xml + "</ListBucketResult>");
    }

    private static String parameter(HttpExchange exchange, String name) {
        Matcher value = Pattern.compile("(?:^|&)" + name + "=([^&]*)")
                .matcher(exchange.getRequestURI().getRawQuery());
        return value.find() ? URLDecoder.decode(value.group(1), UTF_8) : "";
    }

    private void put(HttpExchange exchange, String key) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        try {
            String md5 = Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body));
            if (!md5.equals(exchange.getRequestHeaders().getFirst("Content-MD5"))) {
                refuse(exchange, 400, "BadDigest");
                return;
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(e);
        }
        objects.put(key, body);
        exchange.sendResponseHeaders(200, -1);
    }

    private void get(HttpExchange exchange, String key) throws IOException {
        byte[] object = objects.get(key);
        String[] range = exchange.getRequestHeaders().getFirst("Range").split("[=-]", -1);
        int first = Integer.parseInt(range[1]);
        if (object == null) {
            refuse(exchange, 404, "NoSuchKey");
        } else if (first >= object.length) {
            refuse(exchange, 416, "InvalidRange");
        } else {
            int last =
                    (int) Math.min(object.length - 1, range[2].isEmpty() ? Long.MAX_VALUE : Long.parseLong(range[2]));
            exchange.getResponseHeaders().add("Content-Range", "bytes " + first + "-" + last + "/" + object.length);
            reply(exchange, 206, Arrays.copyOfRange(object, first, last + 1));
        }
    }

    /** Some stores repeat a part of the request in their message, and so does this one. */
    static void refuse(HttpExchange exchange, int status, String code) throws IOException {
        String message = exchange.getRequestHeaders().getFirst("Authorization");
        reply(exchange, status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
    }

    static void reply(HttpExchange exchange, int status, String body) throws IOException {
        reply(exchange, status, body.getBytes(UTF_8));
    }

    static void reply(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    /** Holds a handler's thread until the server is closed. */
    void stall() {
        try {
            closed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        server.stop(0);
        threads.shutdownNow();
    }
}
