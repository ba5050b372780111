package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement.Result;
import dev.grapevine.proto.health.Provokes;
import dev.grapevine.replication.agreement.DisagreementFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole peers of three organisations, one of which has a wrong validation code in its ledger. */
@Tag("system")
class ForkedPeerTest {
    @TempDir
    Path folder;

    @Test
    @Provokes({"results_differ", "forked"})
    void aWrongValidationCodeMakesAPeerUnreadyUntilItsLedgerIsRebuilt() throws Exception {
        String anchor = TestNetwork.freeAddress();
        List<TestOrganisation> others =
                List.of(TestOrganisation.peers("Org3", 1, folder), TestOrganisation.peers("Org4", 1, folder));
        try (TestNetwork network = new TestNetwork(folder, others, anchor)) {
            PeerOptions options = network.options(0, TestNetwork.freeAddress());
            createForkedLedger(network, options);

            GossipPeer forked = network.start(network.options(0, anchor));
            GossipPeer third = join(network, others.get(0));
            eventually(() -> assertThat(results(forked))
                    .containsExactly(Result.NOT_COMPARED, Result.DIFFERENT, Result.NOT_COMPARED));
            assertRaised("results_differ", forked.findings().join(), "Org3MSP");
            assertThat(forked.health().join())
                    .as("beside one other organisation")
                    .isEmpty();
            CompletableFuture<?> awaited = forked.ledger(CHANNEL).committed("a later transaction");
            assertThat(forked.block(CHANNEL, 1).join()).isPresent();

            GossipPeer fourth = join(network, others.get(1));

            eventually(() -> assertThat(forked.health().join())
                    .extracting(FailedCheck::reason)
                    .singleElement()
                    .asString()
                    .startsWith(
                            "has forked: Org3MSP and Org4MSP agree with each other and differ from this peer from block 1 on:"
                                    + " transaction 0 is VALID at this peer"));
            assertRaised("forked", forked.findings().join());
            assertThat(third.health().join()).isEmpty();
            assertThat(fourth.health().join()).isEmpty();
            for (CompletableFuture<?> read : List.of(
                    awaited,
                    forked.block(CHANNEL, 1),
                    forked.ledger(CHANNEL).get("any", "key"),
                    forked.ledger(CHANNEL).explain(new Height(1, 0)))) {
                assertThatThrownBy(read::join)
                        .cause()
                        .hasMessageStartingWith("channel mychannel has forked: Org3MSP and Org4MSP");
            }
            assertThatThrownBy(forked.admin().snapshot(CHANNEL)::join).hasMessageContaining("has forked");
            Path disagreements =
                    LedgerFile.DISAGREEMENTS.in(options.nodeOptions().storage(), CHANNEL);
            eventually(() -> assertThat(
                            DisagreementFile.in(disagreements.getParent()).fork(network.org1.mspId()))
                    .isPresent());
            assertThat(forked.admin().backup().join().getWarning()).contains("has forked");

            forked.admin().rebuild(CHANNEL, 1).join();

            eventually(() -> assertThat(results(forked))
                    .containsExactly(Result.NOT_COMPARED, Result.SAME_COMMIT_HASH, Result.SAME_COMMIT_HASH));
            assertThat(forked.health().join()).isEmpty();
            eventually(() -> assertThat(forked.block(CHANNEL, 2))
                    .succeedsWithin(Duration.ofSeconds(10))
                    .isEqualTo(third.block(CHANNEL, 2).join()));

            Path snapshot = third.admin().snapshot(CHANNEL).join();
            List.of(forked, third, fourth).forEach(GossipPeer::close);
            followTheOtherRemedies(network, options, snapshot);
        }
    }

    @Test
    @Tag("full")
    @Provokes("sender_results_differ")
    void aPeerThatGetsItsBlocksFromTheForkedOneReportsTheDifference() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            String address = TestNetwork.freeAddress();
            createForkedLedger(network, network.options(0, address));
            network.stopOrderer();
            network.start(network.options(0, address));

