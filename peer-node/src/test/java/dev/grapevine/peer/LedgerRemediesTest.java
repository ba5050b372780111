package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TakenOverPeer.LAB;
import static dev.grapevine.peer.TakenOverPeer.ledger;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PruneRequest;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brings about the problems that a peer can have without a network, and follows the remedies that it names. */
@Tag("system")
@Tag("full")
class LedgerRemediesTest {
    private static final RepairRequest REPAIR =
            RepairRequest.newBuilder().setChannel(LAB.name()).build();

    @TempDir
    private static Path template;

    private static List<Block> blocks;

    @AutoClose
    private final TakenOverPeer recorded;

    LedgerRemediesTest(@TempDir Path directory) throws IOException {
        recorded = TakenOverPeer.copyOf(template, directory);
    }

    @BeforeAll
    static void takeOver() throws IOException {
        try (TakenOverPeer first = TakenOverPeer.in(template);
                GossipPeer peer = first.start()) {
            blocks = LongStream.rangeClosed(0, 30)
                    .mapToObj(number -> peer.block(LAB, number).join().orElseThrow())
                    .toList();
        }
    }

    private static List<Condition> conditions(GossipPeer peer) {
        return peer.parts().channels().open().lifecycles().conditions().stream()
                .map(ActiveCondition::condition)
                .toList();
    }

    private static void awaitRecovery(GossipPeer peer, long height) {
        eventually(() -> {
            assertThat(conditions(peer)).isEmpty();
            assertThat(ledger(peer).validatedHeight()).isEqualTo(height);
            assertThat(ledger(peer).settledHeight()).isEqualTo(height);
        });
    }

    private static void joinAndCatchUp(GossipPeer peer) {
        peer.join(blocks.get(0)).join().value();
        for (Block block : blocks.subList(1, blocks.size())) {
            peer.addBlock(LAB, block.getHeader().getNumber(), block.toByteString())
                    .join();
        }
        awaitRecovery(peer, 31);
    }

    /** Deletes the ledger of {@code lab}, and returns the Go peer's file of its blocks. */
    private Path undoTakeover() throws IOException {
        PrivateFiles.deleteTree(recorded.data().resolve("ledgers/lab"));
        return recorded.data().resolve("ledgersData/chains/chains/lab/blockfile_000000");
    }

    @Test
    @Provokes("join_failed")
    void aChannelThatCannotBeTakenOverIsJoinedAgain() throws IOException {
        Files.write(undoTakeover(), new byte[0]);

        try (GossipPeer peer = recorded.start()) {
            assertThat(conditions(peer)).containsExactly(Condition.JOIN_FAILED);
            assertRaised("join_failed", peer.findings().join());

            joinAndCatchUp(peer);

            assertThat(ledger(peer).privateData().orElseThrow().missingCounts()).isEmpty();
        }
    }

