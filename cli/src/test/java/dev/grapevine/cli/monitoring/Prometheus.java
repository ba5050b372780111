package dev.grapevine.cli.monitoring;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.base.Checkout;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A Prometheus server with the shipped rules. Only their times are shorter: a fifth, and at most {@link #LONGEST_WAIT}. */
final class Prometheus implements AutoCloseable {
    static final Duration LONGEST_WAIT = Duration.ofSeconds(30);
    static final Duration RANGE = Duration.ofSeconds(15);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String address = "127.0.0.1:" + Ports.free();
    private final Path directory;
    private final String rules;
    private final NodeProcess process;

    Prometheus(Path directory, List<String> targets) throws IOException {
        this.directory = Files.createDirectories(directory);
        rules = Pattern.compile("for: (\\d+)([sm])")
                .matcher(Files.readString(Checkout.path("config/monitoring/alerts.yml")))
                .replaceAll(Prometheus::shortened)
                .replace("[5m]", "[" + RANGE.toSeconds() + "s]");
        Files.writeString(directory.resolve("alerts.yml"), rules);
        scrape(targets);
        Path configuration = Files.writeString(directory.resolve("prometheus.yml"), """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [alerts.yml]
            scrape_configs:
              - job_name: fabric-peers
                file_sd_configs: [{files: [targets.json]}]
            """);
        process = new NodeProcess(
                "prometheus",
                List.of(
                        "prometheus",
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + directory.resolve("data"),
                        "--web.listen-address=" + address),
                Map.of(),
                directory.resolve("log"));
        process.start();
        eventually(() -> assertThatNoException().isThrownBy(this::firing));
    }

    private static String shortened(MatchResult wait) {
        long seconds = Long.parseLong(wait.group(1)) * (wait.group(2).equals("m") ? 60 : 1);
        return "for: " + Math.min(seconds / 5, LONGEST_WAIT.toSeconds()) + "s";
    }

    List<String> alertNames() {
        return Pattern.compile("- alert: (\\w+)")
                .matcher(rules)
                .results()
                .map(name -> name.group(1))
                .toList();
    }

    void scrape(List<String> targets) throws IOException {
        Path draft = Files.writeString(
                directory.resolve("targets.new"), JSON.writeValueAsString(List.of(Map.of("targets", targets))));
        Files.move(draft, directory.resolve("targets.json"), StandardCopyOption.ATOMIC_MOVE);
    }

    Set<String> firing() throws IOException {
        return labels("ALERTS{alertstate='firing'}", "alertname");
    }

    Set<String> everFired() throws IOException {
        return labels("count_over_time(ALERTS{alertstate='firing'}[1h])", "alertname");
    }

    /** Returns the values of a label among the series of a query. */
    Set<String> labels(String query, String label) throws IOException {
        URI uri = URI.create(
                "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
        try (InputStream body = uri.toURL().openStream()) {
            Set<String> values = new TreeSet<>();
            for (JsonNode series : JSON.readTree(body).path("data").path("result")) {
                values.add(series.path("metric").path(label).asText());
            }
            return values;
        }
    }

    @Override
    public void close() {
        process.kill();
    }
}