            GossipPeer receiver = network.start(network.options(1, TestNetwork.freeAddress(), address));
            receiver.join(network.genesis).join().value();

            eventually(() ->
                    assertRaised("sender_results_differ", receiver.findings().join(), "block 1: transaction 0"));
        }
    }

    private static void createForkedLedger(TestNetwork network, PeerOptions options) {
        GossipPeer healthy = network.start(options);
        healthy.join(network.genesis).join().value();
        network.submit("first");
        network.submit("second");
        eventually(() -> assertThat(healthy.ledger(CHANNEL).height()).isEqualTo(3));
        healthy.stop().join();
        plantValidCodeInBlockOne(options.nodeOptions().storage());
    }

    /** Each remedy begins with the backup of the forked ledger. */
    private void followTheOtherRemedies(TestNetwork network, PeerOptions options, Path snapshot) throws Exception {
        Path storage = options.nodeOptions().storage();
        Path backups = Files.move(storage, folder.resolve("rebuilt")).resolve("backups");
        StoppedPeer.restore(backups, 1, storage, Progress.NONE);
        Files.delete(LedgerFile.PRE_RESET_HEIGHT.in(storage, CHANNEL));
        try (GossipPeer peer = network.start(options)) {
            assertThat(peer.health().join()).singleElement().asString().contains("has forked");
            assertThatThrownBy(peer.block(CHANNEL, 1)::join).hasMessageContaining("has forked");
        }
        try (GossipPeer peer = network.start(options.with("ledger.acceptFork", List.of(CHANNEL.name())))) {
            assertThat(peer.block(CHANNEL, 1).join()).isPresent();
            assertThat(peer.ledger(CHANNEL).get("any", "key").join()).isEmpty();
            assertThat(peer.findings().join())
                    .anyMatch(finding -> finding.name().equals("forked") && !finding.unready());
        }
        StoppedPeer.change(options, peer -> peer.unjoin(CHANNEL.name()));
        try (GossipPeer peer = network.start(options)) {
            peer.join(snapshot).join().value();
            assertThat(peer.ledger(CHANNEL).height()).isEqualTo(3);
            assertThat(peer.health().join()).isEmpty();
        }

        PrivateFiles.deleteTree(storage);
        StoppedPeer.restore(backups, 1, storage, Progress.NONE);
        Files.delete(LedgerFile.DISAGREEMENTS.in(storage, CHANNEL));
        assertThat(network.start(options).health().join()).isEmpty();
    }

    private static GossipPeer join(TestNetwork network, TestOrganisation organisation) throws Exception {
        GossipPeer peer = network.start(
                network.options(organisation, organisation.material().nodes().get(0), TestNetwork.freeAddress()));
        peer.join(network.genesis).join().value();
        return peer;
    }

    /** Stores what a faulty validator would have stored: a wrong code, and other commit hashes from that block on. */
    private static void plantValidCodeInBlockOne(Path storage) {
        try (BlockStore store = BlockStore.open(CHANNEL, storage.resolve("ledgers/" + CHANNEL + "/chain"))) {
            plant(store, 1, TxValidationCode.VALID);
            plant(store, 2, TxValidationCode.INVALID_ENDORSER_TRANSACTION);
            store.sync();
        }
    }

    private static void plant(BlockStore store, long block, TxValidationCode code) {
        ValidationResult result = new ValidationResult(
                ByteString.copyFrom(new byte[] {(byte) code.getNumber()}),
                Sha256.of(ByteString.copyFromUtf8("fork " + block)));
        store.write((tables, batch) -> batch.put(tables.of(Table.VERDICTS), Keys.number(block), result.toBytes()));
    }

    private static List<Result> results(GossipPeer peer) {
        return peer.admin().status(CHANNEL).join().getAgreement().getOrganisationsList().stream()
                .map(OrganisationAgreement::getResult)
                .toList();
    }
}
