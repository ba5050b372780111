package dev.grapevine.cli.node;

import static dev.grapevine.cli.node.RecordedPeer.LAB;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.peer.standalone.StandalonePeer;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how {@code channel info} and {@code doctor} show the conditions of a running peer. */
@Tag("system")
@Tag("full")
class ConditionReportsTest {
    @AutoClose
    private final NodeResources resources = NodeResources.create(1, 2);

    private final RecordedPeer recorded;

    ConditionReportsTest(@TempDir Path directory) throws IOException {
        recorded = RecordedPeer.unpack(directory);
    }

    private StandalonePeer start() throws IOException {
        StandalonePeer peer = ForegroundPeer.create(
                recorded.configuration(),
                resources,
                new PrometheusMeters(),
                new LogbackLevels(),
                StandalonePeer.Probes.GRAPEVINE);
        peer.start();
        return peer;
    }

    private String doctor() {
        return CommandRun.of("doctor", "--config=" + recorded.coreYaml()).out();
    }

    @Test
    void eachConditionIsShownOnceWithItsRemedy() throws IOException {
        // The file ends with the commit hash of the last block, so the validation stops there.
        Path blocks = recorded.data().resolve("ledgersData/chains/chains/lab/blockfile_000000");
        byte[] bytes = Files.readAllBytes(blocks);
        bytes[bytes.length - 1]++;
        Files.write(blocks, bytes);
        recorded.start(resources).close();
        Files.writeString(LedgerFile.DAMAGED.in(recorded.data(), LAB), "a bad page");
        Files.writeString(LedgerFile.PRE_RESET_HEIGHT.in(recorded.data(), new ChannelId("other")), "?");

        try (StandalonePeer peer = start()) {
            eventually(() -> assertThat(
                            recorded.call("channel", "info", "-c", "lab").out())
                    .contains("condition      has a damaged ledger: ", Condition.DAMAGED.remedy())
                    .contains("condition      is not validated: block 30 ", Condition.VALIDATION_STOPPED.remedy()));
            JsonNode damaged = recorded.call("channel", "info", "-c", "lab", "--json")
                    .json()
                    .at("/conditions/0");
            assertThat(damaged.path("name").asText()).isEqualTo("damaged");
            assertThat(damaged.path("refuses"))
                    .map(JsonNode::asText)
                    .containsExactly("ready", "prune", "rebuild", "backup");

            assertThat(doctor())
                    .contains("WRONG  channel lab has a damaged ledger: ", "WRONG  channel lab is not validated: ")
                    .contains("WRONG  channel other cannot be opened: ")
                    .containsOnlyOnce("a bad page")
                    .containsOnlyOnce("cannot be validated")
                    .containsOnlyOnce(Condition.DAMAGED.remedy())
                    .containsOnlyOnce(Condition.VALIDATION_STOPPED.remedy());
        }

        Files.writeString(
                recorded.coreYaml(), Files.readString(recorded.coreYaml()).replace("[]", "[lab]"));
        try (StandalonePeer peer = start()) {
            eventually(() -> assertThat(doctor())
                    .contains("WRONG  channel lab has a damaged ledger: ", "note   channel lab is not validated: "));
        }
    }

    @Test
    void aPeerThatRefusesQueriesAfterARollbackStillExplainsItsChannel() throws IOException {
        StoppedPeer.change(recorded.configuration(), stopped -> stopped.rollback("lab", 20));

        try (StandalonePeer peer = start()) {
            CommandRun info = recorded.call("channel", "info", "-c", "lab");

            assertThat(info.exitCode()).isOne();
            assertThat(info.err())
                    .contains("channel lab was rolled back or restored: ", Condition.ROLLED_BACK.remedy());
            assertThat(doctor()).containsOnlyOnce("WRONG  channel lab was rolled back or restored: ");
        }
    }
}
