package dev.grapevine.cli.ledger;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds the state of a peer that has taken over a Go peer's 31 blocks of {@code lab}. */
@Tag("system")
class RebuildCommandTest {
    private static final ChannelId LAB = new ChannelId("lab");

    @TempDir
    private Path folder;

    private String address;

    @Test
    void waitsForARebuildAndRefusesADamagedLedgerUntilItIsRepaired() throws IOException {
        PeerOptions options = goPeerFiles();
        try (NodeResources resources = NodeResources.create(1, 2);
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();
            assertThat(run(address, "ledger", "rebuild").out()).contains("all 31 blocks of lab are validated");
            eventually(() -> assertThat(run(address, "channel", "info").out()).doesNotContain("condition"));

            assertThat(run(address, "absent", "ledger", "rebuild").err()).contains("absent");

            Files.writeString(folder.resolve("data/ledgers/lab/chain/CURRENT"), "damaged");
            CommandRun refused = run(address, "ledger", "rebuild");

            assertThat(refused.exitCode()).isOne();
            assertThat(refused.err()).contains("has a damaged ledger", "Run 'grapevine ledger repair'");
            assertThat(run(address, "channel", "info").out()).contains("has a damaged ledger");

            assertThat(run(address, "ledger", "repair").exitCode()).isZero();
            assertThat(run(address, "ledger", "rebuild").out()).contains("all 31 blocks of lab are validated");

            // The retention may prune the ledger before the command sees the end of the rebuild.
            eventually(() -> assertThat(peer.admin().prune(LAB, 5)).succeedsWithin(Duration.ofMinutes(1)));
            RebuildCommand.requireProgress(LAB.name(), peer.admin().status(LAB).join());
            assertThat(run(address, "ledger", "rebuild").err()).contains("lacks its first blocks");
        }
    }

    @Test
    @Tag("full")
    void failsIfThePrivateStateCannotBeAudited() throws IOException {
        PeerOptions options = goPeerFiles();
        // The import of the private data cannot read this log, and so does not end.
        Path store = Files.createDirectories(folder.resolve("data/ledgersData/pvtdataStore"));
        Files.createSymbolicLink(store.resolve("000099.log"), folder.resolve("absent"));
        try (NodeResources resources = NodeResources.create(1, 2);
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();

            CommandRun rebuild = run(address, "ledger", "rebuild");

            assertThat(rebuild.out()).contains("all 31 blocks of lab are validated", "was not audited");
            assertThat(rebuild.exitCode()).isOne();
        }
    }

    private PeerOptions goPeerFiles() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        address = "127.0.0.1:" + Ports.free();
        Path msp = organisation().resolve("peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), address, folder.resolve("data"))
                .withoutTls();
    }

    private Path organisation() {
        return folder.resolve("crypto/peerOrganizations/org1.lab");
    }

    private CommandRun run(String address, String group, String command) {
        return run(address, LAB.name(), group, command);
    }

    private CommandRun run(String address, String channel, String group, String command) {
        return CommandRun.of(
                group,
                command,
                "--channel=" + channel,
                "--peer=" + address,
                "--msp-id=Org1MSP",
                "--msp-dir=" + organisation().resolve("users/Admin@org1.lab/msp"));
    }
}