    @Test
    void aChannelThatCannotBeTakenOverIsGivenUpByAnUnjoin() throws IOException {
        Files.write(undoTakeover(), new byte[0]);
        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.health().join()).singleElement().asString().contains("'peer node unjoin'");
        }

        recorded.change(peer -> peer.unjoin(LAB.name()));

        try (GossipPeer peer = recorded.start()) {
            assertThat(conditions(peer)).isEmpty();
        }
    }

    @Test
    @Provokes("lacks_history")
    void aLedgerThatLacksHistoryGetsItFromAnUnjoinAndAJoin() throws IOException {
        undoTakeover();
        recorded.set("ledger.history.enableHistoryDatabase", false);
        try (GossipPeer peer = recorded.start()) {
            peer.admin().prune(LAB, 20).join();
            assertThat(conditions(peer)).containsExactly(Condition.LACKS_FIRST_BLOCKS);
            assertThatThrownBy(peer.ledger(LAB).history("_lifecycle", "namespaces/fields/prog/Sequence", 10)::join)
                    .hasRootCauseMessage("history database is not enabled");
        }
        recorded.unset("ledger.history.enableHistoryDatabase");
        try (GossipPeer peer = recorded.start()) {
            assertRaised("lacks_history", peer.findings().join());
        }

        recorded.change(peer -> peer.unjoin(LAB.name()));

        try (GossipPeer peer = recorded.start()) {
            joinAndCatchUp(peer);
            assertThat(peer.ledger(LAB)
                            .history("_lifecycle", "namespaces/fields/prog/Sequence", 10)
                            .join())
                    .isNotEmpty();
        }
    }

    @Test
    @Provokes("lacks_early_history")
    void aHistoryThatBeginsAtASnapshotIsRefusedUnlessItsChaincodeAcceptsIt() throws IOException {
        String key = "namespaces/fields/prog/Sequence";
        Path snapshot;
        try (GossipPeer peer = recorded.start()) {
            snapshot = peer.admin().snapshot(LAB).join();
            peer.admin().prune(LAB, 20).join();
        }
        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.ledger(LAB).history("_lifecycle", key, 10).join())
                    .as("after a pruning")
                    .isNotEmpty();
        }
        recorded.change(peer -> peer.unjoin(LAB.name()));
        recorded.set("ledger.history.acceptIncomplete", List.of("prog"));

        try (GossipPeer peer = recorded.start()) {
            peer.join(snapshot).join().value();

            assertThatThrownBy(peer.ledger(LAB).history("_lifecycle", key, 10)::join)
                    .cause()
                    .hasMessageStartingWith(
                            "channel lab lacks the key history before its snapshot: the history begins at block 31");
            assertRaised("lacks_early_history", peer.findings().join());
            assertThat(peer.ledger(LAB).history("prog", key, 10).join()).isEmpty();
        }
        recorded.set("ledger.history.acceptIncomplete", List.of("*"));
        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.ledger(LAB).history("_lifecycle", key, 10).join()).isEmpty();
        }
    }

    @Test
    void anUnvalidatedBlockIsServedOnlyInAChannelThatThePeerOnlyReplicates() throws IOException {
        Path file = undoTakeover();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1]++;
        Files.write(file, bytes);

        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.block(LAB, 29).join()).contains(blocks.get(29));
            assertThatThrownBy(peer.block(LAB, 30)::join)
                    .cause()
                    .hasMessageStartingWith("channel lab is not validated: block 30 cannot be validated");
            assertThatThrownBy(() -> ledger(peer).serves(31))
                    .as("a listener at the tip")
                    .isInstanceOf(NoStateException.class);
        }
        recorded.set("peer.readiness.ignoreChannels", List.of("lab"));
        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.ledger(LAB).block(30).join().orElseThrow().transactions())
                    .isNotEmpty()
                    .allMatch(transaction -> transaction.code() == TxValidationCode.NOT_VALIDATED);
            assertThat(ledger(peer).serves(31)).isFalse();
        }
    }

    @Test
    @Provokes("damaged")
    void aDamagedLedgerIsRepairedWhileThePeerRuns() throws IOException {
        try (GossipPeer peer = recorded.start()) {
            Files.delete(FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE))
                    .get("history")
                    .get(0));
            peer.admin()
                    .verify(VerifyRequest.newBuilder().setMebibytesPerSecond(0).build(), Progress.NONE)
                    .join();
            assertThat(conditions(peer)).containsExactly(Condition.DAMAGED);
            assertRaised("damaged", peer.findings().join());

            peer.admin().repair(REPAIR, Progress.NONE).join();

            awaitRecovery(peer, 31);
            assertThat(peer.block(LAB, 30).join()).contains(blocks.get(30));
        }
    }

    @Test
    @Provokes("lacks_archive")
    void aRepairLeavesTheChannelOpenUntilItsArchiveIsMounted() throws IOException {
        Path archive = recorded.data().resolveSibling("archive");
        recorded.set("ledger.retention.archiveDir", archive);
        try (GossipPeer peer = recorded.start()) {
            peer.admin().prune(LAB, 5).join();
        }
        Path unmounted = Files.move(archive, archive.resolveSibling("unmounted"));

        try (GossipPeer peer = recorded.start()) {
            eventually(() -> assertThat(conditions(peer)).containsOnly(Condition.LACKS_ARCHIVE));
            assertRaised("lacks_archive", peer.findings().join());
            RocksLedger damaged = ledger(peer);
            for (Path file :
                    FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE)).get("history")) {
                Files.delete(file);
            }

            assertThat(peer.admin()
                            .repair(REPAIR, Progress.NONE)
                            .join()
                            .getLedgers(0)
                            .getFailure())
                    .startsWith("the archive " + archive)
                    .doesNotContain("--snapshot");
            assertThat(damaged.isClosed()).isFalse();

            Files.move(unmounted, archive);
            assertThat(peer.admin()
                            .repair(REPAIR, Progress.NONE)
                            .join()
                            .getLedgers(0)
                            .getRebuilt())
                    .isTrue();
            assertThat(peer.block(LAB, 1).join()).contains(blocks.get(1));
        }
    }

    @Test
    @Provokes("closed")
    void aDamagedLedgerThatWasLeftIsResumedAndRepaired() throws IOException {
        Files.writeString(recorded.file(LedgerFile.DATABASE).resolve("CURRENT"), "damaged");
        try (GossipPeer peer = recorded.start()) {
            peer.leave(LAB).join().value();

            assertThat(peer.join(blocks.get(0)).join().rejection().detail()).contains("'peer node resume'");
            assertThatThrownBy(peer.admin().repair(REPAIR, Progress.NONE)::join).hasMessageContaining("no ledger");
        }

        recorded.change(peer -> peer.resume(LAB.name()));

        try (GossipPeer peer = recorded.start()) {
            assertThat(conditions(peer)).containsExactly(Condition.CLOSED, Condition.DAMAGED);
            assertRaised("closed", peer.findings().join());
            peer.admin().repair(REPAIR, Progress.NONE).join();
            awaitRecovery(peer, 31);
        }
    }

    @Test
    void theUnreadableHeightsOfARollbackAreWrittenByHand() throws IOException {
        Files.writeString(recorded.file(LedgerFile.GO_HEIGHT_AT_ROLLBACK), "?");
        assertThatThrownBy(() -> recorded.change(peer -> peer.rollback(LAB.name(), 29)))
                .hasMessageContaining("write the Go peer's height into it");
        Files.writeString(recorded.file(LedgerFile.GO_HEIGHT_AT_ROLLBACK), "31\n");
        recorded.change(peer -> peer.rollback(LAB.name(), 29));

        Files.writeString(recorded.file(LedgerFile.PRE_RESET_HEIGHT), "?");
        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.health().join().toString()).contains("write the height before the rollback into it");
            Files.writeString(recorded.file(LedgerFile.PRE_RESET_HEIGHT), "31\n");
            peer.parts().channels().openMissing();

            eventually(() -> assertThat(conditions(peer)).contains(Condition.ROLLED_BACK));
            peer.addBlock(LAB, 30, blocks.get(30).toByteString()).join();
            awaitRecovery(peer, 31);
        }
    }

    /** The Go peer's files have private data of the removed blocks, which the import must not wait for. */
    @Test
    @Provokes({"rolled_back", "importing"})
    void aRollbackWhoseBlocksAreGoneEndsWhenItsFileIsDeleted() throws IOException {
        undoTakeover();
        recorded.change(peer -> peer.rollback(LAB.name(), 2));
        try (GossipPeer peer = recorded.start()) {
            assertRaised("rolled_back", peer.findings().join());
            assertRaised("importing", peer.findings().join());
        }

        Files.delete(recorded.file(LedgerFile.PRE_RESET_HEIGHT));

        try (GossipPeer peer = recorded.start()) {
            awaitRecovery(peer, 3);
        }
    }

    /** The file ends with the commit hash of the last block. The chaincode approvals are private data that only the Go peer has. */
    @Test
    @Provokes("validation_stopped")
    void aTakeoverWhoseValidationHasStoppedIsCompletedByARebuild() throws IOException {
        Path file = undoTakeover();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 1]++;
        Files.write(file, bytes);

        try (GossipPeer peer = recorded.start()) {
            assertThat(conditions(peer)).containsExactly(Condition.VALIDATION_STOPPED);
            assertRaised("validation_stopped", peer.findings().join());

            peer.admin().rebuild(LAB, 0).join();

            awaitRecovery(peer, 31);
            assertThat(ledger(peer).privateData().orElseThrow().missingCounts()).isEmpty();
        }
    }

    @Test
    void aPrunedLedgerGetsANewStateFromAnUnjoinAndAJoin() throws IOException {
        try (GossipPeer peer = recorded.start()) {
            peer.admin().prune(LAB, 5).join();
            assertThatThrownBy(peer.admin().rebuild(LAB, 0)::join).hasMessageContaining("'peer node unjoin'");
        }

        recorded.change(peer -> peer.unjoin(LAB.name()));

        try (GossipPeer peer = recorded.start()) {
            joinAndCatchUp(peer);
            assertThat(peer.block(LAB, 30).join()).contains(blocks.get(30));
        }
    }

    @Test
    @Provokes("archive_failing")
    void theRetentionResumesOnceItsArchiveCanBeWritten() throws IOException {
        Path archive = Files.createFile(recorded.data().resolveSibling("archive"));
        recorded.set("ledger.retention.blocks", 5);
        recorded.set("ledger.retention.archiveDir", archive);

        try (GossipPeer peer = recorded.start()) {
            assertThatThrownBy(peer.admin().prune(LAB, 5)::join).hasMessageContaining("cannot be used");
            assertRaised("archive_failing", peer.findings().join());

            Files.delete(archive);

            eventually(() -> {
                peer.parts().maintenance().pruning().applyRetention();
                assertThat(ledger(peer).chain().first()).isEqualTo(26);
                assertThat(ledger(peer).conditions().has(Condition.ARCHIVE_FAILING))
                        .isFalse();
            });
            assertThat(peer.block(LAB, 0).join()).isPresent();
        }
    }

    @Test
    void aPruningWithoutAnArchiveOfItsOwnUsesTheConfiguredOne() throws IOException {
        Path archive = recorded.data().resolveSibling("archive");
        recorded.set("ledger.retention.archiveDir", archive);
        PruneRequest.Builder request =
                PruneRequest.newBuilder().setChannel(LAB.name()).setKeep(30).setArchive(archive + "2");

        try (GossipPeer peer = recorded.start()) {
            assertThatThrownBy(peer.admin().prune(request.build(), Progress.NONE)::join)
                    .hasMessageEndingWith("omit --archive");

            peer.admin().prune(request.clearArchive().build(), Progress.NONE).join();

            assertThat(archive.resolve("lab/000000000000")).isNotEmptyDirectory();
        }
    }

    @Test
    void aRepairWithAnotherOrganisationsSettingsIsRepeatedWithThePeersOwn() throws Exception {
        Files.delete(FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE))
                .get("state")
                .get(0));
        PeerConfiguration foreign = CoreYaml.readAsFabric(
                Files.writeString(
                        recorded.data().resolveSibling("core.yaml"),
                        "peer: {localMspId: SampleOrg, fileSystemPath: data, address: '127.0.0.1:7051', mspConfigPath: crypto}"),
                Map.of());
        assertThatThrownBy(() -> StoppedPeer.change(foreign, StoppedPeer::rebuildDatabases))
                .hasMessageContaining("run the command with the peer's own settings");

        recorded.change(StoppedPeer::rebuildDatabases);

        try (GossipPeer peer = recorded.start()) {
            awaitRecovery(peer, 31);
            assertThat(ledger(peer).privateData().orElseThrow().missingCounts()).isEmpty();
        }
    }

    @Test
    void aSnapshotRequestWhoseBlockHasPassedIsReplacedByANewOne() throws IOException {
        Files.createDirectories(recorded.file(LedgerFile.SNAPSHOT_REQUESTS).resolve("20"));

        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.admin().pendingSnapshots(LAB).join()).isEmpty();

            assertThat(peer.admin().snapshot(LAB).join()).isNotEmptyDirectory().hasFileName("30");
        }
    }

    @Test
    void aPeerWhoseShadowCannotBeAdoptedTakesOverWithoutIt() throws IOException {
        PrivateFiles.deleteTree(recorded.data().resolve("ledgers"));
        recorded.set("ledger.takeover.shadowDir", recorded.data().resolveSibling("absent"));
        assertThatThrownBy(recorded::start).hasMessageContaining("unset ledger.takeover.shadowDir");

        recorded.unset("ledger.takeover.shadowDir");

        try (GossipPeer peer = recorded.start()) {
            awaitRecovery(peer, 31);
        }
    }

    /** The chaincode approvals are private data, which the blocks do not bring. No option sets a peer's clock. */
    @Test
    @Provokes("private_data_missing")
    void privateDataThatNobodySuppliesIsReportedAfterTenMinutes() throws Exception {
        PrivateFiles.deleteTree(recorded.data());
        try (GossipPeer peer = recorded.start()) {
            joinAndCatchUp(peer);
            assertThat(peer.findings().join())
                    .noneMatch(finding -> finding.name().equals("private_data_missing"));

            // The ledger rounds the time of the loss up to a whole minute.
            Field clock = EventLoop.class.getDeclaredField("clock");
            clock.setAccessible(true);
            clock.set(
                    assertThat(peer).extracting("runtime.loop").actual(),
                    Clock.offset(Clock.systemUTC(), Duration.ofMinutes(11)));

            eventually(
                    () -> assertRaised("private_data_missing", peer.findings().join(), "_implicit_org_Org1MSP"));
        }
    }
}
