package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.metrics.JvmMeters;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every metric and label that config/monitoring asks for is served by a running node that has had the troubles in question. */
@Tag("system")
@Tag("full")
class MonitoredNamesTest {
    private static final Path MONITORING = Path.of("../config/monitoring");
    /** A word with an underscore that is no function, no keyword, no variable, no label and no label's value. */
    private static final Pattern METRIC = Pattern.compile("(?<![\\w$\"])([a-z]+(?:_[a-z]+)+)\\b(?! *\\()");

    private static final Pattern SELECTED = Pattern.compile("(\\w+)(?:=~|!=|=)\"");
    private static final Pattern GROUPED = Pattern.compile("\\b(?:by|on) \\(([^)]*)\\)");
    private static final Pattern SHOWN = Pattern.compile("(?:\\{\\{|\\$labels\\.)(\\w+)");
    /** Prometheus adds these itself. */
    private static final Set<String> OF_PROMETHEUS = Set.of("job", "instance");

    @TempDir
    private Path folder;

    /** Each query, followed by the texts that name its labels. */
    private static List<List<String>> queries() {
        JsonNode dashboard = RecordedNetwork.json(MONITORING.resolve("dashboard.json"));
        JsonNode alerts =
                new ObjectMapper().valueToTree(YamlText.parse(RecordedNetwork.bytes(MONITORING.resolve("alerts.yml"))));
        return Stream.of(dashboard, alerts)
                .flatMap(file -> file.findParents("expr").stream())
                .map(query -> List.of(
                        query.get("expr").asText(),
                        query.path("legendFormat").asText()
                                + query.at("/annotations/summary").asText()))
                .toList();
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(", ", -1)))
                .filter(name -> !OF_PROMETHEUS.contains(name))
                .toList();
    }

    private static void assertAnswers(String scraped, String query, String legend) {
        List<String> labels = Stream.of(all(SELECTED, query), all(GROUPED, query), all(SHOWN, legend))
                .flatMap(List::stream)
                .toList();
        for (String metric : all(METRIC, query).stream()
                .filter(name -> !labels.contains(name))
                .toList()) {
            assertThat(scraped.lines().filter(line -> line.matches(metric + "[{ ].*")))
                    .as("%s with the labels %s", metric, labels)
                    .anyMatch(series -> labels.stream().allMatch(label -> series.matches(".*[{,]" + label + "=.*")));
        }
    }

    @Test
    void exist() throws Exception {
        PrometheusMeters lacking = new PrometheusMeters();
        try (ChaincodeNetwork network = new ChaincodeNetwork(folder.resolve("network"));
                NodeResources resources = NodeResources.create(1, 1);
                GossipPeer withoutPrivateData = GossipPeer.create(ofGoPeerWithoutPrivateData(), resources, lacking)) {
            JvmMeters.register(network.org1.meters);
            withoutPrivateData.start().join();
            network.deploy("away", Ports.free());
            assertThat(network.org1.run("query", "-n", "away", "get").exitCode())
                    .isEqualTo(1);

            assertThat(queries()).hasSizeGreaterThan(30);
            eventually(() -> {
                String scraped = network.org1.meters.scrape() + lacking.scrape();
                queries().forEach(query -> assertAnswers(scraped, query.get(0), query.get(1)));
            });
        }
    }

    private PeerOptions ofGoPeerWithoutPrivateData() throws IOException {
        Path data = folder.resolve("data");
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", data);
        Files.move(data.resolve("transientstore"), folder.resolve("uncommitted"));
        Files.move(data.resolve("ledgersData/pvtdataStore"), folder.resolve("committed"));
        Path msp = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), TestMembers.freeAddress(), data)
                .withoutTls()
                .with("ledger.backups.interval", "24h");
    }
}
