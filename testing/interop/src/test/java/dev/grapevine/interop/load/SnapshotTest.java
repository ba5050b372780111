package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Snapshots that peers of either kind take, and others join with; all by Fabric's own commands. */
@FabricScenario
class SnapshotTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String METADATA = "_snapshot_signable_metadata.json";

    private FabricNetwork network;
    private OrdererClient orderer;
    private FollowedChannel channel;
    private RandomTransactions load;

    @Test
    void peersOfEitherKindJoinWithEachOthersSnapshots() throws IOException {
        try (FabricNetwork started = FabricNetwork.start("snapshots", RandomTransactions.NETWORK);
                Connection connection =
                        started.ordering().connect(started.ordering().entrance());
                OrdererClient client = new OrdererClient(connection)) {
            network = started;
            orderer = client;
            channel = new FollowedChannel(
                    network.peer0(),
                    List.of(network.peer0OfOrg2()),
                    network.folder().resolve("different"));
            load = new RandomTransactions(Members.of(network), channel.state(), new Random(1));
            load.definitions().forEach(orderer::submit);
            Await.until(SOON, "both chaincodes are defined", () -> {
                channel.follow();
                return channel.codes().getOrDefault(TxValidationCode.VALID, 0) > 2;
            });
            grow(5);

            long taken = channel.height() + 3;
            request(network.peer0(), taken);
            grow(4);
            GrapevineNode node = network.grapevine();
            node.start();
            join(node, awaitSnapshot(network.peer0(), taken));

            long asked = channel.height() + 4;
            request(network.peer0(), asked);
            request(node, asked);
            assertThat(command(node, "snapshot", "listpending", "-c", FabricNetwork.CHANNEL))
                    .contains("[" + asked + "]");
            grow(5);
            assertSameVerdicts(node, taken + 1);

            Path ours = awaitSnapshot(node, asked);
            assertThat(ours.resolve(METADATA))
                    .hasSameTextualContentAs(
                            awaitSnapshot(network.peer0(), asked).resolve(METADATA));
            Path kept = network.folder().resolve("ours");
            node.stop();
            Files.move(ours, kept);
            node.wipe();
            node.startGoPeer();
            join(node, kept);
            grow(3);
            assertSameVerdicts(node, asked + 1);

            // A takeover begins with the Go peer's own snapshot, and must keep the blocks before it.
            long newest = channel.height() + 1;
            request(node, newest);
            grow(2);
            awaitSnapshot(node, newest);
            node.stop();
            node.start();
            grow(1);
            assertSameVerdicts(node, asked + 1);
            Figures.note("snapshots both ways: blocks and codes", channel.height() + " " + channel.codes());
        }
    }

    /** Has so many blocks and a few more made of random transactions. */
    private void grow(long blocks) {
        long end = channel.height() + blocks;
        Await.until(SOON, "block " + end, () -> {
            for (int left = 8; left > 0; left--) {
                orderer.submit(load.next());
            }
            LockSupport.parkNanos(Duration.ofMillis(1200).toNanos());
            channel.follow();
            return channel.height() > end;
        });
    }

    private void assertSameVerdicts(LabPeer peer, long first) {
        long height = channel.height();
        FabricNetwork.awaitHeight(SOON, height, List.of(peer));
        for (long number = first; number < height; number++) {
            long next = number;
            Await.until(
                    SOON,
                    "block " + number + " has its verdict",
                    () -> ClaimedVerdict.of(peer.block(next))
                            .equals(ClaimedVerdict.of(network.peer0().block(next))));
        }
    }

    private void join(LabPeer peer, Path snapshot) {
        command(peer, "channel", "joinbysnapshot", "--snapshotpath", snapshot.toString());
        Await.until(
                SOON,
                peer + " has joined",
                () -> command(peer, "channel", "joinbysnapshotstatus")
                        .contains("No joinbysnapshot operation is in progress"));
        assertThat(command(peer, "channel", "list")).contains(FabricNetwork.CHANNEL);
    }

    private void request(LabPeer peer, long block) {
        assertThat(command(peer, "snapshot", "submitrequest", "-c", FabricNetwork.CHANNEL, "-b", Long.toString(block)))
                .contains("Snapshot request submitted successfully");
    }

    private Path awaitSnapshot(LabPeer peer, long block) {
        Path folder = network.folder()
                .resolve("data/" + peer.name() + "/snapshots/completed/" + FabricNetwork.CHANNEL + "/" + block);
        Await.until(SOON, folder + " is there", () -> Files.isDirectory(folder));
        return folder;
    }

    private String command(LabPeer peer, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        if (arguments[0].equals("snapshot")) {
            Path authority = peer.organisation().tlsAuthority();
            command.addAll(List.of("--peerAddress", peer.address(), "--tlsRootCertFile", authority.toString()));
        }
        Command.Result result = network.peerCommand(peer, command.toArray(new String[0]));
        assertThat(result.exit()).as(result.errors()).isZero();
        return result.output();
    }
}
