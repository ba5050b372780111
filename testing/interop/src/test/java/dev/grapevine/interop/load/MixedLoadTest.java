package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy.Rule;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/**
 * Go peers and our node validate the same random transactions. It runs for {@code -Dinterop.load}, such as {@code PT1H}; half a minute
 * where that is not given.
 */
@FabricScenario
class MixedLoadTest {
    private static final Duration DURATION = Duration.parse(System.getProperty("interop.load", "PT30S"));
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int AT_ONCE = 12;
    /** Rounds between changes of the channel's configuration. */
    private static final long BETWEEN_CHANGES = Math.max(5, DURATION.toSeconds() / 200);

    /** No earlier change sets this size. */
    private static final int LAST_BATCH_COUNT = 77;

    private static final Duration SOON = Duration.ofMinutes(5);

    @Test
    void everyPeerComesToTheSameCodesAndCommitHashes() {
        try (FabricNetwork network = FabricNetwork.start("mixed-load", RandomTransactions.NETWORK);
                Connection connection =
                        network.ordering().connect(network.ordering().entrance());
                OrdererClient orderer = new OrdererClient(connection)) {
            network.joinGrapevine();
            FollowedChannel channel = new FollowedChannel(
                    network.peer0(),
                    List.of(network.peer0OfOrg2(), network.grapevine()),
                    network.folder().resolve("different"));
            Random random = Seed.of("mixed load");
            Members members = Members.of(network);
            RandomTransactions load = new RandomTransactions(members, channel.state(), random);
            ChannelAdministration administration = new ChannelAdministration(network);
            load.definitions().forEach(orderer::submit);
            follow(channel, 2);
            long end = System.nanoTime() + DURATION.toNanos();
            int changes = 0;
            for (int round = 1; System.nanoTime() < end; round++) {
                for (int left = random.nextInt(2 * AT_ONCE); left > 0; left--) {
                    orderer.submit(load.next());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
                channel.follow();
                assertThat(channel.differences()).isEmpty();
                if (round % BETWEEN_CHANGES == 0 && administration.current().sequence() == changes) {
                    changes++;
                    administration.change(configuration(changes, members));
                }
            }
            orderer.finish();
            // A configuration block follows the last batch, which could otherwise come after the comparison.
            awaitSequence(administration, changes);
            administration.change(ConfigEdits.batchCount(LAST_BATCH_COUNT));
            awaitSequence(administration, changes + 1);
            long last = network.ordering().height("orderer");
            assertThat(last).as("the height in the orderer's metrics").isPositive();
            follow(channel, last);
            assertThat(channel.differences()).isEmpty();
            assertThat(channel.snapshot(network.folder().resolve("snapshot")))
                    .as("snapshot after %d blocks", channel.height())
                    .isEqualTo(snapshot(network, network.peer0(), channel.height()));
            Figures.note("mixed load: blocks and codes", channel.height() + " " + channel.codes());
            assertThat(channel.codes())
                    .containsKeys(
                            TxValidationCode.VALID,
                            TxValidationCode.MVCC_READ_CONFLICT,
                            TxValidationCode.ENDORSEMENT_POLICY_FAILURE);
        }
    }

    private static void awaitSequence(ChannelAdministration administration, int sequence) {
        Await.until(
                SOON,
                "configuration " + sequence,
                () -> administration.current().sequence() == sequence);
    }

    private static void follow(FollowedChannel channel, long height) {
        Await.until(SOON, "all peers have " + height + " blocks", () -> {
            channel.follow();
            return channel.height() >= height;
        });
    }

    private static UnaryOperator<ConfigGroup> configuration(int change, Members members) {
        if (change == 2) {
            return ConfigEdits.revocations("Org1", members.revocation());
        }
        return change % 2 == 0
                ? ConfigEdits.batchCount(2 + change % 30)
                : ConfigEdits.endorsement(change % 4 == 1 ? Rule.ANY : Rule.MAJORITY);
    }

    /** The hash of the snapshot that a peer makes after its last block: it covers what commit hashes do not. */
    static String snapshot(FabricNetwork network, LabPeer peer, long height) {
        Command.Result requested = network.peerCommand(
                peer,
                "snapshot",
                "submitrequest",
                "--channelID=" + FabricNetwork.CHANNEL,
                "--peerAddress=" + peer.address(),
                "--tlsRootCertFile=" + peer.organisation().tlsAuthority());
        assertThat(requested.exit()).as(requested.errors()).isZero();
        Path file = network.folder()
                .resolve("data/" + peer.name() + "/snapshots/completed")
                .resolve(FabricNetwork.CHANNEL)
                .resolve(Long.toString(height - 1))
                .resolve("_snapshot_additional_metadata.json");
        Await.until(SOON, peer + " has made its snapshot", () -> Files.exists(file));
        try {
            return Files.readString(file).replaceAll("(?s).*\"snapshot_hash\": \"([0-9a-f]+)\".*", "$1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
