package dev.grapevine.s3;

import dev.grapevine.base.time.Completions;
import dev.grapevine.base.time.Pool;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * Carries the SDK's requests with the JDK's asynchronous client, so that every wait has a timeout and ends on an interrupt. The SDK's own small
 * client uses {@code HttpURLConnection}, whose writes have neither.
 */
final class JdkHttpClient implements SdkHttpClient {
    /** The JDK writes these headers itself, or does without them. */
    private static final Set<String> RESERVED = Set.of("host", "content-length", "expect", "connection");

    /** The SDK parses a listing or an error in memory. A page of 1,000 objects takes less than 1 MiB. */
    private static final long LARGEST_DOCUMENT = 4 << 20;

    private final HttpClient client;
    private final Duration timeout;

    JdkHttpClient(SSLContext tls, Duration timeout) {
        this.timeout = timeout;
        this.client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .executor(Pool.S3.threadPerTask(Pool.S3.threads()))
                .build();
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                return exchange(request);
            }

            @Override
            public void abort() {
                // Only the SDK's own timeouts call this, and they are off.
            }
        };
    }

    private HttpExecuteResponse exchange(HttpExecuteRequest call) throws IOException {
        SdkHttpRequest request = call.httpRequest();
        StallTimer timer = new StallTimer(timeout);
        Upload upload = new Upload(timer);
        long size = request.firstMatchingHeader("Content-Length")
                .map(Long::parseLong)
                .orElse(0L);
        HttpRequest converted =
                convert(request, size == 0 ? BodyPublishers.noBody() : BodyPublishers.fromPublisher(upload, size));
        CompletableFuture<HttpResponse<Flow.Publisher<List<ByteBuffer>>>> pending =
                client.sendAsync(converted, BodyHandlers.ofPublisher());
        var unused = pending.whenComplete((response, error) -> timer.signal());
        HttpResponse<Flow.Publisher<List<ByteBuffer>>> response;
        try {
            if (size > 0) {
                try (InputStream body =
                        call.contentStreamProvider().orElseThrow().newStream()) {
                    upload.send(body, pending);
                }
            }
            timer.await("a response", pending::isDone);
            response = Objects.requireNonNull(pending.getNow(null));
        } catch (CompletionException e) {
            throw failure(request, size > 0, Completions.cause(e));
        } finally {
            if (!pending.isDone()) {
                pending.cancel(true);
            }
        }
        boolean isObject = request.firstMatchingHeader("Range").isPresent() && response.statusCode() / 100 == 2;
        Download body = new Download(timer, isObject ? Long.MAX_VALUE : LARGEST_DOCUMENT);
        response.body().subscribe(body);
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(response.statusCode())
                        .headers(response.headers().map())
                        .build())
                .responseBody(AbortableInputStream.create(body, body::close))
                .build();
    }

    private static HttpRequest convert(SdkHttpRequest request, HttpRequest.BodyPublisher body) {
        HttpRequest.Builder converted =
                HttpRequest.newBuilder(request.getUri()).method(request.method().name(), body);
        request.forEachHeader((name, values) -> {
            try {
                if (!RESERVED.contains(name.toLowerCase(Locale.ROOT))) {
                    values.forEach(value -> converted.header(name, value));
                }
            } catch (IllegalArgumentException quotingTheValue) {
                throw new IllegalArgumentException(
                        "the S3 credentials contain a line break or another character that HTTP forbids in " + name);
            }
        });
        return converted.build();
    }

    private static IOException failure(SdkHttpRequest request, boolean upload, Throwable error) {
        String store = request.host() + ":" + request.port();
        if (error instanceof ConnectException) {
            return new IOException("the S3 store at " + store + " cannot be reached", error);
        }
        if (error instanceof SSLHandshakeException) {
            return new IOException(
                    "the TLS handshake with " + store + " failed; check ledger.retention.s3.caFile: "
                            + error.getMessage(),
                    error);
        }
        // The JDK drops a response that arrives before the upload has ended.
        String hint = upload ? ", which can mean that the credentials may not write" : "";
        return new IOException(
                "the S3 store at " + store + " broke off the request" + hint + ": " + error.getMessage(), error);
    }

    @Override
    public void close() {
        // The JDK closes the connections once its client is unreachable, and the pool's threads exit when they are
        // idle.
    }
}
