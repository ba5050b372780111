package dev.grapevine.peer;

import static dev.grapevine.node.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.takeover.GoPeerLock;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offline commands, in the directory of a Go peer with 31 blocks of {@code lab} and 4 of {@code other}. */
@Tag("system")
class StoppedPeerTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final ChannelId OTHER = new ChannelId("other");
    private static final String BUSY = "as another peer node command is executing";

    @TempDir
    private Path folder;

    private final NodeResources resources = NodeResources.create(1, 2);
    private PrometheusMeters meters;
    private Path data;

    @BeforeEach
    void unpack() {
        data = folder.resolve("data");
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", data);
    }

    @AfterEach
    void close() {
        resources.close();
    }

    private PeerOptions options() throws IOException {
        Path msp = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), TestNetwork.freeAddress(), data);
    }

    private GossipPeer start() throws IOException {
        meters = new PrometheusMeters();
        GossipPeer peer = GossipPeer.create(options(), resources, meters);
        peer.start().join();
        return peer;
    }

    private void change(StoppedPeer.Operation operation) throws IOException {
        StoppedPeer.change(options(), operation);
    }

    private static RocksLedger ledger(GossipPeer peer, ChannelId channel) {
        return peer.parts().channels().open().find(channel).orElseThrow().ledger();
    }

    private static Block validated(GossipPeer peer, ChannelId channel, long number) {
        eventually(() -> assertThat(ledger(peer, channel).validatedHeight()).isGreaterThan(number));
        return peer.block(channel, number).join().orElseThrow();
    }

    @Test
    void aPausedOrLeftChannelIsAbsentUntilItIsResumed() throws IOException {
        Block genesis;
        change(peer -> peer.pause("lab"));
        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(OTHER);
            genesis = validated(peer, OTHER, 0);
        }

        change(peer -> peer.resume("lab"));
        change(peer -> peer.pause("other"));
        change(peer -> peer.pause("other"));
        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(LAB);
            assertThat(peer.join(genesis).join().rejection().detail())
                    .isEqualTo("ledger [other] already exists with state [INACTIVE]");
            peer.leave(LAB).join().value();
        }

        change(peer -> peer.resume("other"));
        change(peer -> peer.resume("lab"));
        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(LAB, OTHER);
            assertThat(ledger(peer, OTHER).height()).isEqualTo(4);
        }
    }

    @Test
    void resumesAChannelThatTheGoPeerHasPaused() throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", data);
        Files.delete(data.resolve("ledgersData/ledgerProvider/000001.log"));

        change(peer -> peer.resume("other"));

        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).contains(OTHER);
        }
    }

    @Test
    void anUnjoinedChannelBeginsAtBlockZeroAlthoughTheGoPeerStillHasIt() throws IOException {
        Block genesis;
        try (GossipPeer peer = start()) {
            genesis = validated(peer, OTHER, 0);
        }

        change(peer -> peer.unjoin("other"));

        assertThat(data.resolve("ledgers/other")).doesNotExist();
        assertThatThrownBy(() -> change(peer -> peer.unjoin("other")))
                .hasMessage("unjoin channel [other]: cannot update ledger status, ledger [other] does not exist");
        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(LAB);
            peer.join(genesis).join().value();
        }
        try (GossipPeer peer = start()) {
            assertThat(ledger(peer, OTHER).height()).isOne();
        }
    }

    @Test
    void aRepeatedUnjoinFinishesOneThatWasKilledWhileItDeletedFiles() throws IOException {
        ChannelMarks marks = new ChannelMarks(data.resolve("ledgers"));
        Path leftover = Files.createDirectories(data.resolve("ledgers/_other/chain"));
        marks.set(OTHER, ChannelMarks.Mark.PAUSED);
        marks.set(OTHER, ChannelMarks.Mark.UNJOINED);

        change(peer -> peer.unjoin("other"));

        assertThat(leftover).doesNotExist();
        assertThat(marks.has(OTHER, ChannelMarks.Mark.PAUSED)).isFalse();
    }

    @Test
    void aRebuildValidatesAllBlocksAgainWithTheSameResult() throws IOException {
        Block last;
        try (GossipPeer peer = start()) {
            last = validated(peer, LAB, 30);
        }

        change(StoppedPeer::rebuildDatabases);
        change(StoppedPeer::rebuildDatabases);

        try (GossipPeer peer = start()) {
            assertThat(validated(peer, LAB, 30)).isEqualTo(last);
            eventually(() -> assertThat(meters.scrape()).containsPattern("ledger_transaction_count\\{channel=\"lab\""));
        }
    }

    @Test
    void anUnknownChannelIsRefusedWithoutClaimingTheDirectory() {
        assertThatThrownBy(() -> change(peer -> peer.pause("absent")))
                .hasMessage("cannot update ledger status, ledger [absent] does not exist");
        assertThatThrownBy(() -> change(peer -> peer.unjoin("../ledgersData"))).hasMessageEndingWith("does not exist");

        assertThat(data.resolve("format")).doesNotExist();
    }

    @Test
    void aRunningPeerExcludesTheCommandsAndAGoPeer() throws IOException {
        try (GossipPeer running = start()) {
            assertThatThrownBy(() -> change(peer -> peer.unjoin("lab"))).hasMessageStartingWith(BUSY);
            assertThatThrownBy(() -> GoPeerLock.take(data)).isInstanceOf(GoPeerLock.HeldException.class);
        }

        try (GoPeerLock goPeer = GoPeerLock.take(data)) {
            assertThatThrownBy(() -> change(peer -> peer.unjoin("lab"))).hasMessageStartingWith(BUSY);
            assertThatThrownBy(this::start).hasMessageContaining("a Go peer or one of its commands is using");
        }
        assertThat(data.resolve("ledgers/lab")).exists();
    }
}
