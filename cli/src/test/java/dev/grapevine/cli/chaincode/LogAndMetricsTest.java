package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.node.Await;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What an operator learns from the log and the metrics while chaincodes, callers and channels come and go. */
@Tag("system")
class LogAndMetricsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.grapevine");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    @AutoClose
    private final ChaincodeNetwork network;

    LogAndMetricsTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory);
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void restoreTheLog() {
        logger.setLevel(null);
        logger.setAdditive(true);
        logger.detachAppender(appender);
    }

    @Test
    @SuppressWarnings("try") // the chaincode only has to run
    void theLogFollowsAChaincodeAndItsCallsWithoutTheirData() throws Exception {
        int port = Ports.free();
        String id = network.deploy("cc", port);
        try (ScriptedChaincode chaincode = new ScriptedChaincode(id, port)) {
            assertThat(network.org1
                            .run("invoke", "-n", "cc", "put", "key", "confidential")
                            .exitCode())
                    .isZero();
        }

        assertThat(lines)
                .contains("Installed a chaincode package: package=" + id)
                .anyMatch(line -> line.matches("Endorsing the approval .* name=cc sequence=1 .*package=" + id))
                .anyMatch(line -> line.matches("Committed a chaincode definition: channel=lab name=cc block=\\d+"))
                .anyMatch(line -> line.matches(
                        "Proposal answered: channel=lab txId=[0-9a-f]{64} chaincode=cc result=200 micros=\\d+"))
                .anyMatch(
                        line -> line.matches("Block committed: channel=lab block=1 transactions=1 invalid=0 micros=\\d+"
                                + " way=orderer sender=\\S+:\\d+ waitedMicros=\\d+"))
                .noneMatch(line -> line.contains("confidential") || line.startsWith("Refused a caller"));
    }

    @Test
    void theLogNamesARefusedCallerOnce() {
        CommandRun ofThePeer = CommandRun.of(
                "ledger",
                "missing",
                "--channel=lab",
                "--peer=" + network.org1.address,
                "--msp-id=Org1MSP",
                "--identity=" + network.org1.files());
        assertThat(ofThePeer.exitCode()).as(ofThePeer.err()).isZero();
        Path user = network.material.user(1, "User1").directory();
        for (int i = 0; i < 2; i++) {
            assertThat(network.org1
                            .runAs(user, "deploy", "-n", "cc", "--address=localhost:1")
                            .exitCode())
                    .isOne();
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("Refused a caller"))
                .singleElement()
                .asString()
                .containsPattern("mspId=Org1MSP subject='.*User1@.*' issuer='.+' serial=[0-9a-f]+ ");
    }

    @Test
    @Tag("full")
    void theSeriesOfAPackageAndOfAChannelEndWithThem() throws IOException {
        String first = network.deploy("cc", Ports.free());
        eventually(() -> assertThat(network.org1.meters.scrape()).contains(first));
        String second = network.deploy("cc", Ports.free());
        eventually(
                () -> assertThat(network.org1.meters.scrape()).contains(second).doesNotContain(first));

        try (Connection connection = network.org1.connect()) {
            assertThat(BlockClient.ofPeer(connection).block("lab", 0).hasHeader())
                    .isTrue();
        }
        eventually(() -> assertThat(network.org1.meters.scrape())
                .containsPattern("deliver_blocks_sent\\{channel=\"lab\",data_type=\"block\",filtered=\"false\"} [1-9]")
                .containsPattern("deliver_requests_completed\\{.*success=\"true\"} [1-9]")
                .containsPattern("deliver_streams_closed [1-9]")
                .containsPattern("gossip_privdata_commit_block_duration_count\\{channel=\"lab\"} [1-9]"));

        eventually(() -> assertThat(network.org1.running.findings().join())
                .anyMatch(finding -> finding.component().equals("chaincode cc")));

        assertThat(network.org1.running.leave(CHANNEL).join().isAccepted()).isTrue();
        // The slowest of the periodic reports comes every 5 s.
        Await.stays(
                Duration.ofSeconds(6),
                "the channel has no series",
                () -> !network.org1.meters.scrape().contains("channel=\"lab\""));
    }
}
