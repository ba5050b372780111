package dev.grapevine.cli.findings;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.node.health.FindingPublisher;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Reads what each surface of the watched peer says. The alert rules read only the metric. */
final class Surfaces implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final FaultyNetwork network;
    private final Logger logger = (Logger) LoggerFactory.getLogger(FindingPublisher.class);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getThreadName().equals("grapevine-" + network.address)) {
                lines.add(event.getFormattedMessage());
            }
        }
    };

    Surfaces(FaultyNetwork network) {
        this.network = network;
        logger.setLevel(Level.INFO);
        appender.start();
        logger.addAppender(appender);
    }

    private HttpResponse<String> get(String route) throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + network.operationsPort + route))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private CommandRun doctor() {
        return CommandRun.of("doctor", "--config=" + network.coreYaml());
    }

    /** Only this surface is read without asking the peer, so it shows that the peer looks by itself. */
    void assertLogged(String name, String cause) {
        assertThat(lines)
                .anyMatch(line -> line.startsWith("Finding raised: name=" + name + " ") && line.contains(cause));
    }

    /** Checks the other surfaces for the names of some findings and for their causes. */
    void assertName(Map<String, String> causes) throws IOException, InterruptedException {
        List<HealthFinding> findings = network.peer().findings().join();
        HttpResponse<String> ready = get("/readyz");
        String metrics = get("/metrics").body();
        causes.forEach((name, cause) -> {
            assertThat(findings)
                    .anyMatch(finding ->
                            finding.name().equals(name) && finding.text().contains(cause));
            assertThat(ready.body()).contains("\"name\":\"" + name + '"');
            assertThat(metrics).containsPattern("node_finding.*finding=\"" + name + "\".* 1");
        });
        assertThat(ready.statusCode()).isEqualTo(findings.stream().anyMatch(HealthFinding::unready) ? 503 : 200);
        assertThat(get("/network").body()).contains(causes.values());
        CommandRun info = network.channelInfo("Admin");
        assertThat(info.out() + info.err()).contains(causes.values());
        CommandRun doctor = doctor();
        assertThat(doctor.out()).contains(causes.values());
        if (findings.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.ERROR))) {
            assertThat(doctor.exitCode()).isOne();
        }
    }

    void assertSilent() throws IOException, InterruptedException {
        assertThat(network.peer().findings().join()).isEmpty();
        assertThat(get("/readyz").body()).contains("\"OK\"").doesNotContain("findings");
        assertThat(get("/metrics").body()).doesNotContainPattern("node_finding\\{.* 1");
        assertThat(get("/network").body()).contains("\"health\":[]");
        assertThat(network.channelInfo("Admin").out())
                .contains("height")
                .doesNotContainPattern("(?m)^(condition|note|warning|error|critical) ");
        assertThat(doctor().out()).contains("ok     channel lab is at height").doesNotContain("WRONG");
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
    }
}
