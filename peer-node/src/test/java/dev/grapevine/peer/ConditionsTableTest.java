package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.admin.BackupRequest;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.storage.StoredDisagreements;
import dev.grapevine.services.ServedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tries every operation under every condition, on a running and on a stopped peer. */
@Tag("system")
@Tag("full")
class ConditionsTableTest {
    private static final ChannelId LAB = TakenOverPeer.LAB;
    private static final BackupRequest OF_LAB =
            BackupRequest.newBuilder().setChannel(LAB.name()).build();

    @TempDir
    private static Path template;

    @AutoClose
    private final TakenOverPeer recorded;

    ConditionsTableTest(@TempDir Path directory) throws IOException {
        recorded = TakenOverPeer.copyOf(template, directory);
        recorded.set("ledger.backups.keep", 1);
    }

    /** The peer has taken its channels over, and has the backup 1. */
    @BeforeAll
    static void takeOver() throws IOException {
        try (TakenOverPeer first = TakenOverPeer.in(template);
                GossipPeer peer = first.start()) {
            peer.admin().backup(OF_LAB, Progress.NONE).join();
        }
    }

    private interface FileChange {
        void make(TakenOverPeer stopped) throws IOException;
    }

    /**
     * How the test brings a condition about.
     *
     * @param files changes the directory before the start
     * @param isStored whether the changed files tell a command on the stopped peer of the condition
     * @param isPinned whether the running peer is told of the condition, because its cause would pass or needs a network. The tests of the
     *     detecting code provide the real cause
     */
    private record Cause(FileChange files, boolean isStored, boolean isPinned) {
        static final Cause PINNED = new Cause(stopped -> {}, false, true);

        static Cause stored(FileChange files) {
            return new Cause(files, true, false);
        }

        static Cause storedAndPinned(FileChange files) {
            return new Cause(files, true, true);
        }
    }

    private static Cause causeOf(Condition condition) {
        return switch (condition) {
            case JOIN_FAILED ->
                Cause.stored(stopped -> {
                    PrivateFiles.deleteTree(stopped.data().resolve("ledgers/lab"));
                    Files.write(stopped.data().resolve("ledgersData/chains/chains/lab/blockfile_000000"), new byte[0]);
                });
            case CLOSED ->
                new Cause(stopped -> Files.writeString(stopped.file(LedgerFile.PRE_RESET_HEIGHT), "?"), false, false);
            case DAMAGED -> Cause.stored(stopped -> Files.writeString(stopped.file(LedgerFile.DAMAGED), "a bad page"));
            case FORKED -> Cause.storedAndPinned(ConditionsTableTest::storeFork);
            case VALIDATING -> Cause.storedAndPinned(stopped -> stopped.change(StoppedPeer::rebuildDatabases));
            case ROLLED_BACK -> Cause.stored(stopped -> stopped.change(peer -> peer.rollback(LAB.name(), 20)));
            case IMPORTING ->
                Cause.storedAndPinned(stopped -> Files.delete(stopped.file(LedgerFile.IMPORTED_PRIVATE_FILES)));
            case LACKS_FIRST_BLOCKS ->
                Cause.stored(stopped -> {
                    try (GossipPeer peer = stopped.start()) {
                        peer.admin().prune(LAB, 20).join();
                    }
                });
            case RESTORED -> Cause.stored(stopped -> Files.writeString(stopped.file(LedgerFile.PRE_RESET_HEIGHT), "0"));
            case UNWRITABLE,
                    VALIDATION_STOPPED,
                    LACKS_EARLY_HISTORY,
                    SCANNING,
                    LACKS_ARCHIVE,
                    ARCHIVE_FAILING,
                    RECOVERING_HISTORY,
                    LACKS_HISTORY,
                    EXCLUDED,
                    HALTED,
                    NOT_COMMITTING,
                    MAINTENANCE,
                    UNSERVED,
                    STALLED,
                    FALLING_BEHIND,
                    NO_ORDERER -> Cause.PINNED;
        };
    }

    private static void storeFork(TakenOverPeer stopped) throws IOException {
        StoredDisagreements.Builder stored = StoredDisagreements.newBuilder();
        for (String organisation : List.of("Org3MSP", "Org4MSP")) {
            StoredDisagreements.Entry.Builder entry = stored.addEntriesBuilder()
                    .setPkiId(Sha256.of(ByteString.copyFromUtf8(organisation)))
                    .setMspId(organisation)
                    .setBlock(5)
                    .setFirst(true);
            entry.getOwnBuilder().setCodes(ByteString.fromHex("00"));
            entry.getTheirsBuilder().setCodes(ByteString.fromHex("0b"));
        }
        Files.write(stopped.file(LedgerFile.DISAGREEMENTS), stored.build().toByteArray());
    }

