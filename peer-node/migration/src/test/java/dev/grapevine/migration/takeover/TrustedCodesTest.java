package dev.grapevine.migration.takeover;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static dev.grapevine.migration.takeover.ReplacedPeer.TRUSTING;
import static dev.grapevine.migration.takeover.ReplacedPeer.VALIDATING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.EXPIRED_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.NOT_VALIDATED;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.ChannelRules;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.blockstore.TrustedBlocks;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.Savepoint;
import dev.grapevine.ledger.store.StoreView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A takeover uses the Go peer's validation codes where it cannot validate, and stops where the two peers contradict each other. */
@Tag("full")
class TrustedCodesTest {
    private static final ByteString OTHER_HASH = ByteString.copyFrom(new byte[32]);

    @TempDir
    private Path directory;

    /** Composes transactions, and follows only the configuration. */
    private final HandmadeChannel channel = new HandmadeChannel();

    private final MemoryStateStore goState = new MemoryStateStore();
    private final BlockValidator go = new BlockValidator(
            goState,
            StateDatabase.LEVELDB,
            new ChannelRules(ChannelConfig.ofBlock(channel.genesis(), SignatureProvider.fastest())
                    .value()));
    private final List<Block> blocks = new ArrayList<>();
    private UnaryOperator<ByteString> storedHash = UnaryOperator.identity();
    private GoBlockFile file;
    private ReplacedPeer peer;

    /** Block 1 defines the chaincode. */
    @BeforeEach
    void join() throws IOException {
        file = new GoBlockFile(directory, NAME.name(), channel.genesis());
        peer = new ReplacedPeer(directory, NAME);
        go.commit(go.rules().examine(channel.genesis()));
        blocks.add(channel.genesis());
        CollectionConfigPackage none = CollectionConfigPackage.getDefaultInstance();
        store(
                VALID,
                channel.endorsed(
                        DefinitionChanges.LIFECYCLE,
                        DefinitionChanges.define("shop", 1, HandmadeChannel.MAJORITY.toByteString(), none)));
    }

    @AfterEach
    void close() {
        peer.close();
    }

    /** The Go peer commits a block with one transaction. */
    private void store(TxValidationCode code, Envelope transaction) throws IOException {
        Block block = file.next(List.of(transaction));
        ByteString codes = ByteString.copyFrom(new byte[] {(byte) code.getNumber()});
        ByteString hash = go.commit(go.apply(block, codes, false)).commitHash();
        blocks.add(file.append(block, codes, storedHash.apply(hash)));
    }

    private void require(String capability) throws IOException {
        Envelope configuration = channel.applicationCapability(capability);
        channel.commit(configuration);
        store(VALID, configuration);
    }

    private TransactionDraft draft(String key) {
        return channel.draft("shop", ChaincodeChanges.of("shop").write(key, "value"));
    }

    private Envelope endorsed(String key) {
        return draft(key).endorsedBy(List.of(HandmadeChannel.PEER1, HandmadeChannel.PEER2));
    }

    private Envelope unendorsed(String key) {
        return draft(key).endorsedBy(List.of());
    }

    /** Blocks 3 to 5 are under V1_4_2, and block 6 is under V2_5 again. */
    private void storeOldBlocks() throws IOException {
        require("V1_4_2");
        store(VALID, unendorsed("old"));
        store(EXPIRED_CHAINCODE, endorsed("expired"));
        require("V2_5");
        store(VALID, endorsed("new"));
    }

    private static boolean has(RocksLedger ledger, String key) {
        return ledger.currentState()
                .get(Space.ofPublic("shop"), copyFromUtf8(key))
                .isPresent();
    }

    private void assertFollowsTheGoPeer(RocksLedger ledger, TrustedBlocks... trusted) {
        assertThat(ledger.obstacle()).isEmpty();
        assertThat(ledger.currentState().savepoint()).isEqualTo(goState.savepoint());
        assertThat(ledger.chain().trusted().stream()).containsExactly(trusted);
    }

    @Test
    void onlyTheOldBlocksAreTakenOnTrust() throws IOException {
        storeOldBlocks();

        RocksLedger ledger = peer.start(VALIDATING);

        assertFollowsTheGoPeer(ledger, new TrustedBlocks(3, 3, 5));
        assertThat(List.of("old", "expired", "new"))
                .filteredOn(key -> has(ledger, key))
                .containsExactly("old", "new");
        assertThat(peer.result(4)).isEqualTo(ClaimedVerdict.of(blocks.get(4)));
    }

