package dev.grapevine.cli.ledger;

import static dev.grapevine.node.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rebuilds the state of a peer that has taken over a Go peer's 31 blocks of {@code lab}. */
@Tag("system")
class RebuildCommandTest {
    @TempDir
    private Path folder;

    @Test
    void waitsForARebuildAndRefusesADamagedLedgerUntilItIsRepaired() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        String address = "127.0.0.1:" + Ports.free();
        Path msp = organisation().resolve("peers/peer0.org1.lab/msp");
        PeerOptions options = PeerOptions.embedded(msp, new MspId("Org1MSP"), address, folder.resolve("data"));
        try (NodeResources resources = NodeResources.create(1, 2);
                GossipPeer peer = GossipPeer.create(options, resources, Meters.NONE)) {
            peer.start().join();
            assertThat(run(address, "ledger", "rebuild").out()).contains("all 31 blocks of lab are validated");
            eventually(() -> assertThat(run(address, "channel", "info").out()).doesNotContain("condition"));

            Files.writeString(folder.resolve("data/ledgers/lab/chain/CURRENT"), "damaged");
            CommandRun refused = run(address, "ledger", "rebuild");

            assertThat(refused.exitCode()).isOne();
            assertThat(refused.err()).contains("has a damaged ledger", "Run 'grapevine ledger repair'");
            assertThat(run(address, "channel", "info").out()).contains("has a damaged ledger");

            assertThat(run(address, "ledger", "repair").exitCode()).isZero();
            assertThat(run(address, "ledger", "rebuild").out()).contains("all 31 blocks of lab are validated");
        }
    }

    private Path organisation() {
        return folder.resolve("crypto/peerOrganizations/org1.lab");
    }

    private CommandRun run(String address, String group, String command) {
        return CommandRun.of(
                group,
                command,
                "--channel=lab",
                "--peer=" + address,
                "--msp-id=Org1MSP",
                "--msp-dir=" + organisation().resolve("users/Admin@org1.lab/msp"));
    }
}
