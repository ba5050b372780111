package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.PreResetHeight;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.peer.StoppedPeer.NoLedgersException;
import dev.grapevine.peer.maintenance.PeerVerification;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordedNetwork;
import dev.grapevine.proto.admin.RepairRequest;
import dev.grapevine.proto.admin.RepairedLedger;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.services.ScriptedPeer;
import dev.grapevine.services.TestProposal;
import dev.grapevine.services.endorser.EndorserService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The offline commands, in the directory of a Go peer with 31 blocks of {@code lab} and 4 of {@code other}. */
@Tag("system")
@Tag("full")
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
        return PeerOptions.embedded(msp, new MspId("Org1MSP"), TestNetwork.freeAddress(), data)
                .withoutTls();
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
        RocksLedger ledger = ledger(peer, channel);
        eventually(() -> assertThat(Math.min(ledger.validatedHeight(), ledger.settledHeight()))
                .isGreaterThan(number));
        return peer.block(channel, number).join().orElseThrow();
    }

    /** Takes the Go peer's channels over, and leaves all their rows in tables. */
    private Block takeOverAndFlush() throws IOException {
        try (GossipPeer peer = start()) {
            validated(peer, OTHER, 3);
            Block last = validated(peer, LAB, 30);
            TakenOverPeer.awaitQuiet(peer);
            peer.admin()
                    .verify(VerifyRequest.newBuilder().setMebibytesPerSecond(0).build(), Progress.NONE)
                    .join();
            return last;
        }
    }

    private Path file(ChannelId channel, String kind) throws IOException {
        return FileDamage.kindsIn(data.resolve("ledgers/" + channel + "/chain"))
                .get(kind)
                .get(0);
    }

    @Test
    void aRebuildReplacesDamagedFilesAlthoughAnotherChannelIsBeyondIt() throws IOException {
        Block last = takeOverAndFlush();
        Files.delete(file(LAB, "state"));
        Files.write(file(LAB, "MANIFEST"), new byte[0]);
        Files.delete(file(OTHER, "blob"));

        assertThatThrownBy(() -> change(StoppedPeer::rebuildDatabases))
                .hasMessageStartingWith("cannot rebuild databases of channel [other]: block 0 is damaged or lost")
                .hasMessageEndingWith("The other channels are done");

        try (GossipPeer peer = start()) {
            assertThat(validated(peer, LAB, 30)).isEqualTo(last);
            assertThat(ledger(peer, LAB).audit().run(new Pace(0, Progress.NONE)))
                    .isEmpty();
        }
    }

    @Test
    void aScheduledCheckComesOnceInItsInterval() throws IOException {
        takeOverAndFlush();
        try (GossipPeer peer = start()) {
            AtomicReference<Instant> now = new AtomicReference<>(Instant.now().plus(Duration.ofDays(6)));
            PeerVerification schedule = new PeerVerification(
                    peer.parts().channels().open(), options().loaded(), meters, now::get);
            Files.delete(file(LAB, "history"));

            schedule.verifyDue();
            assertThat(peer.health().join()).isEmpty();

            now.set(now.get().plus(Duration.ofDays(2)));
            schedule.verifyDue();
            assertThat(peer.health().join()).singleElement().asString().contains("channel lab", ".sst is missing");
            assertThat(meters.scrape()).contains("ledger_verified_timestamp_seconds{channel=\"other\"}");
        }
    }

    @Test
    void anInterruptedScheduledCheckResumesAfterARestart() throws IOException {
        takeOverAndFlush();
        Path verified = data.resolve("ledgers/lab/verified");
        Files.delete(verified);
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        Supplier<Instant> failingAtBlock20 = () -> {
            if (Files.exists(verified) && contentOf(verified.toFile()).endsWith("block=20\n")) {
                throw new IllegalStateException("the peer stops");
            }
            return now.updateAndGet(time -> time.plusSeconds(60));
        };
        try (GossipPeer peer = start()) {
            new PeerVerification(peer.parts().channels().open(), options().loaded(), meters, failingAtBlock20)
                    .verifyDue();
        }
        assertThat(verified).hasContent("\nfile=0 block=20");

        try (GossipPeer peer = start()) {
            Files.delete(file(LAB, "history"));
            PeerVerification schedule = new PeerVerification(
                    peer.parts().channels().open(), options().loaded(), meters, now::get);

            schedule.verifyDue();
            assertThat(verified).hasContent(now.get().toString());
            assertThat(peer.health().join())
                    .as("the files were checked before the restart")
                    .isEmpty();

            now.set(now.get().plus(Duration.ofDays(8)));
            schedule.verifyDue();
            assertThat(peer.health().join()).singleElement().asString().contains(".sst is missing");
        }
    }

    @Test
    void theScheduledCheckAuditsALedgerOnceItsRollbackHasEnded() throws IOException {
        Block last = takeOverAndFlush();
        Path verified = data.resolve("ledgers/lab/verified");
        assertThat(verified).exists();
        change(peer -> peer.rollback("lab", 29));

        try (GossipPeer peer = start()) {
            PeerVerification schedule = new PeerVerification(
                    peer.parts().channels().open(), options().loaded(), meters, Instant::now);
            schedule.verifyDue();
            assertThat(verified).doesNotExist();

            peer.addBlock(LAB, 30, last.toByteString()).join();

            eventually(() -> {
                schedule.verifyDue();
                assertThat(verified).exists();
            });
        }
    }

    @Test
    void aPassingFaultIsForgottenAtTheNextLookWhileRealDamageIsCheckedOnlyOnce() throws IOException {
        takeOverAndFlush();
        try (GossipPeer peer = start()) {
            PeerVerification schedule = new PeerVerification(
                    peer.parts().channels().open(), options().loaded(), meters, Instant::now);
            Files.delete(file(LAB, "history"));
            ledger(peer, LAB).markDamaged("a table is missing");
            ledger(peer, OTHER).markDamaged("Input/output error");

            schedule.verifyDue();
            assertThat(peer.health().join()).singleElement().asString().contains("channel lab");

            Path verified = data.resolve("ledgers/lab/verified");
            String first = Files.readString(verified);
            schedule.verifyDue();
            assertThat(verified).hasContent(first);
        }
    }

    @Test
    void aRepairWithOtherResultsFailsAndKeepsTheDamagedFiles() throws IOException {
        takeOverAndFlush();
        try (BlockStore store = BlockStore.open(LAB, data.resolve("ledgers/lab/chain"))) {
            byte[] last = Keys.number(store.height() - 1);
            byte[] other = new ValidationResult(ByteString.EMPTY, Sha256.of(ByteString.EMPTY)).toBytes();
            store.write((open, batch) -> batch.put(open.of(Table.VERDICTS), last, other));
            store.run(open -> open.db().compactRange(open.of(Table.VERDICTS)));
        }
        Files.delete(file(LAB, "state"));

        RepairedLedger repaired = StoppedPeer.repair(
                        options(), RepairRequest.newBuilder().setChannel("lab").build(), Progress.NONE)
                .getLedgers(0);

        assertThat(repaired.getFailure()).contains("the commit hash of block", "differs");
        assertThat(repaired.getKeptList()).hasSize(1);
    }

    @Test
    void aRepairThatHasNotCountedWhatIsMissingKeepsEarlierDamagedFiles() throws IOException {
        takeOverAndFlush();
        Path kept = Files.createDirectory(data.resolve("ledgers/lab/replaced-1"));
        RepairRequest request = RepairRequest.newBuilder().setChannel("lab").build();

        assertThat(StoppedPeer.repair(options(), request, Progress.NONE)
                        .getLedgers(0)
                        .getKeptList())
                .hasSize(1);
        assertThat(kept).exists();
    }

    @Test
    void aRepairThatCannotBeginLeavesTheChannelOpen() throws IOException {
        takeOverAndFlush();
        try (GossipPeer peer = start()) {
            RocksLedger ledger = ledger(peer, LAB);
            TakenOverPeer.awaitQuiet(peer);
            ledger.pruner().prune(5, Optional.empty(), Progress.NONE);
            Files.delete(file(LAB, "history"));

            RepairRequest.Builder request = RepairRequest.newBuilder().setChannel("lab");

            assertThat(peer.admin()
                            .repair(request.build(), Progress.NONE)
                            .join()
                            .getLedgers(0)
                            .getFailure())
                    .contains("was pruned");
            assertThat(peer.admin()
                            .repair(request.setSnapshot(folder.toString()).build(), Progress.NONE)
                            .join()
                            .getLedgers(0)
                            .getFailure())
                    .contains(folder.toString());
            assertThat(ledger.isClosed()).isFalse();
        }
    }

    @Test
    void doesNotCallADirectoryOfFabricV1UpToDate() throws IOException {
        StoppedPeer.change(options(), peer -> assertThat(peer.hasFormatOfV1()).isFalse());

        // This database has keys, but none for the format, like the list of ledgers in Fabric v1.
        Files.move(data.resolve("ledgersData/ledgerProvider"), folder.resolve("aside"));
        Files.move(data.resolve("ledgersData/configHistory"), data.resolve("ledgersData/ledgerProvider"));

        StoppedPeer.change(options(), peer -> assertThat(peer.hasFormatOfV1()).isTrue());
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
                .hasMessage("unjoin channel [other]: cannot update ledger status, ledger [other] does not exist in "
                        + data);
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
            eventually(
                    () -> assertThat(meters.scrape()).containsPattern("ledger_transaction_count\\{.*channel=\"lab\""));
        }
    }

    /** Returns the blocks of {@code lab} as a peer serves them that has taken the directory over. */
    private List<Block> takeOver() throws IOException {
        try (GossipPeer peer = start()) {
            TakenOverPeer.awaitQuiet(peer);
            return LongStream.rangeClosed(0, 30)
                    .mapToObj(number -> validated(peer, LAB, number))
                    .toList();
        }
    }

    private static void add(GossipPeer peer, List<Block> blocks) {
        blocks.forEach(block -> peer.addBlock(LAB, block.getHeader().getNumber(), block.toByteString())
                .join());
        blocks.forEach(block ->
                assertThat(validated(peer, LAB, block.getHeader().getNumber())).isEqualTo(block));
    }

    private static boolean endorses(GossipPeer peer) throws ProposalException {
        ScriptedPeer open = new ScriptedPeer();
        TestProposal info =
                new TestProposal("a reader", "qscc", List.of(ByteString.copyFromUtf8("GetChainInfo"), LAB.bytes()));
        info.channel.setChannelId(LAB.name());
        return new EndorserService(
                        peer.parts().channels().open(), open, open, HandmadeChannel.PEER1, open, ScriptedPeer.ENDORSER)
                .process(UnpackedProposal.unpack(info.signed()), Purpose.ENDORSEMENT)
                .handle((response, failure) -> {
                    if (failure != null) {
                        assertThat(failure)
                                .hasMessage("UNKNOWN: endorse requests are blocked while ledgers are being rebuilt");
                    }
                    return failure == null;
                })
                .join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRollbackBlocksEndorsementUntilTheSameBlocksAreBack(boolean takenOver) throws Exception {
        List<Block> blocks = takeOver();
        if (!takenOver) {
            PrivateFiles.deleteTree(data.resolve("ledgers"));
        }

        change(peer -> peer.rollback("lab", 20));
        change(peer -> peer.rollback("lab", 20));
        change(peer -> peer.rollback("lab", 6));

        assertThat(data.resolve("ledgers/lab/__preResetHeight")).hasContent("31");
        try (GossipPeer peer = start()) {
            assertThat(validated(peer, LAB, 6)).isEqualTo(blocks.get(6));
            assertThat(ledger(peer, LAB).height()).isEqualTo(7);
            assertThat(ledger(peer, OTHER).height()).isEqualTo(4);
            add(peer, blocks.subList(7, 30));
            assertThat(endorses(peer)).isFalse();
            assertThatThrownBy(ledger(peer, LAB)::moment).hasMessageContaining("30 of 31 blocks");

            add(peer, blocks.subList(30, 31));

            eventually(() -> assertThat(ledger(peer, LAB).preResetHeight()).isZero());
            assertThat(endorses(peer)).isTrue();
            assertThat(data.resolve("ledgers/lab/__preResetHeight")).doesNotExist();
            assertThat(ledger(peer, LAB).chain().verify().blocks()).isEqualTo(31);
            eventually(() -> assertThat(
                            ledger(peer, LAB).privateData().orElseThrow().missingCounts())
                    .isEmpty());
        }
    }

    @Test
    void aRepeatedResetFinishesOneThatWasKilledAfterItRecordedAHeightAndDroppedTheState() throws Exception {
        List<Block> blocks = takeOver();
        new PreResetHeight(data.resolve("ledgers/lab")).raise(31);
        change(StoppedPeer::rebuildDatabases);

        change(StoppedPeer::reset);
        change(StoppedPeer::reset);

        try (GossipPeer peer = start()) {
            assertThat(ledger(peer, OTHER).height()).isOne();
            assertThat(ledger(peer, LAB).height()).isOne();
            add(peer, blocks.subList(1, 31));
            assertThat(endorses(peer)).isFalse();

            peer.leave(OTHER).join().value();

            eventually(() -> assertThat(ledger(peer, LAB).preResetHeight()).isZero());
            assertThat(endorses(peer)).isTrue();
        }
    }

    @Test
    void theRollbackOfAGoPeerStillBlocksEndorsementAfterTheTakeover() throws Exception {
        new PreResetHeight(data.resolve("ledgersData/chains/chains/lab")).raise(40);

        try (GossipPeer peer = start()) {
            assertThat(ledger(peer, LAB).height()).isEqualTo(31);
            assertThat(endorses(peer)).isFalse();
        }
    }

    @Test
    void liftingTheBlockOfARollbackCopiesNothingAgainUntilTheGoPeerHasGoneFurther() throws IOException {
        Path blocks = data.resolve("ledgersData/chains/chains/lab/blockfile_000000");
        byte[] all = Files.readAllBytes(blocks);
        Files.write(blocks, Arrays.copyOf(all, all.length - 1));
        new PreResetHeight(data.resolve("ledgersData/chains/chains/other")).raise(40);
        change(peer -> peer.rollback("lab", 6));
        start().close();

        Files.delete(data.resolve("ledgers/lab/__preResetHeight"));
        Files.delete(data.resolve("ledgers/other/__preResetHeight"));

        try (GossipPeer peer = start()) {
            assertThat(ledger(peer, LAB).height()).isEqualTo(7);
            assertThat(ledger(peer, OTHER).preResetHeight()).isZero();
        }
        Files.write(blocks, all);
        try (GossipPeer peer = start()) {
            assertThat(ledger(peer, LAB).height()).isEqualTo(31);
        }
    }

    @Test
    void aChannelThatTheGoPeerHasPausedStaysPausedAfterARollback() throws IOException {
        RecordedNetwork.unpack("go-peer/v3.1.5-restarted.zip", data);
        Files.delete(data.resolve("ledgersData/ledgerProvider/000001.log"));

        change(peer -> peer.rollback("other", 1));

        try (GossipPeer peer = start()) {
            assertThat(peer.channels()).containsExactly(LAB);
            assertThat(ledger(peer, LAB).preResetHeight()).isZero();
        }
    }

    @Test
    void aRefusedRollbackOrResetChangesNoChannel() throws IOException {
        assertThatThrownBy(() -> change(peer -> peer.rollback("lab", 30)))
                .hasMessage("target block number [30] should be less than the biggest block number [30]");
        assertThatThrownBy(() -> change(peer -> peer.rollback("lab", -1)))
                .hasMessageStartingWith("target block number [18446744073709551615]");

        // A Go peer that has just joined from a snapshot has an empty block file.
        Files.write(data.resolve("ledgersData/chains/chains/other/blockfile_000000"), new byte[0]);
        assertThatThrownBy(() -> change(peer -> peer.rollback("lab", 3)))
                .hasMessageStartingWith("cannot rollback any channel because the peer contains channel(s) [other] that"
                        + " were bootstrapped from snapshot");
        assertThatThrownBy(() -> change(StoppedPeer::reset)).hasMessageStartingWith("cannot reset channels because");

        assertThat(data.resolve("ledgers")).isEmptyDirectory();
    }

    @Test
    void anUnknownChannelIsRefusedWithoutClaimingTheDirectory() {
        assertThatThrownBy(() -> change(peer -> peer.pause("absent")))
                .hasMessage("cannot update ledger status, ledger [absent] does not exist in " + data);
        assertThatThrownBy(() -> change(peer -> peer.unjoin("../ledgersData")))
                .hasMessageEndingWith("does not exist in " + data);
        assertThatThrownBy(() -> change(peer -> peer.resume("absent")))
                .hasMessageEndingWith("does not exist in " + data);
        assertThatThrownBy(() -> change(peer -> peer.rollback("absent", 0)))
                .hasMessage("ledgerID [absent] does not exist in " + data);

        assertThat(data.resolve("format")).doesNotExist();
    }

    @Test
    void aWrongDirectoryIsNamedAndLeftAsItIs() throws IOException {
        data = folder.resolve("wrong");
        assertThatThrownBy(() -> change(StoppedPeer::reset)).hasMessageStartingWith(data + " does not exist");

        Files.createDirectory(data);
        assertThatThrownBy(() -> change(peer -> peer.unjoin("lab"))).hasMessageStartingWith(data + " contains no");
        assertThat(data).isEmptyDirectory();

        Files.createDirectory(data.resolve("ledgers"));
        assertThatThrownBy(() -> change(StoppedPeer::reset)).hasMessageStartingWith(data + " contains no");
        assertThatThrownBy(() -> change(StoppedPeer::rebuildDatabases)).hasMessageStartingWith(data + " contains no");
    }

    @Test
    void aRunningPeerExcludesTheCommandsAndAGoPeer() throws IOException {
        try (GossipPeer running = start()) {
            for (StoppedPeer.Operation operation : List.<StoppedPeer.Operation>of(
                    peer -> peer.pause("lab"),
                    peer -> peer.resume("lab"),
                    peer -> peer.unjoin("lab"),
                    peer -> peer.rollback("lab", 0),
                    StoppedPeer::reset,
                    StoppedPeer::rebuildDatabases)) {
                assertThatThrownBy(() -> change(operation)).hasMessageStartingWith(BUSY);
            }
            assertThatThrownBy(() -> GoPeerLock.take(data)).isInstanceOf(GoPeerLock.HeldException.class);
        }

        try (GoPeerLock goPeer = GoPeerLock.take(data)) {
            assertThatThrownBy(() -> change(peer -> peer.unjoin("lab"))).hasMessageStartingWith(BUSY);
            assertThatThrownBy(this::start).hasMessageContaining("a Go peer or one of its commands is using");
        }
        assertThat(data.resolve("ledgers/lab")).exists();
    }

    @Test
    void aDirectoryWithoutChannelsIsRefused() throws IOException {
        data = folder.resolve("mistyped");
        assertThatThrownBy(() -> change(stopped -> stopped.pause("lab"))).isInstanceOf(NoLedgersException.class);
        assertThatThrownBy(() -> StoppedPeer.repair(options(), RepairRequest.getDefaultInstance(), Progress.NONE))
                .isInstanceOf(NoLedgersException.class);
        assertThat(data).doesNotExist();

        Files.createDirectories(data.resolve("ledgersData"));
        assertThatThrownBy(() -> change(StoppedPeer::reset)).isInstanceOf(NoLedgersException.class);
        assertThatThrownBy(() -> change(StoppedPeer::rebuildDatabases)).isInstanceOf(NoLedgersException.class);
    }
}
