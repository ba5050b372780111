package dev.grapevine.power;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.OpenLedgers;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A machine with a disk, from its boot on. Its peer starts when a step first needs it. */
final class Host implements AutoCloseable {
    static final MspId ORGANISATION = new MspId("Org1MSP");
    private static final List<Condition> PASSING =
            List.of(Condition.VALIDATING, Condition.SCANNING, Condition.IMPORTING, Condition.RECOVERING_HISTORY);

    /** What a peer needs beside its disk: an MSP directory, and keys of {@code core.yaml}. */
    record Setup(Path msp, Map<String, Object> settings) {}

    private final Path disk;
    private final Setup setup;
    private final NodeResources resources;
    private @Nullable GossipPeer peer;

    Host(Path disk, Setup setup, NodeResources resources) {
        this.disk = disk;
        this.setup = setup;
        this.resources = resources;
    }

    Path disk() {
        return disk;
    }

    Path data() {
        return disk.resolve("peer");
    }

    PeerOptions options() throws IOException {
        return PeerOptions.embedded(setup.msp(), ORGANISATION, TestMembers.freeAddress(), data())
                .withoutTls()
                .with(setup.settings());
    }

    GossipPeer peer() throws IOException {
        if (peer == null) {
            peer = GossipPeer.create(options(), resources, Meters.NONE);
            peer.start().join();
        }
        return peer;
    }

    RocksLedger ledger(ChannelId channel) throws IOException {
        return OpenLedgers.of(peer(), channel);
    }

    void whileStopped(StoppedPeer.Operation operation) throws IOException {
        close();
        StoppedPeer.change(options(), operation);
    }

    /** Waits until the peer has finished what it can do without further blocks. */
    void settle() throws IOException {
        for (ChannelId channel : peer().channels()) {
            RocksLedger ledger = ledger(channel);
            eventually(() -> {
                assertThat(PASSING).as("the conditions of %s", channel).noneMatch(ledger.conditions()::has);
                assertThat(ledger.snapshots().pending())
                        .as("the snapshot requests of %s", channel)
                        .allMatch(block -> block >= ledger.height());
            });
        }
    }

    /** Stops the peer. A later step may start it again. */
    @Override
    public void close() {
        if (peer != null) {
            peer.close();
            peer = null;
        }
    }
}
