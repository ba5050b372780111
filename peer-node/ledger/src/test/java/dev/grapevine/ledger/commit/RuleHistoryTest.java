package dev.grapevine.ledger.commit;

import static dev.grapevine.ledger.ReleaseChains.CHANNEL;
import static dev.grapevine.ledger.ReleaseChains.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainImport;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks 4, 6, 8 and 12 of the chain are valid under v3.1.5, and invalid under v3.1.6. */
@Tag("slow")
class RuleHistoryTest {
    private static final List<Block> BLOCKS = ReleaseChains.disputed();
    private static final int ALL = BLOCKS.size();

    @TempDir
    private Path root;

    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private LedgerDirectory directory;
    private RocksLedger ledger;

    @BeforeEach
    void create() throws IOException {
        directory = LedgerDirectory.open(root, Meters.NONE);
        directory.create(CHANNEL, BLOCKS.getFirst().toByteString());
    }

    @AfterEach
    void close() {
        stop();
        directory.close();
        loop.close();
    }

    private static ValidationSettings settings(String... releases) {
        return new ValidationSettings(
                        StateDatabase.LEVELDB,
                        SignatureProvider.fastest(),
                        Runnable::run,
                        new PrivateDataSettings(new MspId("Org1MSP"), 1000))
                .with(named(releases));
    }

    @Test
    void staysAsItIsWhenItReplacesALedgerWithTheSameRules() throws IOException {
        Path database = Files.createDirectories(root.resolve("other")).resolve("chain");
        RuleHistory history = RuleHistory.of(database);
        history.apply(Optional.empty(), 0);

        history.continueWith(RuleHistory.of(database), 8);

        assertThat(RuleHistory.of(database).at(3)).isEmpty();
    }

    /** Restarts the ledger with these entries of the key, and lets it validate up to a height. */
    private void run(int height, String... releases) throws IOException {
        stop();
        try (ChainImport stored = directory.importInto(CHANNEL)) {
            for (Block block : BLOCKS.subList((int) stored.height(), height)) {
                stored.append(block);
            }
        }
        ledger = directory.open(CHANNEL, loop, settings(releases));
        awaitValidation();
    }

    private void awaitValidation() {
        RocksLedger open = ledger;
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Runnable check = () -> {
            if (open.obstacle().isPresent()
                    || Math.min(open.validatedHeight(), open.settledHeight())
                            == open.chain().height()) {
                done.complete(true);
            }
        };
        Runnable unsubscribe = open.onChange(check);
        check.run();
        done.orTimeout(1, TimeUnit.MINUTES).join();
        unsubscribe.run();
    }

    private void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    private Path file() {
        return LedgerFile.RULES.in(directory.directory(CHANNEL));
    }

    private void forgetHistory() throws IOException {
        stop();
        Files.delete(file());
        try (BlockStore store = directory.openStore(CHANNEL)) {
            store.write((open, batch) -> batch.delete(open.of(Table.NOTES), ChainKeys.RULES));
            store.sync();
        }
    }

    private List<Integer> validAmongTheDisputed() throws IOException {
        List<Integer> valid = new ArrayList<>();
        for (int number : List.of(4, 6, 8, 12)) {
            Block served = Block.parseFrom(ledger.chain().block(number).orElseThrow());
            if (ClaimedVerdict.of(served).codes().byteAt(0) == TxValidationCode.VALID_VALUE) {
                valid.add(number);
            }
        }
        return valid;
    }

    private void upgradeBeforeBlock7() throws IOException {
        run(7, "3.1.5");
        run(ALL, "3.1.6");
        assertThat(validAmongTheDisputed()).containsExactly(4, 6);
    }

    @Test
    void withoutAReleaseTheChannelStopsBeforeADisputedTransactionUntilOneIsNamed() throws IOException {
        run(ALL);

        assertThat(ledger.validatedHeight()).isEqualTo(4);
        assertThat(ledger.conditions().detail(Condition.VALIDATION_STOPPED).orElseThrow())
                .contains("block 4", "is VALID", "ENDORSEMENT_POLICY_FAILURE", "v3.1.6", "ledger.fabricRelease");

        run(ALL, "3.1.6");

        assertThat(ledger.currentState().savepoint().commitHash())
                .isEqualTo(ClaimedVerdict.of(BLOCKS.getLast()).commitHash());
        run(ALL, "3.1.6");
        assertThat(ledger.disputedBlocks()).containsExactly(4L, 6L, 8L, 12L);
    }

    @Test
    void aChannelsOwnReleaseComesFirst() throws IOException {
        run(ALL, "3.1.6", CHANNEL + "=2.5.17", "other=3.1.6");

        assertThat(validAmongTheDisputed()).containsExactly(4, 6, 8, 12);
    }

    @Test
    void aRebuildGivesTheCodesThatItGaveBefore() throws IOException {
        upgradeBeforeBlock7();

        ledger.rebuild(0);
        awaitValidation();

        assertThat(validAmongTheDisputed()).containsExactly(4, 6);
        assertThat(ledger.configuration().rules()).isEqualTo(FabricRules.V3_1_6);
    }

