package dev.grapevine.node.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.proto.Capability;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationsEndpointTest {
    private final List<FailedCheck> liveness = new CopyOnWriteArrayList<>();
    private final List<FailedCheck> health = new CopyOnWriteArrayList<>();
    private final PrometheusMeters meters = new PrometheusMeters();
    private final Levels levels = new Levels();
    private final HttpClient client = HttpClient.newHttpClient();
    private Pages pages;
    private OperationsEndpoint endpoint;

    private static final class Levels implements LogSpec {
        private String spec = "info";

        @Override
        public String current() {
            return spec;
        }

        @Override
        public void activate(String wanted) {
            if (wanted.contains("loud")) {
                throw new IllegalArgumentException("invalid logging specification '" + wanted + "'");
            }
            spec = wanted;
        }
    }

    @BeforeEach
    void start() throws Exception {
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        pages = Pages.of(
                "1.2.3",
                () -> CompletableFuture.completedFuture(liveness),
                () -> CompletableFuture.completedFuture(health),
                Optional.of(meters),
                levels);
        endpoint = OperationsEndpoint.start(any, Optional.empty(), pages);
    }

    @AfterEach
    void stop() {
        endpoint.close();
    }

    @Test
    void isHealthyWhileNoCheckFails() throws Exception {
        HttpResponse<String> answer = ask("GET", "/healthz", "");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).startsWith("{\"status\":\"OK\",\"time\":\"");
    }

    @Test
    void namesEveryFailedCheckWithReasonAndRemedyInFabricsForm() throws Exception {
        health.add(new FailedCheck("channel lab", "the disk is \"full\"", "Make room."));
        health.add(new FailedCheck("channel sea", "halted", "Restart."));

        HttpResponse<String> answer = ask("GET", "/healthz", "");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body())
                .startsWith("{\"status\":\"Service Unavailable\",\"time\":\"")
                .endsWith("\"failed_checks\":["
                        + "{\"component\":\"channel lab\",\"reason\":\"the disk is \\\"full\\\". Make room.\"},"
                        + "{\"component\":\"channel sea\",\"reason\":\"halted. Restart.\"}]}\n");
    }

    @Test
    void isAliveWhateverOnlyAnOperatorCanMend() throws Exception {
        health.add(new FailedCheck("enrollment certificate", "has expired", "Renew it."));
        assertThat(ask("GET", "/livez", "").statusCode()).isEqualTo(200);

        liveness.add(new FailedCheck("loop", "is stuck", "Restart."));

        assertThat(ask("GET", "/livez", "").statusCode()).isEqualTo(503);
        assertThat(ask("GET", "/livez", "").body()).contains("\"component\":\"loop\"");
    }

    @Test
    void aCheckThatFailsItselfIsAFailedCheck() throws Exception {
        pages.add(
                "/healthz",
                new HealthPage(() -> CompletableFuture.failedFuture(new IllegalStateException("confused"))));

        HttpResponse<String> answer = ask("GET", "/healthz", "");

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).contains("the check itself failed").contains("confused");
    }

    @Test
    void servesPagesOfOtherModulesToo() throws Exception {
        assertThat(ask("GET", "/tides", "").statusCode()).isEqualTo(404);

        pages.add("/tides", (method, body) -> Reply.json(200, "tide", "high"));

        assertThat(ask("GET", "/tides", "").body()).isEqualTo("{\"tide\":\"high\"}\n");
        assertThat(ask("GET", "/winds", "").body())
                .contains("the available routes are /healthz, /livez")
                .contains("/tides");
    }

    @Test
    void saysWhereItIsAsAUrl() {
        assertThat(endpoint.url())
                .isEqualTo("http://127.0.0.1:" + endpoint.address().getPort());
    }

    @Test
    void showsMetricsAndVersion() throws Exception {
        meters.gauge("gossip_state_height", "channel", "harbour").set(3);

        HttpResponse<String> answer = ask("GET", "/metrics", "");

        assertThat(answer.headers().firstValue("Content-Type")).hasValue(PrometheusMeters.CONTENT_TYPE);
        assertThat(answer.body()).contains("gossip_state_height{channel=\"harbour\"} 3\n");
        assertThat(ask("GET", "/version", "").body())
                .isEqualTo(
                        "{\"Version\":\"1.2.3\",\"CommitSHA\":\"unknown\",\"DirectoryFormat\":\"%d\",\"ProtocolRevision\":\"%d\"}\n",
                        FolderFormat.CURRENT.number(), Capability.REVISION);
    }

    @Test
    void changesLogLevelsWhileItRuns() throws Exception {
        HttpResponse<String> changed = ask("PUT", "/logspec", "{\"spec\": \"warn:dev.grapevine.comm=debug\"}");

        assertThat(changed.statusCode()).isEqualTo(204);
        assertThat(ask("GET", "/logspec", "").body()).isEqualTo("{\"spec\":\"warn:dev.grapevine.comm=debug\"}\n");
    }

    @Test
    void saysWhatIsWrongWithARequest() throws Exception {
        assertThat(ask("PUT", "/logspec", "{\"spec\": \"loud\"}").body()).contains("invalid logging specification");
        assertThat(ask("PUT", "/logspec", "{\"level\": \"info\"}").body()).contains("the body must be like");
        assertThat(ask("PUT", "/logspec", "{{{").statusCode()).isEqualTo(400);
        assertThat(ask("PUT", "/logspec", "x".repeat(70_000)).statusCode()).isEqualTo(413);
        assertThat(ask("POST", "/logspec", "").body()).contains("invalid request method: POST");
        assertThat(ask("POST", "/healthz", "").statusCode()).isEqualTo(405);
        assertThat(ask("POST", "/version", "").statusCode()).isEqualTo(400);
        assertThat(ask("DELETE", "/metrics", "").statusCode()).isEqualTo(405);
        assertThat(ask("GET", "/healthz/more", "").statusCode()).isEqualTo(404);
        assertThat(levels.current()).isEqualTo("info");
    }

    @Test
    void servesOthersWhileSomeDoNotReadTheirAnswers() throws Exception {
        // More than the system takes off our hands for a client that does not read.
        String much = "x".repeat(5 << 20);
        pages.add("/much", (method, body) -> new Reply(200, "text/plain", much));

        List<Socket> deaf = connect(8);
        for (Socket socket : deaf) {
            socket.getOutputStream()
                    .write("GET /much HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().read();
        }

        assertThat(ask("GET", "/healthz", "").statusCode()).isEqualTo(200);
        close(deaf);
    }

    @Test
    void respondsToProbesWhileAnotherPageHangs() throws Exception {
        CountDownLatch hanging = new CountDownLatch(4);
        CompletableFuture<Reply> release = new CompletableFuture<>();
        pages.add("/slow", (method, body) -> {
            hanging.countDown();
            return release.join();
        });
        List<Socket> waiting = connect(8);
        try {
            for (Socket socket : waiting) {
                socket.getOutputStream()
                        .write("GET /slow HTTP/1.1\r\nHost: node\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            }
            assertThat(hanging.await(1, TimeUnit.MINUTES)).isTrue();

            for (String path : List.of("/livez", "/healthz", "/metrics")) {
                assertThat(ask("GET", path, "").statusCode()).isEqualTo(200);
            }
        } finally {
            release.complete(Reply.empty(204));
            close(waiting);
        }
    }

    @Test
    void servesOthersWhileSomeConnectAndAskForNothing() throws Exception {
        List<Socket> idle = connect(300);

        assertThat(ask("GET", "/healthz", "").statusCode()).isEqualTo(200);
        close(idle);
    }

    @Test
    void disconnectsAClientThatKeepsPipelining() throws Exception {
        CompletableFuture<Reply> release = new CompletableFuture<>();
        pages.add("/slow", (method, body) -> release.join());
        try {
            assertThat(exchange("GET /slow HTTP/1.1\r\n\r\n".repeat(20))).isEmpty();
        } finally {
            release.complete(Reply.empty(204));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "chunked, xchunked", "chunked, chunked", "chunked\r\nTransfer-Encoding: gzip"})
    void refusesAmbiguousTransferCodings(String coding) throws Exception {
        assertThat(exchange(chunkedChange(coding, "0"))).isEmpty();
        assertThat(levels.current()).isEqualTo("info");
    }

    @Test
    void doesNotActOnAMalformedRequest() throws Exception {
        assertThat(exchange(chunkedChange("chunked", "x"))).startsWith("HTTP/1.1 400");
        assertThat(levels.current()).isEqualTo("info");
        assertThat(exchange(chunkedChange("Chunked", "0"))).startsWith("HTTP/1.1 204");
    }

    @Test
    void servesNoRequestThatHidesBehindAnOddChunkSize() throws Exception {
        String first = "GET /livez HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0 f\r\n\r\n";

        assertThat(exchange(first + chunkedChange("chunked", "0"))).containsOnlyOnce("HTTP/1.1");
        assertThat(levels.current()).isEqualTo("info");
    }

    private static String chunkedChange(String coding, String lastSize) {
        return "PUT /logspec HTTP/1.1\r\nTransfer-Encoding: " + coding + "\r\n\r\nf\r\n{\"spec\":\"warn\"}\r\n"
                + lastSize + "\r\n\r\n";
    }

    /** Returns all that the endpoint sends until it closes the connection. */
    private String exchange(String requests) throws IOException {
        try (Socket socket = connect(1).get(0)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private List<Socket> connect(int count) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket();
            socket.setReceiveBufferSize(4096);
            socket.connect(endpoint.address());
            sockets.add(socket);
        }
        return sockets;
    }

    private static void close(List<Socket> sockets) throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    private HttpResponse<String> ask(String method, String path, String body) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + endpoint.address().getPort() + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(Duration.ofSeconds(10))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