    private GossipPeer startWith(Condition condition) throws IOException {
        Cause cause = causeOf(condition);
        cause.files().make(recorded);
        GossipPeer peer = recorded.start();
        if (cause.isPinned()) {
            TakenOverPeer.ledger(peer).conditions().derive(condition, () -> Optional.of("pinned"));
        }
        return peer;
    }

    @ParameterizedTest
    @EnumSource
    void aRunningPeerFollowsTheRow(Condition condition) throws IOException {
        // A second channel would keep the peer ready.
        recorded.set("peer.readiness.ignoreChannels", List.of("other"));
        try (GossipPeer peer = startWith(condition)) {
            assertThat(peer.parts().channels().open().lifecycles().with(condition))
                    .map(ActiveCondition::channel)
                    .containsExactly(LAB);
            assertThat(recorded.metrics())
                    .contains("ledger_condition{channel=\"lab\",condition=\"" + condition.label() + "\"} 1");
            assertThat(names(peer.health().join(), condition))
                    .isEqualTo(condition.rule(Operation.READY).compareTo(Rule.LATER) > 0);
            // A pruning would prevent the rebuild, and a rebuild postpones the others.
            for (Operation operation : List.of(
                    Operation.READY,
                    Operation.ENDORSE,
                    Operation.HISTORY,
                    Operation.BLOCKS,
                    Operation.PRIVATE,
                    Operation.SNAPSHOT,
                    Operation.BACKUP,
                    Operation.REBUILD)) {
                check(condition, operation, () -> run(peer, condition, operation));
            }
            checkOlderBackup(condition);
            if (!condition.rule(Operation.PRUNE).refuses()) {
                TakenOverPeer.awaitQuiet(peer);
            }
            check(condition, Operation.PRUNE, () -> run(peer, condition, Operation.PRUNE));
        }
    }

    private void run(GossipPeer peer, Condition condition, Operation operation) {
        Object unused = switch (operation) {
            case READY -> {
                if (names(peer.readiness().join(), condition)) {
                    throw new OperationRefusedException(condition.phrase());
                }
                yield true;
            }
            case ENDORSE -> served(peer).read(moment -> true).join();
            case HISTORY -> served(peer).readable().history("any", "key", 1).join();
            case BLOCKS -> served(peer).readable().block(20).join();
            case PRIVATE ->
                served(peer).forReadersOf(ServedChannel.BLOCK_EVENTS).privateData();
            case PRUNE -> peer.admin().prune(LAB, 10).join();
            case REBUILD -> peer.admin().rebuild(LAB, 0).join();
            case SNAPSHOT -> peer.admin().snapshot(LAB).join();
            case BACKUP -> peer.admin().backup(OF_LAB, Progress.NONE).join();
            case ROLLBACK -> throw new AssertionError("only a stopped peer is rolled back");
        };
    }

    private static ServedChannel served(GossipPeer peer) {
        return peer.parts().channels().open().require(LAB.name());
    }

    private static boolean names(List<FailedCheck> checks, Condition condition) {
        return checks.stream()
                .anyMatch(check -> check.component().equals("channel lab")
                        && check.reason().startsWith(condition.phrase() + ": "));
    }

    private static void check(Condition condition, Operation operation, ThrowingCallable attempt) {
        Throwable thrown = catchThrowable(attempt);
        Throwable failure = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        boolean needsBetterSibling = condition == Condition.MAINTENANCE && operation == Operation.READY;
        if (!condition.rule(operation).refuses() || needsBetterSibling) {
            assertThat(failure).as("%s while %s", operation, condition).isNull();
        } else if (condition == Condition.JOIN_FAILED && operation != Operation.READY) {
            assertThat(failure).as("%s without a ledger", operation).hasMessageContaining("lab");
        } else if (operation == Operation.ROLLBACK) {
            assertThat(failure).hasMessageContaining("bootstrapped from snapshot or pruned");
        } else {
            assertThat(failure).as("%s while %s", operation, condition).isInstanceOf(OperationRefusedException.class);
        }
    }