    @Test
    void theBlocksOfAnEarlierVersionKeepTheOriginalRulesWithOrWithoutARelease() throws IOException {
        run(7, "3.1.5");
        forgetHistory();

        for (String[] releases : List.of(new String[0], new String[] {"3.1.6"})) {
            run(7, releases);
            ledger.rebuild(0);
            awaitValidation();
            assertThat(ledger.obstacle()).isEmpty();
        }
        run(ALL, "3.1.6");

        assertThat(validAmongTheDisputed()).containsExactly(4, 6);
    }

    @Test
    void blocksThatReturnAfterARollbackKeepTheirRulesEvenIfTheReleaseChangesMeanwhile() throws IOException {
        run(7, "3.1.5");
        stop();
        directory.preResetHeight(CHANNEL).raise(7);
        directory.truncate(CHANNEL, 2, settings());

        run(ALL, "3.1.6");

        assertThat(validAmongTheDisputed()).containsExactly(4, 6);
    }

    @Test
    void aRollbackDoesNotDecideTheBlocksThatWaitForARelease() throws IOException {
        run(ALL);
        stop();
        directory.preResetHeight(CHANNEL).raise(ALL);
        directory.truncate(CHANNEL, 2, settings());

        run(ALL, "3.1.6");

        assertThat(validAmongTheDisputed()).isEmpty();
    }

    @Test
    void aRepairGivesTheCodesThatItGaveBeforeWhateverTheCommandsSettingsAre() throws IOException {
        upgradeBeforeBlock7();
        stop();
        try (Stream<Path> files = Files.list(directory.database(CHANNEL))) {
            for (Path manifest :
                    files.filter(file -> file.toString().contains("MANIFEST")).toList()) {
                Files.delete(manifest);
            }
        }

        assertThat(new LedgerRepair(CHANNEL, directory.database(CHANNEL), settings(), BlockSupply.NONE)
                        .run(Beginning.GENESIS, Long.MAX_VALUE, Progress.NONE)
                        .height())
                .isEqualTo(ALL);
        run(ALL, "3.1.6");

        assertThat(validAmongTheDisputed()).containsExactly(4, 6);
    }

    @Test
    void aRebuildUnderTheReleaseCorrectsAWrongOneFromItsBlockOn() throws IOException {
        run(ALL, "3.1.5");
        run(ALL, "3.1.6");

        ledger.rebuildUnderRelease(6, Progress.NONE);
        awaitValidation();
        assertThat(validAmongTheDisputed()).containsExactly(4);

        run(ALL, "3.1.6");
        ledger.rebuild(0);
        awaitValidation();
        assertThat(validAmongTheDisputed()).containsExactly(4);
    }

    @Test
    void aRebuildUnderTheReleaseNeedsOne() throws IOException {
        run(3);

        assertThatThrownBy(() -> ledger.rebuildUnderRelease(0, Progress.NONE))
                .hasMessageStartingWith("ledger.fabricRelease names no release");
    }

    @Test
    void aRestoredHistoryTakesTheLaterChangesOfTheLedgerThatItReplaces(@TempDir Path backup) throws IOException {
        RuleHistory.of(LedgerFile.DATABASE.in(backup)).apply(Optional.of(FabricRules.V2_5_16), 0);
        RuleHistory replaced = RuleHistory.of(directory.database(CHANNEL));
        replaced.apply(Optional.of(FabricRules.V2_5_17), 3);
        replaced.apply(Optional.of(FabricRules.V3_1_6), 9);

        RuleHistory.of(LedgerFile.DATABASE.in(backup)).continueWith(RuleHistory.of(directory.database(CHANNEL)), 5);

        RuleHistory restored = RuleHistory.of(LedgerFile.DATABASE.in(backup));
        assertThat(Stream.of(4, 5, 9).map(restored::at).flatMap(Optional::stream))
                .containsExactly(FabricRules.V2_5_16, FabricRules.V2_5_17, FabricRules.V3_1_6);
    }

    @Test
    void aDamagedOrMissingFileIsWrittenAgainFromTheDatabase() throws IOException {
        upgradeBeforeBlock7();
        String intact = Files.readString(file());

        for (String damaged : List.of("", intact.substring(0, 9), intact.replace("7 V3", "6 V3"))) {
            Files.writeString(file(), damaged);
            run(ALL, "3.1.6");
            assertThat(file()).hasContent(intact);
        }
        Files.delete(file());
        run(ALL, "3.1.6");
        assertThat(file()).hasContent(intact);
    }

    @Test
    void aDamagedFileWithoutACopyKeepsTheLedgerClosed() throws IOException {
        Files.writeString(file(), "0 V3_1");

        assertThatExceptionOfType(LedgerException.class)
                .isThrownBy(() -> directory.open(CHANNEL, loop, settings("3.1.6")))
                .withMessageContaining(file() + " is damaged");
    }
}
