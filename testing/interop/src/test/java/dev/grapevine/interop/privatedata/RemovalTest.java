package dev.grapevine.interop.privatedata;

import static dev.grapevine.interop.privatedata.CollectionsLab.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Purges, expiries, kills and snapshots leave our node with what a Go peer has. The scenarios build on one another. */
@FabricScenario
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RemovalTest {
    private static final int ROUNDS_BETWEEN_COMPARISONS = 30;

    @AutoClose
    private CollectionsLab lab;

    private FabricNetwork network;
    private GrapevineNode node;

    @BeforeAll
    void start() {
        lab = new CollectionsLab("private-removal");
        network = lab.network;
        node = lab.node;
    }

    @Test
    @Order(1)
    void purgesWhilePeersOfEitherKindAreDown() {
        lab.write(network.peer0(), "both", "purged-0", "purged-1", "purged-2", "kept");
        lab.awaitEqual(network.peer0());
        List<List<LabPeer>> absent = List.of(List.of(network.peer1()), List.of(node), List.of(network.peer1(), node));

        for (int round = 0; round < absent.size(); round++) {
            absent.get(round).forEach(LabPeer::stop);
            lab.write(network.peer0(), "both", "purged-" + round);
            lab.purge(network.peer0(), "both", "purged-" + round);
            absent.get(round).forEach(LabPeer::start);
            FabricNetwork.awaitHeight(SOON, network.peer0().height(), network.org1());
            lab.awaitEqual(network.peer1());
        }

        node.stop();
        node.start();
        Await.until(SOON, "no file of our node has a purged key", () -> !filesHave("purged-"));
        assertThat(filesHave("value of kept")).isTrue();
        assertThat(node.log().says("purged-")).isFalse();
    }

    private boolean filesHave(String text) {
        return Command.run(node.data(), Map.of(), List.of("grep", "-rqF", text, "."))
                        .exit()
                != 1;
    }

    @Test
    @Order(2)
    void setsExpireAtTheSameHeights() {
        for (int block = 0; block < 6; block++) {
            lab.write(network.peer0(), "short", "brief" + block);

            assertThat(lab.awaitEqual(network.peer0()).keySet())
                    .filteredOn(set -> set.endsWith("short"))
                    .hasSize(Math.min(block + 1, 4));
        }
        assertThat(lab.read("short", "brief1")).isEmpty();
        assertThat(lab.read("short", "brief2")).isEqualTo("value of brief2");
    }

    /** The system property {@code privdata.seconds} says for how long. */
    @Test
    @Order(3)
    void aMixedLoadWithKillsEndsEqual() {
        SplittableRandom random = new SplittableRandom(1);
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("privdata.seconds", 30));
        int rounds = 0;
        while (System.nanoTime() - end < 0) {
            GoPeer endorser = List.of(network.peer0(), network.peer0OfOrg2()).get(random.nextInt(2));
            LabPeer victim = List.of(node, endorser, network.peer1()).get(rounds++ % 3);
            lab.call(endorser, calls(random));
            if (victim.equals(endorser)) {
                lab.callAndKill(endorser, calls(random));
            } else {
                victim.kill();
                lab.call(endorser, calls(random));
            }
            victim.start();
            if (rounds % ROUNDS_BETWEEN_COMPARISONS == 0) {
                compareAtRest();
            }
        }

        Figures.note(
                "mixed load: kills, blocks, sets in the end",
                "%d, %d, %d".formatted(rounds, node.height(), compareAtRest()));
        Await.until(
                SOON,
                "the gauge is at 0",
                () -> node.metric("privdata_missing_oldest_seconds").orElse(1) == 0);
    }

    /** Returns the number of sets that our node and a Go peer both have. The last write follows all that waited for a block. */
    private int compareAtRest() {
        // A Go peer never pulls a missed write set that expires soon, so those must have expired.
        for (int block = 0; block < 4; block++) {
            lab.write(network.peer0(), "both", "last");
        }
        return lab.awaitEqual(network.peer0()).size();
    }

    private static Stream<String[]> calls(SplittableRandom random) {
        return Stream.generate(() -> new String[] {
                    random.nextInt(10) == 0 ? "purge" : "hide",
                    List.of("both", "quiet", "short").get(random.nextInt(3)),
                    "mixed" + random.nextInt(30),
                    "1"
                })
                .limit(15);
    }

    @Test
    @Order(4)
    void eitherKindJoinsWithTheOthersSnapshotAndFetchesFromIt() throws IOException {
        lab.write(network.peer0(), "quiet", "before the snapshot");
        lab.awaitEqual(network.peer0());
        long last = node.height() - 1;
        Path theirs = snapshot(network.peer0(), last);
        Path ours = Files.move(snapshot(node, last), network.folder().resolve("ours"));
        assertThat(ours.resolve("_snapshot_signable_metadata.json"))
                .hasSameTextualContentAs(theirs.resolve("_snapshot_signable_metadata.json"));

        node.wipe();
        node.start(Map.of(
                "CORE_PEER_GOSSIP_BOOTSTRAP",
                network.peer0().address() + " " + network.peer1().address()));
        lab.command(node, "channel", "joinbysnapshot", "--snapshotpath", theirs.toString());
        Await.until(
                SOON,
                "our node has the value",
                () -> lab.read("quiet", "before the snapshot").equals("value of before the snapshot"));
        Await.until(SOON, "our node lacks nothing", () -> lab.missing() == 0);

        // The lab joins its Go peers by the genesis block, so the two kinds swap places.
        GrapevineNode source = network.replace(network.peer1());
        FabricNetwork.awaitHeight(SOON, last + 1, List.of(source));
        Await.until(
                SOON,
                "the second node of ours lacks nothing",
                () -> CollectionsLab.delivered(source, 0, last + 1)
                        .equals(CollectionsLab.delivered(network.peer0(), 0, last + 1)));
        node.wipe();
        network.peer0().stop();
        network.peer0OfOrg2().stop();
        node.startGoPeer();
        lab.command(node, "channel", "joinbysnapshot", "--snapshotpath", ours.toString());
        Await.until(
                SOON,
                "the Go peer has the approval from our node",
                () -> network.peerCommand(
                                node,
                                "lifecycle",
                                "chaincode",
                                "queryapproved",
                                "--channelID=lab",
                                "--name=" + CollectionsLab.CHAINCODE,
                                "--sequence=1")
                        .output()
                        .contains("package-id: sample"));
    }

    private Path snapshot(LabPeer peer, long block) {
        lab.command(
                peer,
                "snapshot",
                "submitrequest",
                "-c",
                FabricNetwork.CHANNEL,
                "-b",
                Long.toString(block),
                "--peerAddress",
                peer.address(),
                "--tlsRootCertFile",
                peer.organisation().tlsAuthority().toString());
        Path folder = network.folder()
                .resolve("data/" + peer.name() + "/snapshots/completed/" + FabricNetwork.CHANNEL + "/" + block);
        Await.until(SOON, folder + " is there", () -> Files.isDirectory(folder));
        return folder;
    }
}