    private void checkOlderBackup(Condition condition) {
        Rule rule = condition.rule(Operation.BACKUP);
        assertThat(Files.exists(recorded.data().resolve("backups/1.manifest"))).isEqualTo(rule != Rule.YES);
        assertThat(Files.exists(recorded.data().resolve("backups/2.manifest"))).isEqualTo(!rule.refuses());
    }

    /** The other conditions end with the process. */
    static Stream<Condition> stored() {
        return Stream.of(Condition.values())
                .filter(condition -> causeOf(condition).isStored());
    }

    @ParameterizedTest
    @MethodSource("stored")
    void aStoppedPeerFollowsTheRow(Condition condition) throws IOException {
        causeOf(condition).files().make(recorded);

        check(condition, Operation.BACKUP, () -> recorded.backUpStopped(OF_LAB));
        checkOlderBackup(condition);
        check(condition, Operation.ROLLBACK, () -> recorded.change(peer -> peer.rollback(LAB.name(), 15)));
        check(condition, Operation.ROLLBACK, () -> recorded.change(StoppedPeer::rebuildDatabases));
        check(condition, Operation.ROLLBACK, () -> recorded.change(StoppedPeer::reset));
    }

    @Test
    void aRebuildKeepsTheStateIfABlockIsDamagedUnnoticed() throws IOException {
        try (GossipPeer peer = recorded.start()) {
            Files.delete(FileDamage.kindsIn(recorded.file(LedgerFile.DATABASE))
                    .get("blob")
                    .get(0));

            assertThatThrownBy(peer.admin().rebuild(LAB, 0)::join)
                    .hasCauseInstanceOf(OperationRefusedException.class)
                    .hasMessageContaining("Its state cannot be rebuilt. Run 'grapevine ledger repair'");

            ChannelStatusResponse status = peer.admin().status(LAB).join();
            assertThat(status.getValidatedHeight()).isEqualTo(31);
            assertThat(status.getConditionsList())
                    .map(ChannelCondition::getName)
                    .containsExactly("damaged");
        }
    }

    @Test
    void aRebuildThatWasOrderedBeforeDamageWasFoundIsCancelled() throws IOException {
        try (BlockStore store = BlockStore.open(LAB, recorded.file(LedgerFile.DATABASE))) {
            store.write((open, batch) -> batch.put(open.of(Table.NOTES), ChainKeys.REBUILD_ORDERED, Keys.number(0)));
            store.sync();
            store.markDamaged("a bad page");
        }

        try (GossipPeer peer = recorded.start()) {
            assertThat(TakenOverPeer.ledger(peer).validatedHeight()).isEqualTo(31);
        }

        assertThat(recorded.metrics()).doesNotContain("ledger_transaction_count{");
    }

    /** A rollback is the only way to a snapshot of an earlier block, on a Go peer too. */
    @Test
    void aSnapshotIsTakenAtTheBlockOfARollback() throws IOException {
        recorded.change(peer -> peer.rollback(LAB.name(), 20));

        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.admin().requestSnapshot(LAB, 0).join().value()).isEqualTo(20);
            eventually(() -> assertThat(recorded.data().resolve("snapshots/completed/lab/20"))
                    .exists());
        }
    }

    @Test
    void aSnapshotThatWasRequestedBeforeAForkIsNotTaken() throws IOException {
        Path request = Files.createDirectories(
                recorded.file(LedgerFile.SNAPSHOT_REQUESTS).resolve("30"));
        storeFork(recorded);

        try (GossipPeer peer = recorded.start()) {
            assertThat(peer.admin().pendingSnapshots(LAB).join()).isEmpty();
            assertThat(request).doesNotExist();
            assertThat(recorded.data().resolve("snapshots/completed/lab/30")).doesNotExist();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"VALIDATION_STOPPED", "ROLLED_BACK"})
    void readinessIgnoresAChannelThatIsOnlyReplicatedUnlessItBlocksTheOthers(Condition condition) throws IOException {
        recorded.set("peer.readiness.ignoreChannels", List.of("lab"));

        try (GossipPeer peer = startWith(condition)) {
            assertThat(names(peer.readiness().join(), condition)).isEqualTo(condition == Condition.ROLLED_BACK);
            assertThat(names(peer.health().join(), condition)).isEqualTo(condition == Condition.ROLLED_BACK);
        }
    }
}
