package dev.grapevine.cli.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.grapevine.node.config.OperationsSettings;
import dev.grapevine.node.doctor.Doctor;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.admin.ReportedFinding;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The answers of a running peer's operations endpoint: its findings, and how much it has refused or could not send. Empty if the endpoint is
 * off, or speaks TLS, which may demand a client certificate.
 */
record OperationsAnswers(String health, String metrics, String network) {
    private static final OperationsAnswers NONE = new OperationsAnswers("", "", "");
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final Pattern COUNTER =
            Pattern.compile("(gossip_rejected|gossip_comm_dropped)\\{reason=\"([^\"]*)\"} ([1-9]\\d*)");

    static OperationsAnswers of(OperationsSettings settings) {
        if (settings.listenAddress().isEmpty() || settings.tls().isPresent()) {
            return NONE;
        }
        String address = "http://" + Doctor.fromHere(settings.listenAddress().get());
        try {
            // Go peers have only /healthz.
            HttpResponse<String> ready = get(address + "/readyz");
            HttpResponse<String> health = ready.statusCode() == 404 ? get(address + "/healthz") : ready;
            return new OperationsAnswers(
                    health.body(),
                    get(address + "/metrics").body(),
                    get(address + "/network").body());
        } catch (IOException e) {
            return NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return NONE;
        }
    }

    private static HttpResponse<String> get(String url) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url)).timeout(PATIENCE).build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
    }

    /** The findings of a peer that cannot be asked over gRPC. A Go peer and a starting peer have only failed checks. */
    List<HealthFinding> findings() {
        JsonNode page = parse(network);
        boolean hasList = page.path("health").path(0).has("severity");
        List<HealthFinding> findings = new ArrayList<>();
        for (JsonNode entry : hasList ? page.path("health") : parse(health).path("failed_checks")) {
            boolean isStarting = entry.path("reason").asText().startsWith("is starting");
            findings.add(HealthFinding.of(ReportedFinding.newBuilder()
                    .setSeverity(entry.path("severity").asText((isStarting ? Severity.NOTE : Severity.ERROR).label()))
                    .setComponent(entry.path("component").asText())
                    .setReason(entry.path("reason").asText())
                    .setRemedy(entry.path("remedy").asText())
                    .build()));
        }
        return findings;
    }

    List<Finding> refusals() {
        List<Finding> findings = new ArrayList<>();
        counted("gossip_rejected", "rejected input since this peer started: ", findings);
        counted("gossip_comm_dropped", "messages that could not be sent since this peer started: ", findings);
        return findings;
    }

    /** A Go peer answers an unknown route with plain text. */
    private static JsonNode parse(String body) {
        try {
            return new ObjectMapper().readTree(body);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    /** Leaves out harmless refusals, such as of the doctor's own calls: a peer refuses a caller that has the peer's identity. */
    private void counted(String name, String what, List<Finding> findings) {
        List<String> reasons = metrics.lines()
                .map(COUNTER::matcher)
                .filter(line -> line.matches() && line.group(1).equals(name))
                .filter(line -> !new Rejection(line.group(2), "").isHarmless())
                .map((Matcher line) -> line.group(2) + " (" + line.group(3) + ")")
                .toList();
        if (!reasons.isEmpty()) {
            findings.add(Finding.note(
                    what + String.join(", ", reasons), "", "A few are normal. The peer's log names the other side."));
        }
    }
}