    @Test
    void aValidTransactionKeepsItsWritesEvenIfTodaysRulesRefuseItsForm() throws IOException {
        require("V1_4_2");
        TransactionDraft withoutVersion = draft("old");
        withoutVersion.action().clearChaincodeId();
        store(VALID, withoutVersion.endorsedBy(List.of()));

        assertThat(has(peer.start(VALIDATING), "old")).isTrue();
    }

    @Test
    void rebuildsAndRollbacksKeepTheCodesWithoutTheGoPeersFiles() throws IOException {
        storeOldBlocks();
        RocksLedger ledger = peer.start(VALIDATING);
        PrivateFiles.deleteTree(directory.resolve("ledgersData"));

        for (long from : List.of(0L, 4L, 7L)) {
            peer.rebuild(from);
            assertFollowsTheGoPeer(ledger, new TrustedBlocks(3, 3, 5));
        }

        peer.stop();
        peer.ledgers.truncate(NAME, 2, VALIDATING);
        RocksLedger rolledBack = peer.start(VALIDATING);
        assertThat(rolledBack.chain().trusted()).isEmpty();
        peer.receive(blocks.subList(2, blocks.size()));
        assertFollowsTheGoPeer(rolledBack, new TrustedBlocks(3, 3, 5));
    }

    @Test
    void theCodesDoNotApplyToAnotherBlockOfTheSameNumber() throws IOException {
        require("V1_4_2");
        Block other = file.next(List.of(unendorsed("other")));
        store(VALID, unendorsed("old"));
        peer.start(VALIDATING);
        peer.stop();
        peer.ledgers.truncate(NAME, 3, VALIDATING);
        peer.ledgers.preResetHeight(NAME).raise(4);

        RocksLedger ledger = peer.start(VALIDATING);
        peer.receive(List.of(other));

        assertThat(ledger.obstacle()).get().asString().contains("block 3", "V1_4_2");
    }

    @Test
    void theCodesThatComeWithABlockFromTheNetworkAreNeverUsed() throws IOException {
        require("V1_4_2");
        RocksLedger ledger = peer.start(VALIDATING);
        store(VALID, unendorsed("old"));

        peer.receive(blocks.subList(3, 4));
        assertThat(ledger.obstacle()).get().asString().contains("block 3", "V1_4_2");

        // The block is now in the Go peer's files as well, as after it has had the directory again.
        assertFollowsTheGoPeer(peer.start(VALIDATING), new TrustedBlocks(1, 3, 3));
    }

    @Test
    void aChainThatAnEarlierVersionCopiedWithoutCodesIsValidatedAfterTheUpgrade() throws IOException {
        storeOldBlocks();
        peer.ledgers.create(NAME, channel.genesis().toByteString());
        try (ChainImport chain = peer.ledgers.importInto(NAME)) {
            for (Block block : blocks.subList(1, blocks.size())) {
                chain.append(block);
            }
        }

        assertFollowsTheGoPeer(peer.start(VALIDATING), new TrustedBlocks(3, 3, 5));
    }

    @Test
    void aBlockWithoutCompleteCodesIsNotTakenOnTrust() throws IOException {
        require("V1_4_2");
        store(NOT_VALIDATED, unendorsed("old"));

        assertThat(peer.start(TRUSTING).obstacle()).get().asString().contains("block 3", "V1_4_2");
    }

    @Test
    void aLedgerWithoutCommitHashesGetsThoseOfAPeerThatJoinedLater() throws IOException {
        storedHash = hash -> ByteString.EMPTY;
        require("V1_4_2");
        // A peer without commit hashes stores the hash that comes with a newer peer's block.
        storedHash = hash -> OTHER_HASH;
        store(VALID, unendorsed("old"));
        storedHash = hash -> ByteString.EMPTY;
        require("V2_5");
        store(VALID, endorsed("new"));

        assertFollowsTheGoPeer(peer.start(VALIDATING), new TrustedBlocks(2, 3, 4));
    }

    @Test
    void theHashesThatOtherPeersSentToAGoPeerWithoutCommitHashesAreNotChecked() throws IOException {
        PrivateFiles.deleteTree(directory.resolve("ledgersData"));
        file = new GoBlockFile(directory, NAME.name(), channel.genesis());
        file.append(blocks.get(1), ClaimedVerdict.of(blocks.get(1)).codes(), ByteString.EMPTY);
        storedHash = hash -> OTHER_HASH;
        require("V1_4_2");
        store(VALID, unendorsed("old"));

        assertFollowsTheGoPeer(peer.start(VALIDATING), new TrustedBlocks(1, 3, 3));
    }

