package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.peer.maintenance.Backups;
import dev.grapevine.peer.maintenance.StoppedLedgers;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The directory of a recorded Go peer with 31 blocks of {@code lab} and 4 of {@code other}, on which a peer runs without a network. */
final class TakenOverPeer implements AutoCloseable {
    static final ChannelId LAB = new ChannelId("lab");

    private final NodeResources resources = NodeResources.create(1, 2);
    private final Map<String, Object> settings = new HashMap<>();
    private final Path directory;
    private PrometheusMeters meters = new PrometheusMeters();

    private TakenOverPeer(Path directory) {
        this.directory = directory;
    }

    /** Unpacks the recording, takes its channels over, and leaves all their rows in tables. */
    static TakenOverPeer in(Path directory) throws IOException {
        TakenOverPeer recorded = new TakenOverPeer(directory);
        RecordedNetwork.unpack("go-peer/crypto.zip", directory);
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", recorded.data());
        try (GossipPeer peer = recorded.start()) {
            peer.admin()
                    .verify(VerifyRequest.newBuilder().setMebibytesPerSecond(0).build(), Progress.NONE)
                    .join();
        }
        return recorded;
    }

    /** Copies the directory of a stopped peer, which is faster than a takeover. */
    static TakenOverPeer copyOf(Path original, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(original.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new TakenOverPeer(directory);
    }

    void set(String key, Object value) {
        settings.put(key, value);
    }

    void unset(String key) {
        settings.remove(key);
    }

    Path data() {
        return directory.resolve("data");
    }

    /** An entry in the directory of {@code lab}. */
    Path file(LedgerFile entry) {
        return entry.in(data(), LAB);
    }

    PeerOptions options() throws IOException {
        Path msp = directory.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), TestNetwork.freeAddress(), data())
                .withoutTls()
                .with(settings);
    }

    /** Starts the peer, and waits for what it can finish without other nodes. */
    GossipPeer start() throws IOException {
        meters = new PrometheusMeters();
        GossipPeer peer = GossipPeer.create(options(), resources, meters);
        peer.start().join();
        awaitQuiet(peer);
        return peer;
    }

    /** Waits until all channels have validated their blocks and, unless they are rolled back, have searched and imported their private data. */
    static void awaitQuiet(GossipPeer peer) {
        for (ServedChannel channel : peer.parts().channels().open().all()) {
            Conditions conditions = channel.ledger().conditions();
            eventually(() -> assertThat(!conditions.has(Condition.VALIDATING)
                            && (conditions.has(Condition.ROLLED_BACK)
                                    || Stream.of(Condition.SCANNING, Condition.IMPORTING)
                                            .noneMatch(conditions::has)))
                    .as("%s", conditions.active().toList())
                    .isTrue());
        }
    }

    static RocksLedger ledger(GossipPeer peer) {
        return peer.parts().channels().open().require(LAB.name()).ledger();
    }

    /** The metrics of the peer that was started last. */
    String metrics() {
        return meters.scrape();
    }

    void change(StoppedPeer.Operation operation) throws IOException {
        StoppedPeer.change(options(), operation);
    }

    void backUpStopped(BackupRequest request) throws IOException {
        Backups.ofStopped(
                new StoppedLedgers.Settings(
                        data(), new MspId("Org1MSP"), options().settings()),
                request,
                Progress.NONE);
    }

    @Override
    public void close() {
        resources.close();
    }
}
