package dev.grapevine.migration.takeover;

import static dev.grapevine.ledger.ReleaseChains.CHANNEL;
import static dev.grapevine.ledger.ReleaseChains.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.migration.replay.ShadowLedger;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Go peer has validated four disputed blocks as v3.1.6. Its stored codes decide them, whichever release is named. */
class DisputedTakeoverTest {
    private static final List<Block> BLOCKS = ReleaseChains.disputed();
    private static final ByteString LAST_HASH =
            ClaimedVerdict.of(BLOCKS.getLast()).commitHash();

    @TempDir
    private Path directory;

    private static ValidationSettings settings(String release) {
        return release.isEmpty() ? ReplacedPeer.VALIDATING : ReplacedPeer.VALIDATING.with(named(release));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.5.17", "3.1.6"})
    void aTakeoverAndItsRebuildKeepTheGoPeersResults(String release) throws Exception {
        GoBlockFile file = new GoBlockFile(directory, CHANNEL.name(), BLOCKS.getFirst());
        for (Block block : BLOCKS.subList(1, BLOCKS.size())) {
            ClaimedVerdict go = ClaimedVerdict.of(block);
            file.append(block, go.codes(), go.commitHash());
        }

        try (ReplacedPeer peer = new ReplacedPeer(directory, CHANNEL)) {
            RocksLedger ledger = peer.start(settings(release));
            assertThat(ledger.currentState().savepoint().commitHash()).isEqualTo(LAST_HASH);

            peer.rebuild(0);
            assertThat(ledger.currentState().savepoint().commitHash()).isEqualTo(LAST_HASH);
        }
    }

    /** Writes the chain up to its first disputed block, which gets these codes and no commit hash. */
    private Block storeUntilTheDispute(TxValidationCode first, TxValidationCode second) throws IOException {
        GoBlockFile file = new GoBlockFile(directory, CHANNEL.name(), BLOCKS.getFirst());
        for (Block block : BLOCKS.subList(1, 4)) {
            file.write(block);
        }
        byte[] codes = {(byte) first.getNumber(), (byte) second.getNumber()};
        return file.append(BLOCKS.get(4), ByteString.copyFrom(codes), ByteString.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.5.17", "3.1.6"})
    void aTakeoverStopsAtCodesThatNoReleaseGives(String release) throws Exception {
        storeUntilTheDispute(ENDORSEMENT_POLICY_FAILURE, VALID);

        try (ReplacedPeer peer = new ReplacedPeer(directory, CHANNEL)) {
            assertThat(peer.start(settings(release)).validatedHeight()).isEqualTo(4);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.5.17", "3.1.6"})
    void aTakeoverAcceptsAnotherReasonForWhatSomeReleaseFindsInvalid(String release) throws Exception {
        storeUntilTheDispute(ENDORSEMENT_POLICY_FAILURE, INVALID_CHAINCODE);

        try (ReplacedPeer peer = new ReplacedPeer(directory, CHANNEL)) {
            assertThat(peer.start(settings(release)).validatedHeight()).isEqualTo(5);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.5.17", "3.1.6"})
    void aShadowReportsCodesThatNoReleaseGives(String release) throws Exception {
        Block last = storeUntilTheDispute(ENDORSEMENT_POLICY_FAILURE, VALID);
        Differences differences = new Differences(directory.resolve("differences"));
        try (LedgerDirectory ledgers = LedgerDirectory.open(directory.resolve("ledgers"), Meters.NONE)) {
            ledgers.create(CHANNEL, BLOCKS.getFirst().toByteString());
            try (ShadowLedger shadow =
                    ShadowLedger.open(CHANNEL, ledgers.database(CHANNEL), settings(release), differences)) {
                for (Block block : BLOCKS.subList(1, 4)) {
                    shadow.add(block);
                }
                shadow.add(last);
                shadow.finish();

                assertThat(differences.first(100))
                        .flatMap(Differences.InBlock::texts)
                        .anyMatch(text -> !text.contains("refuses the orderers' signatures"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "2.5.17", "3.1.6"})
    void aShadowListsTheDisputedTransactionsWithTheGoPeersCodes(String release) throws Exception {
        Differences differences = new Differences(directory.resolve("differences"));
        try (LedgerDirectory ledgers = LedgerDirectory.open(directory.resolve("ledgers"), Meters.NONE)) {
            ledgers.create(CHANNEL, BLOCKS.getFirst().toByteString());
            try (ShadowLedger shadow =
                    ShadowLedger.open(CHANNEL, ledgers.database(CHANNEL), settings(release), differences)) {
                for (Block block : BLOCKS.subList(1, BLOCKS.size())) {
                    shadow.add(block);
                }
                shadow.finish();

                assertThat(shadow.tally().getDisputedBlocks()).isEqualTo(4);
                assertThat(shadow.tally().getDisputes(0))
                        .startsWith("transaction 4:0")
                        .endsWith("The Go peer has stored ENDORSEMENT_POLICY_FAILURE");
                assertThat(differences.first(100))
                        .as("no orderer has signed the recorded blocks, and nothing else differs")
                        .flatMap(Differences.InBlock::texts)
                        .allMatch(text -> text.contains("refuses the orderers' signatures"));
            }
        }
    }
}
