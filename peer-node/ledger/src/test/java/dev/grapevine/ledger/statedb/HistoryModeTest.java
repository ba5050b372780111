package dev.grapevine.ledger.statedb;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.archive.FaultyStore;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.PruneResult;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Switches the key history of a ledger off and on. Block 1 defines the chaincode, and block 2 writes the key. */
@Timeout(60)
@Tag("full")
class HistoryModeTest {
    private static final ByteString SHOP = copyFromUtf8("shop");
    private static final ByteString KEY = copyFromUtf8("key");
    private static final String LARGE = "v".repeat(600_000);
    private static final ValidationSettings SETTINGS =
            new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), Runnable::run);

    private final HandmadeChannel channel = new HandmadeChannel();
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private ArchiveAccess archive;
    private LedgerDirectory ledgers;
    private RocksLedger ledger;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        archive = ArchiveAccess.of(new FaultyStore(directory.resolve("archive")));
        ledgers = LedgerDirectory.open(
                directory.resolve("ledgers"), directory.resolve("snapshots"), Optional.of(archive), Meters.NONE);
        ledgers.create(NAME, channel.genesis().toByteString());
        ledger = ledgers.open(NAME, loop, SETTINGS);
        append(channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                DefinitionChanges.define("shop", 1, HandmadeChannel.MAJORITY.toByteString(), Policies.collections())));
        write("first");
    }

    @AfterEach
    void close() {
        ledger.close();
        ledgers.close();
        archive.close();
        loop.close();
    }

    private void reopen(HistoryMode mode) {
        ledger.close();
        ledger = ledgers.open(NAME, loop, SETTINGS.withHistory(mode));
    }

    private void append(Envelope transaction) {
        long number = ledger.height();
        CompletableFuture<Optional<Throwable>> appended = new CompletableFuture<>();
        ledger.append(
                new TestChain(NAME).of(number, ledger.lastHash(), transaction.toByteString()),
                failure -> appended.complete(Optional.ofNullable(failure)));
        assertThat(appended.join()).isEmpty();
        await(() -> ledger.settledHeight() > number);
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(Thread.currentThread().isInterrupted()).as("timed out").isFalse();
            Thread.onSpinWait();
        }
    }

    private void commit(UnaryOperator<ChaincodeChanges> changes) {
        append(channel.endorsed("shop", changes.apply(ChaincodeChanges.of("shop"))));
    }

    private void write(String value) {
        commit(shop -> shop.write("key", value));
    }

    private static List<String> values(ChannelState state) {
        return state.history(SHOP, KEY, 100, Long.MAX_VALUE).stream()
                .map(change -> change.value().toStringUtf8())
                .toList();
    }

    private void awaitValues(String... newestFirst) {
        await(() -> !ledger.conditions().has(Condition.RECOVERING_HISTORY));
        assertThat(values(ledger.currentState())).containsExactly(newestFirst);
    }

    private BlockStore store() {
        return ledger.audit().state().chain();
    }

    private int rows() {
        return store().use(open -> TableRows.keys(open, Table.HISTORY, new byte[0]))
                .size();
    }

    private PruneResult pruneBelow(long block) throws IOException {
        return ledger.pruner().prune(block, Optional.empty(), Progress.NONE);
    }

    @Test
    void aDisabledHistoryIsNeitherWrittenNorServedNorDeleted() {
        int before = rows();
        reopen(HistoryMode.DISABLED);

        write("second");

        assertThat(rows()).isPositive().isEqualTo(before);
        try (LedgerMoment moment = ledger.moment()) {
            assertThatThrownBy(() -> moment.history(SHOP, KEY))
                    .isInstanceOf(EndorsementException.class)
                    .hasMessage("history database is not enabled");
        }
        assertThatThrownBy(() -> values(ledger.currentState()))
                .isInstanceOf(ReadRefusedException.class)
                .hasMessage("history database is not enabled");
    }

    @Test
    @Provokes("recovering_history")
    void aGapIsNotServedUntilItIsFilledFromTheBlocks() {
        reopen(HistoryMode.DISABLED);
        write(LARGE + 1);
        commit(shop -> shop.read("absent", new Height(1, 0)).write("key", "invalid"));
        write(LARGE + 2);
        commit(shop -> shop.delete("key"));
        ledger.close();

        try (BlockStore store = ledgers.openStore(NAME)) {
            RocksStateStore state = new RocksStateStore(store);
            List<Runnable> tasks = new ArrayList<>();
            new HistoryUpkeep(NAME, state, tasks::add).start();
            assertThatThrownBy(() -> values(new ChannelState(state)))
                    .isInstanceOf(ReadRefusedException.class)
                    .hasMessageContainingAll("incomplete from block 3", "try again later");
            assertThatThrownBy(() -> store.conditions().require(Operation.PRUNE))
                    .hasMessageContaining("is recovering its key history");
            assertThat(tasks).hasSize(1);
            assertRaised(
                    "recovering_history",
                    store.conditions()
                            .active()
                            .flatMap(active -> active.toFinding().stream())
                            .toList());
        }
        reopen(HistoryMode.ENABLED);
        write("last");

        awaitValues("last", "", LARGE + 2, LARGE + 1, "first");
    }

    @Test
    void aConflictDoesNotBlameTheLastChangeOfAnOutdatedHistory() {
        write("second");
        reopen(HistoryMode.DISABLED);
        commit(shop -> shop.delete("key"));

        commit(shop -> shop.read("key", new Height(2, 0)));

        assertThat(new Explanations(ledger.chain())
                        .at(new Height(5, 0))
                        .orElseThrow()
                        .reason())
                .endsWith("so it cannot tell which transaction deleted the key.");
    }

    @Test
    void aPruningCopiesNothingAndLeavesAGapThatOnlyARebuildFills() throws IOException {
        write(LARGE);
        write("last");
        reopen(HistoryMode.DISABLED);

        assertThat(pruneBelow(4).getHistoryBytes()).isZero();

        reopen(HistoryMode.ENABLED);
        assertThat(ledger.conditions().has(Condition.LACKS_HISTORY)).isTrue();
        assertThatThrownBy(() -> values(ledger.currentState()))
                .hasMessageContainingAll("incomplete from block 3", "ask another peer");

        ledger.rebuild(0);

        await(() -> !ledger.conditions().has(Condition.VALIDATING));
        awaitValues("last", LARGE, "first");
        assertThat(ledger.conditions().has(Condition.LACKS_HISTORY)).isFalse();
    }

    @Test
    void aPruningOfBlocksThatTheHistoryDoesNotNeedLosesNothing() throws IOException {
        reopen(HistoryMode.DISABLED);
        write("second");

        pruneBelow(3);

        reopen(HistoryMode.ENABLED);
        awaitValues("second", "first");
    }

    @Test
    void aDeletedHistoryFreesItsFilesAndComesBackFromTheBlocks() {
        store().writeFiles(RocksTables::flush);
        store().run(open -> open.db().compactRange(open.of(Table.HISTORY)));
        write("second");
        int before = rows();

        reopen(HistoryMode.DELETED);

        await(() -> store().use(open ->
                open.db().getLongProperty(open.of(Table.HISTORY), "rocksdb.total-sst-files-size") == 0));
        assertThat(rows()).isZero();
        reopen(HistoryMode.ENABLED);
        awaitValues("second", "first");
        assertThat(rows()).isEqualTo(before);
    }
}
