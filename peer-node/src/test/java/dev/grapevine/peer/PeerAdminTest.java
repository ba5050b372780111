package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.RebuildLedger;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairResult;
import dev.grapevine.proto.admin.RepairedLedger;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.services.admin.PeerAdmin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application administers its peer, which has four blocks, through the public API. */
@Tag("system")
class PeerAdminTest {
    private final Path directory;

    @AutoClose
    private final TestNetwork network;

    private final GossipPeer peer;
    private final PeerAdmin admin;

    PeerAdminTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        network = new TestNetwork(directory);
        peer = network.start(network.options(0, TestNetwork.freeAddress()));
        admin = peer.admin();
        peer.join(network.genesis).join().value();
        for (int block = 1; block <= 3; block++) {
            network.submit("block " + block);
        }
        awaitValidation();
    }

    private void awaitValidation() {
        eventually(() ->
                assertThat(admin.status(CHANNEL).join().getValidatedHeight()).isEqualTo(4));
    }

    private GossipPeer startOn(Path storage) throws Exception {
        Path files = network.org1.folder(network.org1.material().nodes().get(1));
        return network.start(
                PeerOptions.embedded(files.resolve("msp"), network.org1.mspId(), TestNetwork.freeAddress(), storage)
                        .withTls(files.resolve("tls")));
    }

    @Test
    void aBackupBringsBackTheBlocksThatWerePrunedAfterIt() throws Exception {
        Block first = peer.block(CHANNEL, 1).join().orElseThrow();
        BackupResult backup = admin.backup().join();
        assertThat(backup.getHeightsMap()).isEqualTo(Map.of(CHANNEL.name(), 4L));

        // A new ledger refuses a pruning until its first search for missing private data has ended.
        PruneRequest trial = PruneRequest.newBuilder()
                .setChannel(CHANNEL.name())
                .setKeep(1)
                .setDryRun(true)
                .build();
        eventually(() -> assertThat(admin.prune(trial, Progress.NONE)).succeedsWithin(Duration.ofMinutes(1)));
        assertThat(admin.prune(CHANNEL, 1).join().getFirstAfter()).isEqualTo(3);
        assertThatThrownBy(peer.block(CHANNEL, 1)::join).hasMessageContaining("starts at a later block");
        assertThatThrownBy(admin.rebuild(CHANNEL, 0)::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("cannot be rebuilt");

        peer.close();
        for (CompletableFuture<?> late : List.of(admin.backup(), admin.snapshot(CHANNEL), admin.leave(CHANNEL))) {
            assertThatThrownBy(late::join).hasCauseInstanceOf(CancellationException.class);
        }

        Path restored = directory.resolve("restored");
        StoppedPeer.restore(Path.of(backup.getDirectory()), backup.getNumber(), restored, Progress.NONE);
        assertThat(startOn(restored).block(CHANNEL, 1).join()).contains(first);
    }

    @Test
    @Provokes("validating")
    void aSnapshotIsRefusedDuringARebuild() throws Exception {
        try (AutoCloseable stalled = occupy(network.resources().workers())) {
            admin.rebuild(CHANNEL, 0).join();
            assertRaised("validating", peer.findings().join());

            assertThat(admin.snapshot(CHANNEL))
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(NoStateException.class)
                    .withMessageContaining("is being rebuilt");
        }

        awaitValidation();
        assertThat(admin.snapshot(CHANNEL).join()).isNotEmptyDirectory();
    }

    @Test
    void aRebuildIsRefusedDuringAnotherOperationAndSucceedsAfterIt() {
        List<CompletableFuture<Void>> rebuilds = new ArrayList<>();
        admin.verify(VerifyRequest.getDefaultInstance(), status -> rebuilds.add(admin.rebuild(CHANNEL, 0)))
                .join();

        assertThatThrownBy(rebuilds.get(0)::join).hasMessageEndingWith("running on this peer: verify; try again later");
        admin.rebuild(CHANNEL, 0).join();
        awaitValidation();
    }

    @Test
    @Tag("full")
    void theCheckBeforeARebuildReportsItsProgressAndCanBeCancelled() throws Exception {
        CompletableFuture<String> progress = new CompletableFuture<>();
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        CompletableFuture<?> rebuild = admin.run(
                LedgerOperation.newBuilder()
                        .setRebuild(RebuildLedger.newBuilder().setChannel(CHANNEL.name()))
                        .build(),
                status -> {
                    progress.complete(status);
                    cancelled.join();
                });
        assertThat(progress).succeedsWithin(Duration.ofMinutes(1)).asString().contains("checked 1 of");

        // A rebuild could not finish without the workers.
        try (AutoCloseable stalled = occupy(network.resources().workers())) {
            rebuild.cancel(false);
            cancelled.complete(null);
            eventually(() -> assertThat(admin.backup()).succeedsWithin(Duration.ofMinutes(1)));

            assertThat(admin.status(CHANNEL).join().getValidatedHeight()).isEqualTo(4);
        }
    }

    @Test
    void aRepairDoesNotReopenAChannelThatIsLeftMeanwhile() {
        ChannelId second = new ChannelId("second");
        peer.join(network.genesis(second, List.of(network.org1.asPeers())))
                .join()
                .value();

        RepairResult result = admin.repair(
                        RepairRequest.getDefaultInstance(),
                        status -> admin.leave(second).join())
                .join();

        assertThat(peer.channels()).containsExactly(CHANNEL);
        assertThat(result.getLedgers(1).getFailure()).contains("has left channel second");
    }

    @Test
    void aStopFailsAListingThatWaitsForTheDisk() throws Exception {
        RocksLedger ledger =
                peer.parts().channels().open().require(CHANNEL.name()).ledger();
        Executor readers = task -> ledger.privateData()
                .orElseThrow()
                .read(
                        () -> {
                            task.run();
                            return true;
                        },
                        (result, failure) -> {});
        try (AutoCloseable stalled = occupy(readers)) {
            CompletableFuture<?> listing = admin.missingPrivateData(CHANNEL, 10);
            peer.close();

            assertThat(listing)
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("is not running");
        }
    }

    /** Blocks all threads of a pool until the result is closed. */
    private static AutoCloseable occupy(Executor pool) {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        for (int task = 0; task < 32; task++) {
            pool.execute(released::join);
        }
        return () -> released.complete(true);
    }

    @Test
    void aRebuiltLedgerIsIntactAndAnotherPeerJoinsFromItsSnapshot() throws Exception {
        admin.rebuild(CHANNEL, 0).join();
        awaitValidation();

        List<String> reports = new ArrayList<>();
        VerifiedLedger verified = admin.verify(VerifyRequest.getDefaultInstance(), reports::add)
                .join()
                .getLedgers(0);
        assertThat(verified.getBlocks()).isEqualTo(4);
        assertThat(verified.getDamageList()).isEmpty();
        assertThat(reports).isNotEmpty();
        RepairedLedger repaired = admin.repair(RepairRequest.getDefaultInstance(), Progress.NONE)
                .join()
                .getLedgers(0);
        assertThat(repaired.getHeight()).isEqualTo(4);
        assertThat(repaired.getRebuilt()).isFalse();
        assertThat(admin.reconcile(CHANNEL, 10).join().getCollectionsList()).isEmpty();

        assertThat(admin.requestSnapshot(CHANNEL, 9).join().value()).isEqualTo(9);
        Path snapshot = admin.snapshot(CHANNEL).join();
        assertThat(admin.pendingSnapshots(CHANNEL).join()).containsExactly(9L);
        assertThat(admin.cancelSnapshot(CHANNEL, 9).join().value()).isEqualTo(9);
        assertThatThrownBy(admin.snapshot(CHANNEL)::join).hasMessageContaining("already generated");
        assertThat(startOn(directory.resolve("joined")).join(snapshot).join().value())
                .isEqualTo(CHANNEL);

        assertThat(admin.leave(CHANNEL).join().value()).isEqualTo(CHANNEL);
        for (CompletableFuture<?> wrong : List.of(admin.prune(CHANNEL, 1), admin.status(CHANNEL))) {
            assertThatThrownBy(wrong::join).hasCauseInstanceOf(IllegalArgumentException.class);
        }
    }
}