    @Test
    void aSnapshotWithoutACommitHashStartsNoChainOfHashes() throws IOException {
        goState.finishLoading(new Savepoint(2, ByteString.EMPTY));
        Path snapshot = directory.resolve("snapshot");
        try (StoreView state = goState.view()) {
            SnapshotWriter.write(
                    snapshot,
                    NAME,
                    LastBlock.of(blocks.get(1).getHeader()),
                    state,
                    StateDatabase.LEVELDB,
                    FabricRules.ORIGINAL);
        }
        peer.ledgers.create(Snapshot.open(snapshot), VALIDATING);
        store(VALID, endorsed("new"));

        assertThat(has(peer.start(VALIDATING), "new")).isTrue();
        assertThat(peer.result(2).commitHash()).isEqualTo(ByteString.EMPTY);
    }

    @Test
    void aCommitHashThatDoesNotFollowFromTheCodesStopsValidation() throws IOException {
        require("V1_4_2");
        storedHash = hash -> OTHER_HASH;
        store(VALID, unendorsed("old"));

        RocksLedger ledger = peer.start(TRUSTING);

        assertThat(ledger.obstacle()).get().asString().contains("block 3", "commit hash", "0".repeat(64));
        assertThat(ledger.validatedHeight()).isEqualTo(3);
    }

    @Test
    void withCouchDbAChangeOfMetadataAloneMayHaveAnotherHash() throws IOException {
        store(VALID, endorsed("key"));
        storedHash = hash -> OTHER_HASH;
        store(VALID, channel.endorsed("shop", ChaincodeChanges.of("shop").setPolicy("key", copyFromUtf8("any"))));

        assertThat(peer.start(VALIDATING).obstacle()).get().asString().contains("block 3", "stateDatabase");
        assertThat(peer.start(ReplacedPeer.settings(StateDatabase.COUCHDB, false))
                        .obstacle())
                .isEmpty();
    }

    @Test
    void aContradictionStopsValidationUntilTheOperatorTrustsTheGoPeer() throws IOException {
        store(VALID, unendorsed("disputed"));
        store(VALID, endorsed("later"));

        assertThat(peer.start(VALIDATING).obstacle())
                .get()
                .asString()
                .contains("block 2", "transaction 0 is ENDORSEMENT_POLICY_FAILURE", "has stored VALID");

        assertFollowsTheGoPeer(peer.start(TRUSTING), new TrustedBlocks(2, 2, 3));
    }

    @Test
    void aRebuildValidatesWhatTheOperatorHadTrustedAndTheKeyDecidesAContradiction() throws IOException {
        store(VALID, unendorsed("disputed"));
        store(VALID, endorsed("later"));
        assertFollowsTheGoPeer(peer.start(TRUSTING), new TrustedBlocks(3, 1, 3));

        RocksLedger ledger = peer.start(VALIDATING);
        peer.rebuild(0);

        assertThat(List.of("disputed", "later"))
                .filteredOn(key -> has(ledger, key))
                .containsExactly("later");
        assertThat(ledger.chain().trusted()).isEmpty();
        assertThat(peer.result(2).codes().byteAt(0)).isEqualTo((byte) ENDORSEMENT_POLICY_FAILURE.getNumber());

        RocksLedger trusting = peer.start(TRUSTING);
        peer.rebuild(0);

        assertFollowsTheGoPeer(trusting, new TrustedBlocks(1, 2, 2));
    }

    @Test
    void aFinishedRebuildDoesNotExemptTheBlocksThatTheGoPeerAddsLater() throws IOException {
        peer.start(VALIDATING);
        peer.rebuild(0);
        store(VALID, unendorsed("disputed"));

        assertThat(peer.start(VALIDATING).obstacle()).get().asString().contains("block 2", "has stored VALID");
    }

    @Test
    void anotherReasonForAnInvalidTransactionIsAdoptedToKeepTheCommitHash() throws IOException {
        store(INVALID_CHAINCODE, unendorsed("invalid"));
        store(VALID, endorsed("later"));

        RocksLedger ledger = peer.start(VALIDATING);
        assertFollowsTheGoPeer(ledger, new TrustedBlocks(1, 2, 2));

        peer.rebuild(0);
        assertFollowsTheGoPeer(ledger, new TrustedBlocks(1, 2, 2));
    }

    @Test
    void blocksWithIdemixCreatorsAreValidated() throws IOException {
        Envelope configuration = channel.idemixOrganisation();
        channel.commit(configuration);
        store(VALID, configuration);
        for (int round = 0; round < 2; round++) {
            store(
                    VALID,
                    channel.byIdemixClient("shop", ChaincodeChanges.of("shop").write("anonymous", "value")));
            store(ENDORSEMENT_POLICY_FAILURE, unendorsed("invalid"));
        }

        assertFollowsTheGoPeer(peer.start(VALIDATING));
    }
}
