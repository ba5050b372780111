package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Reply;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class NodeOperationsTest {
    private static final LogSpec FIXED = new LogSpec() {
        @Override
        public String current() {
            return "info";
        }

        @Override
        public void activate(String spec) {
            throw new IllegalArgumentException("fixed");
        }
    };

    @Test
    void anEmbeddedNodeHasTheWholeEndpointAndPagesOfItsProgram(@TempDir Path folder) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        OperationsSettings settings = OperationsSettings.at("127.0.0.1:0");
        try (TestMembers members = new TestMembers(folder)) {
            GossipMember node = members.start(TestMembers.freeAddress(), meters);
            try (OperationsEndpoint endpoint =
                    NodeOperations.start(settings, node, "1", meters, FIXED).orElseThrow()) {
                endpoint.pages().add("/tides", (method, body) -> Reply.json(200, "tide", "high"));

                assertThat(body(endpoint, "/livez")).contains("\"OK\"");
                assertThat(body(endpoint, "/readyz")).contains("\"OK\"");
                assertThat(body(endpoint, "/healthz")).contains("\"OK\"");
                assertThat(body(endpoint, "/tides")).contains("high");
                assertThat(body(endpoint, "/metrics"))
                        .contains("certificate_expiration_timestamp_seconds{certificate=\"enrollment\"} ")
                        .contains("certificate_expiration_timestamp_seconds{certificate=\"server-tls\"} ");
            }
        }
    }

    /** Deployment tools take the first 200 as the sign that they can call the peer. */
    @Test
    void anEarlyEndpointFailsItsHealthCheckUntilThePortIsOpen(@TempDir Path folder) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        OperationsSettings settings = OperationsSettings.at("127.0.0.1:0");
        try (TestMembers members = new TestMembers(folder);
                GossipMember node = members.create(TestMembers.freeAddress(), meters);
                OperationsEndpoint endpoint = NodeOperations.startEarly(
                                settings, node, new CompletableFuture<>(), "1", meters, FIXED)
                        .orElseThrow()) {
            assertThat(body(endpoint, "/healthz")).contains("its port is not open yet");

            node.start().join();

            assertThat(body(endpoint, "/healthz")).contains("\"OK\"");
        }
    }

    /** A foreign site can make its name resolve to the endpoint, and the operator's browser then sends that name. */
    @Test
    void withoutTlsOnlyProbesAndScrapesAreServedUnderAForeignName(@TempDir Path folder) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        OperationsSettings settings = OperationsSettings.at("127.0.0.1:0")
                .allowing("Proxy.example.com")
                .allowing("status.example.com");
        try (TestMembers members = new TestMembers(folder);
                OperationsEndpoint endpoint = NodeOperations.start(
                                settings, members.start(TestMembers.freeAddress(), meters), "1", meters, FIXED)
                        .orElseThrow()) {
            endpoint.pages().add("/tides", (method, body) -> Reply.json(200, "tide", "high"));

            assertThat(List.of("shop.example.org:9443", "localhost.example.org", "127.0.0.1.example.org", "[::1"))
                    .allSatisfy(
                            host -> assertThat(List.of(get(endpoint, host, "/logspec"), get(endpoint, host, "/tides")))
                                    .allSatisfy(response -> assertThat(response)
                                            .startsWith("HTTP/1.1 403")
                                            .contains("operations.allowedHosts")));
            assertThat(List.of(
                            "localhost:9443",
                            "localhost.",
                            "a.localhost",
                            "10.1.2.3:9443",
                            "[::1]:9443",
                            "peer0",
                            "proxy.example.com:80",
                            "STATUS.example.com."))
                    .allSatisfy(
                            host -> assertThat(get(endpoint, host, "/logspec")).startsWith("HTTP/1.1 200"));
            assertThat(List.of("/livez", "/readyz", "/healthz", "/metrics", "/version"))
                    .allSatisfy(path ->
                            assertThat(get(endpoint, "shop.example.org", path)).startsWith("HTTP/1.1 200"));
        }
    }

    @Test
    void theNameThatANodeAdvertisesNeedsNoEntry(@TempDir Path folder) throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        try (TestMembers members = new TestMembers(folder);
                GossipMember node = members.create("peer0.example.com:7051", meters);
                OperationsEndpoint endpoint = NodeOperations.startEarly(
                                OperationsSettings.at("127.0.0.1:0"),
                                node,
                                new CompletableFuture<>(),
                                "1",
                                meters,
                                FIXED)
                        .orElseThrow()) {
            assertThat(get(endpoint, "peer0.example.com:9443", "/logspec")).startsWith("HTTP/1.1 200");
            assertThat(get(endpoint, "peer1.example.com:9443", "/logspec")).startsWith("HTTP/1.1 403");
        }
    }

    /** Java's HTTP client sends no other host than the one that it dials. */
    private static String get(OperationsEndpoint endpoint, String host, String path) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(endpoint.address());
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String body(OperationsEndpoint endpoint, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + endpoint.address().getPort() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
