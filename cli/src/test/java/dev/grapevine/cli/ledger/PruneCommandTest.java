package dev.grapevine.cli.ledger;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterables;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prunes a peer that has taken over a Go peer's 31 blocks of {@code lab}. */
@Tag("system")
class PruneCommandTest {
    @TempDir
    private Path folder;

    private final String address;

    PruneCommandTest() throws IOException {
        address = "127.0.0.1:" + Ports.free();
    }

    private Path organisation() {
        return folder.resolve("crypto/peerOrganizations/org1.lab");
    }

    private CommandRun run(String user, String line) {
        Stream<String> caller = Stream.of(
                "--channel=lab",
                "--peer=" + address,
                "--msp-id=Org1MSP",
                "--msp-dir=" + organisation().resolve("users/" + user + "@org1.lab/msp"));
        return CommandRun.of(Stream.concat(
                        Stream.of(line.replace(folder.toString(), "FOLDER").split(" "))
                                .map(word -> word.replace("FOLDER", folder.toString())),
                        caller)
                .toArray(String[]::new));
    }

    private GossipPeer start(NodeResources resources) {
        Path msp = organisation().resolve("peers/peer0.org1.lab/msp");
        GossipPeer peer = GossipPeer.create(
                PeerOptions.embedded(msp, new MspId("Org1MSP"), address, folder.resolve("data"))
                        .withoutTls(),
                resources,
                Meters.NONE);
        peer.start().join();
        return peer;
    }

    @Test
    void anAdministratorPrunesIntoAnArchiveThatReplays() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        String archive = " --archive " + folder.resolve("archive");
        try (NodeResources resources = NodeResources.create(1, 2)) {
            try (GossipPeer peer = start(resources)) {
                eventually(() -> assertThat(run("Admin", "ledger prune --keep 11 --dry-run" + archive)
                                .out())
                        .startsWith("would prune blocks 0 to 19 of lab: ")
                        .contains("would no longer serve these blocks"));
                assertThat(folder.resolve("archive")).doesNotExist();
                assertThat(run("User1", "ledger prune --keep 1").err()).containsIgnoringCase("admin");
                assertThat(run("Admin", "ledger prune --below 31").err()).contains("is 30 and is never pruned");
                assertThat(run("Admin", "ledger prune --keep 1 --archive here").err())
                        .contains("not an absolute path");
                Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("data/ledgers"));
                assertThat(run("Admin", "ledger prune --keep 1 --archive " + link.resolve("_old"))
                                .err())
                        .contains("where the peer deletes files");

                assertThat(run("Admin", "ledger prune --keep 11" + archive).out())
                        .startsWith("pruned blocks 0 to 19 of lab: ");
                assertThat(run("Admin", "ledger prune --below 25 --json" + archive)
                                .json()
                                .path("blocks")
                                .asInt())
                        .isEqualTo(5);
            }

            // The Go peer's files do not bring the blocks back.
            try (GossipPeer peer = start(resources)) {
                assertThat(run("Admin", "ledger prune --below 20").out()).contains("lab begins with block 25");
                assertThat(run("User1", "channel info --json")
                                .json()
                                .path("first_block")
                                .asInt())
                        .isEqualTo(25);
            }
        }

        assertThat(CommandRun.of(
                                "ledger",
                                "replay",
                                folder.resolve("archive/lab").toString())
                        .out())
                .startsWith("25 blocks, no differences");
    }

    @Test
    void aPrunedPeerRefusesAnIncompleteExportAndSaysThatWritersAreUnknown() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", folder.resolve("data"));
        try (NodeResources resources = NodeResources.create(1, 2);
                GossipPeer peer = start(resources)) {
            // The peer exports the blocks already while it imports the private data, but prunes only after that.
            eventually(() -> assertThat(
                            run("Admin", "ledger prune --below 30 --dry-run").out())
                    .startsWith("would prune blocks 0 to 29"));
            assertThat(run("User1", "ledger show --to 30").exitCode()).isZero();
            JsonNode transaction = run("User1", "ledger show --to 29 --json").jsonLines().stream()
                    .filter(line -> line.get("code").asText().equals("VALID"))
                    .filter(line -> line.at("/rwsets/0/writes/0").has("key"))
                    .findFirst()
                    .orElseThrow();
            String history =
                    "ledger history -n " + transaction.at("/rwsets/0/chaincode").asText() + " "
                            + transaction.at("/rwsets/0/writes/0/key").asText();
            assertThat(Iterables.getLast(run("User1", history + " --json").jsonLines())
                            .get("writer"))
                    .isEqualTo(transaction.get("creator"));
            assertThat(run("User1", history).out().strip())
                    .endsWith(transaction.at("/creator/subject").asText());

            assertThat(run("Admin", "ledger prune --below 30").exitCode()).isZero();

            CommandRun export = run("User1", "ledger show --from 0");
            assertThat(export.exitCode()).isEqualTo(1);
            assertThat(export.err()).contains("lacks the blocks before 30", "Resume with --from 0:0");
            assertThat(run(
                                    "User1",
                                    "ledger show "
                                            + transaction.get("transaction_id").asText())
                            .err())
                    .contains("Ledger pruned. First available block = [30]");
            CommandRun changes = run("User1", history);
            assertThat(changes.exitCode()).isZero();
            assertThat(changes.out().strip()).endsWith("(unknown writer)");
            assertThat(changes.err())
                    .contains("Some writers are unknown", "The ledger is pruned. First available block = [30]");
        }
    }

    @Test
    void theExtentMustBeGivenOnce() {
        assertThat(Stream.of("", " --below 3 --keep 3", " --keep 0", " --below -1"))
                .allSatisfy(extent -> assertThat(
                                run("Admin", "ledger prune" + extent).exitCode())
                        .isEqualTo(2));
    }
}
