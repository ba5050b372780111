package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ConfigChange;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.ledger.configuration.ConfigChanges;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The command {@code channel check-update} with the peers and chaincodes that a peer knows of. */
@Tag("system")
class CheckUpdateOnPeersTest {
    @TempDir
    private Path folder;

    @Test
    void namesTheChaincodeThatARemovalBreaksAndThePeerLogsTheSameChange() throws IOException {
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(ConfigChanges.class);
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try (ChaincodeNetwork network = new ChaincodeNetwork(folder)) {
            network.deploy("both", Ports.free(), "--policy=AND('Org1MSP.peer', 'Org2MSP.peer')");

            CommandRun run = CommandRun.of(
                    "channel",
                    "check-update",
                    removalOfOrg2(network).toString(),
                    "--peer=" + network.org1.address,
                    "--identity=" + network.material.user(1, "Admin").directory(),
                    "--msp-id=Org1MSP");

            assertThat(run.out())
                    .as(run.err())
                    .contains(
                            "/Channel/Application\n    removes the organisation Org2MSP",
                            "the peer peer0.org2.local of Org2MSP becomes invalid",
                            "Harm\n  the chaincode both: its endorsement policy",
                            "The channel can still be changed afterwards.")
                    .doesNotContain("the orderers' identities");
            assertThat(run.exitCode()).isOne();
            String line = "Channel configuration changed: channel=lab block=" + network.org1.height()
                    + " /Channel/Application: removes the organisation Org2MSP";
            network.removeOrg2();
            eventually(() ->
                    assertThat(log.list).map(ILoggingEvent::getFormattedMessage).containsOnly(line));
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
    }

    private Path removalOfOrg2(ChaincodeNetwork network) throws IOException {
        try (Connection connection = network.org1.connect()) {
            ChannelConfig config = new PeerClient(connection).config(ChaincodeNetwork.CHANNEL.name());
            ConfigChange change = ConfigChange.between(
                    config,
                    ConfigEdits.without("Org2MSP").apply(config.message().getChannelGroup()));
            return Files.write(
                    folder.resolve("update.pb"),
                    change.signedBy(List.of(network.org1.admin())).toByteArray());
        }
    }
}
