package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.operations.LogSpec;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Reply;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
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

    private static String body(OperationsEndpoint endpoint, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + endpoint.address().getPort() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
