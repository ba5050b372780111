package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.HandmadeChannel.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.audit.Pace;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.backup.Verification;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.repair.LedgerRepair;
import dev.grapevine.ledger.repair.RepairOutcome;
import dev.grapevine.ledger.rocks.Replacement;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDBException;

/**
 * Damages each kind of file of a ledger. Each seed takes one way of damage for each kind, and three seeds in a row take all of them:
 * {@code -Ddamage.seed=N} sets the first seed, and {@code -Ddamage.seeds=N} their number.
 */
@Tag("slow")
@Tag("full")
class LedgerRepairTest {
    @TempDir
    private static Path originals;

    private static DamagedLedger original;
    private static SortedMap<String, Function<RocksLedger, Object>> questions;
    private static Map<String, Object> rightAnswers;
    private static long height;

    @TempDir
    private Path root;

    private DamagedLedger ledger;
    private final List<Long> fetched = new ArrayList<>();
    private final List<String> announced = new ArrayList<>();

    @BeforeAll
    static void create() throws IOException {
        original = DamagedLedger.create(originals.resolve("original"));
        rightAnswers = original.copyTo(originals.resolve("asked")).open(open -> {
            height = open.height();
            questions = DamagedLedger.questions(height);
            return answers(open);
        });
        assertThat(rightAnswers.get("push"))
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .hasSize(1);
    }

    @BeforeEach
    void copy() throws IOException {
        ledger = original.copyTo(root.resolve("data"));
    }

    /** Leaves out the questions that meet damage, which the ledger must then remember. */
    private static Map<String, Object> answers(RocksLedger open) {
        Map<String, Object> answers = new TreeMap<>();
        // A repair from a snapshot says itself that it has dropped the earlier history.
        open.conditions().accept(Condition.LACKS_EARLY_HISTORY, List.of(Conditions.ALL_CHAINCODES));
        questions.forEach((name, question) -> {
            try {
                answers.put(name, question.apply(open));
            } catch (LedgerException e) {
                assertThat(open.conditions().detail(Condition.DAMAGED))
                        .as(e.getMessage())
                        .isPresent();
            }
        });
        return answers;
    }

    private Block fetch(BlockSupply.Wanted wanted) throws IOException {
        Block block = DamagedLedger.parse(
                (ByteString) ((Optional<?>) rightAnswers.get("block " + wanted.number())).orElseThrow());
        assertThat(wanted.fits()).accepts(block);
        fetched.add(wanted.number());
        return block;
    }

    private RepairOutcome repair(Beginning beginning) throws IOException {
        return ledger.repair(beginning, this::fetch, Progress.announcing(announced::add));
    }

    private Path file(String kind, int index) throws IOException {
        List<Path> files = FileDamage.kindsIn(ledger.database()).get(kind);
        return files.get(Math.floorMod(index, files.size()));
    }

    private static Map<String, Object> rightAnswers(String start) {
        return Maps.filterKeys(rightAnswers, name -> name.matches("(" + start + ").*"));
    }

    static Stream<Arguments> damages() {
        List<String> kinds = Stream.concat(
                        Arrays.stream(Table.values()).map(table -> new String(table.utf8(), StandardCharsets.UTF_8)),
                        Stream.of("blob", "log", "MANIFEST", "CURRENT", "OPTIONS", "height"))
                .toList();
        List<FileDamage> ways = List.of(FileDamage.values());
        long first = Long.getLong("damage.seed", 0);
        return LongStream.range(first, first + Long.getLong("damage.seeds", 1))
                .boxed()
                .flatMap(seed -> kinds.stream()
                        .map(kind -> Arguments.of(
                                kind, ways.get(Math.floorMod(seed + kinds.indexOf(kind), ways.size())), seed)));
    }

    @ParameterizedTest(name = "{0} {1}, seed {2}")
    @MethodSource("damages")
    void neverAnswersWronglyKeepsAGoodBackupAndIsRepaired(String kind, FileDamage damage, long seed)
            throws IOException {
        Random random = new Random(new SplittableRandom(seed * 1000 + kind.hashCode()).nextLong());
        damage.apply(
                kind.equals("height") ? ledger.database().resolveSibling(kind) : file(kind, random.nextInt()), random);

        try {
            ledger.backUp();
        } catch (OperationRefusedException e) {
            assertThat(e).hasMessageContaining("has a damaged ledger");
        }
        assertThat(new Verification(ledger.backups(), ledger.backups().newest(Optional.empty())).run(Progress.NONE))
                .hasSize(1);
        try {
            assertThat(rightAnswers).containsAllEntriesOf(ledger.open(LedgerRepairTest::answers));
        } catch (LedgerException e) {
            assertThat(e.damage()).as(e.getMessage()).isPresent();
        }

        RepairOutcome outcome = repair(Beginning.GENESIS);

        assertThat(outcome.height()).isEqualTo(height);
        assertThat(outcome.changesResults()).isFalse();
        assertThat(outcome.dropped()).isEmpty();
        assertThat(outcome.privateData().audit().getLost()).isZero();
        assertThat(outcome.rebuilt())
                .isEqualTo(!Set.of("CURRENT", "OPTIONS", "height").contains(kind));
        if (!Set.of("blob", "log").contains(kind)) {
            assertThat(fetched).isEmpty();
        }
        // Every current value has two rows, so only the WAL can take both. A push, or a write set that is overwritten,
        // has one row.
        String certain = switch (kind) {
            case "log" -> "block|index|state|history|push";
            case "transient" -> "block|index|state|history|secret|write";
            case "private-sets" -> "block|index|state|history|secret|push";
            default -> "";
        };
        ledger.open(open -> {
            Map<String, Object> answers = answers(open);
            assertThat(answers).containsAllEntriesOf(rightAnswers(certain));
            assertThat(open.conditions().detail(Condition.DAMAGED)).isEmpty();
            assertThat(outcome.transientStoreInDoubt() || answers.get("push").equals(rightAnswers.get("push")))
                    .as("a lost push is reported")
                    .isTrue();
            pullMissingSets(open, outcome);
            assertThat(answers(open)).containsAllEntriesOf(rightAnswers(kind.equals("transient") ? certain : ""));
            return assertThat(open.audit().run(new Pace(0, Progress.NONE))).hasSize(0);
        });
    }

    /** Another member has the write sets that the original had. */
    private static void pullMissingSets(RocksLedger open, RepairOutcome outcome) {
        for (SetId set : outcome.privateData().someMissing()) {
            if (((Optional<?>) rightAnswers.get("write set " + set.block())).orElse(null) instanceof ByteString bytes) {
                Map<SetId, Receipt> receipts = PrivateDataChannel.await(done ->
                        open.privateData().orElseThrow().offer(Map.of(set, List.of(bytes)), ByteString.EMPTY, done));
                assertThat(receipts).containsEntry(set, Receipt.TAKEN);
            }
        }
    }

    private static void zeroPage(Path file, int page) throws IOException {
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.WRITE)) {
            open.write(ByteBuffer.allocate(4096), page * 4096L);
        }
    }

    @Test
    void fetchesOnlyTheBlocksOnADamagedPageAndSaysSoFirst() throws IOException {
        zeroPage(file("blob", 0), 6);

        RepairOutcome outcome = repair(Beginning.GENESIS);

        assertThat(fetched).hasSizeBetween(1, 3);
        assertThat(outcome.fetchedBlocks()).isEqualTo(fetched.size());
        assertThat(outcome.transientStoreInDoubt()).isFalse();
        assertThat(announced)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("handmade is damaged: "),
                        line -> assertThat(line)
                                .startsWith("handmade will be rebuilt from its genesis block up to height " + height));
        assertThat(outcome.privateData().someMissing()).map(SetId::block).containsExactly(4L);
        assertThat(DatabaseFiles.read(ledger.database()).values())
                .noneMatch(text -> text.contains(DamagedLedger.PURGED));
    }

    @Test
    void findsWriteSetsInATableThatNoLongerOpens() throws IOException {
        Path sets = file("private-sets", 0);
        Files.delete(file("private-keys", 0));
        Files.write(sets, Arrays.copyOf(Files.readAllBytes(sets), (int) Files.size(sets) - 60));

        repair(Beginning.GENESIS);

        assertThat(ledger.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
    }

    @Test
    void leavesADamagedWalAsItIsAndKeepsTheRecordsBehindTheDamage() throws IOException {
        Path log = file("log", -1);
        zeroPage(log, 1);
        byte[] damaged = Files.readAllBytes(log);
        assertThatThrownBy(() -> ledger.open(open -> open)).hasMessageContaining("synced writes are lost");
        assertThat(log).hasBinaryContent(damaged);

        repair(Beginning.GENESIS);

        assertThat(ledger.open(LedgerRepairTest::answers)).containsAllEntriesOf(rightAnswers("secret k11"));
    }

    @Test
    void noticesThatAnAcknowledgedPushIsLostWithTheEndOfTheWal() throws IOException {
        try (PrivateDataChannel channel =
                new PrivateDataChannel(ledger.database().getParent(), 1000)) {
            channel.push("last", "ours", PrivateDataChannel.SECRET.toByteString());
        }
        Files.write(file("log", -1), new byte[0]);

        assertThatThrownBy(() -> ledger.open(open -> open)).hasMessageContaining("synced writes are lost");
        assertThat(repair(Beginning.GENESIS).transientStoreInDoubt()).isTrue();
    }

    @Test
    void changesNothingIfABlockCannotBeFetched() throws IOException {
        zeroPage(file("blob", 0), 6);
        Path blob = file("blob", 0);

        assertThatThrownBy(() -> ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE))
                .hasMessageMatching(
                        "block \\d+ is damaged or lost, and cannot be fetched: this command calls no other node.*");

        assertThat(blob).exists();
        assertThat(ledger.database().resolveSibling("repair")).doesNotExist();
        assertThat(ledger.database().resolveSibling("damaged")).exists();

        ledger.repair(Beginning.GENESIS, this::fetch, Progress.NONE);
        assertThat(ledger.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
    }

    @Test
    void blocksEndorsementIfTheNewestBlocksCannotBeFetched() throws IOException {
        Files.delete(file("log", -1));

        RepairOutcome outcome = ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE);

        assertThat(outcome.height()).isEqualTo(height - 2);
        assertThat(ledger.open(RocksLedger::preResetHeight)).isEqualTo(height);
    }

    /** The directory is copied as a kill would leave it: while the new database is built, and after each step of the exchange. */
    @Test
    void canBeKilledAtEveryStep() throws IOException {
        Files.delete(file("state", 0));
        Path channel = ledger.database().getParent();
        DamagedLedger building = new DamagedLedger(root.resolve("building"));
        ledger.repair(Beginning.GENESIS, this::fetch, status -> {
            if (status.startsWith("validated 0")) {
                assertThatCode(() -> ledger.copyTo(building.data())).doesNotThrowAnyException();
            }
        });
        Files.createDirectory(channel.resolve("repaired"));
        DamagedLedger exchanged = ledger.copyTo(root.resolve("exchanged"));
        Files.move(ledger.database(), channel.resolve("repaired/chain"));
        DamagedLedger between = ledger.copyTo(root.resolve("between"));
        Files.move(channel.resolve("replaced-1"), ledger.database());

        assertThat(building.repair(Beginning.GENESIS, this::fetch, Progress.NONE)
                        .rebuilt())
                .isTrue();
        for (DamagedLedger killed : List.of(building, ledger, between, exchanged)) {
            assertThat(killed.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
            assertThat(Replacement.of(killed.database()).replaced()).hasSize(1);
        }
    }

    private void pruneAndDamage() throws IOException {
        ledger.open(open -> open.pruner().prune(height - 1, Optional.empty(), Progress.NONE));
        Files.delete(file("state", 0));
    }

    @Test
    void repairsAPrunedLedgerOnlyFromASnapshotOrABackup() throws IOException {
        pruneAndDamage();

        assertThatThrownBy(() -> repair(Beginning.GENESIS))
                .hasMessageContainingAll("was pruned", "--backup", "--snapshot");
        RepairOutcome outcome = repair(Beginning.snapshot(NAME, ledger.snapshot()));

        assertThat(outcome.first()).isEqualTo(height - 2);
        assertThat(outcome.dropped()).contains("the key history before block " + (height - 2) + " is gone");
        assertThat(ledger.open(LedgerRepairTest::answers)).containsAllEntriesOf(rightAnswers("state|secret|push"));
    }

    @Test
    void namesTheBlocksThatARepairFromASnapshotDrops() throws IOException {
        Files.delete(file("state", 0));

        assertThat(repair(Beginning.snapshot(NAME, ledger.snapshot())).dropped())
                .contains("blocks 0 to %d and the key history before block %d are gone"
                        .formatted(height - 3, height - 2));
    }

    @Test
    void keepsThePrivateDataThatIsNewerThanTheBackup() throws IOException {
        pruneAndDamage();

        assertThat(repair(Beginning.backup(NAME, ledger.backups(), 0)).dropped())
                .isEmpty();

        assertThat(ledger.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
    }

    @Test
    void refusesToRepairAsAnotherOrganisation() throws IOException {
        Files.delete(file("state", 0));
        ValidationSettings wrong = new ValidationSettings(
                StateDatabase.LEVELDB,
                SignatureProvider.fastest(),
                Runnable::run,
                new PrivateDataSettings(new MspId("SampleOrg"), 1000));

        assertThatThrownBy(() -> new LedgerRepair(NAME, ledger.database(), wrong, this::fetch)
                        .run(Beginning.GENESIS, Long.MAX_VALUE, Progress.NONE))
                .hasMessageStartingWith("peer.localMspId is SampleOrg");

        ledger.repair(Beginning.GENESIS, this::fetch, Progress.NONE);
        assertThat(ledger.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"history", "blob", "MANIFEST", "CURRENT"})
    void anAuditFindsWhatAnOpenLedgerHasLostAndBackupsAreRefusedAfterARestart(String kind) throws IOException {
        ledger.open(open -> {
            assertThat(answers(open)).isEqualTo(rightAnswers);
            open.audit().state().chain().run(LedgerRepairTest::stopCompactingTheHistory);
            Files.write(file(kind, 0), new byte[10]);
            return assertThat(open.audit().run(new Pace(0, Progress.NONE))).hasSize(1);
        });

        assertThatThrownBy(ledger::backUp).hasMessageContaining("has a damaged ledger");
    }

    /** A compaction that has already read a table would replace it, and the damage with it. */
    private static void stopCompactingTheHistory(RocksTables tables) throws RocksDBException {
        tables.db()
                .setOptions(
                        tables.of(Table.HISTORY),
                        MutableColumnFamilyOptions.builder()
                                .setDisableAutoCompactions(true)
                                .build());
        // The pause returns when the running compactions have ended.
        tables.db().pauseBackgroundWork();
        tables.db().continueBackgroundWork();
    }

    @Test
    void anAuditComparesPrivateDataWithItsHashes() throws IOException {
        try (PrivateDataChannel channel =
                new PrivateDataChannel(ledger.database().getParent(), 1000)) {
            byte[] key = PrivateRows.set(new SetId(new Height(5, 0), PrivateDataChannel.space("ours")));
            channel.chain.write((open, batch) -> batch.put(
                    open.of(Table.PRIVATE_SETS),
                    key,
                    PrivateDataChannel.set("k0", "wrong").toByteArray()));
            channel.chain.sync();
        }

        assertThat(ledger.<List<String>>open(open -> open.audit().run(new Pace(0, Progress.NONE))))
                .singleElement()
                .asString()
                .startsWith("a private write set of transaction 5:0");
        repair(Beginning.GENESIS);
        assertThat(ledger.open(LedgerRepairTest::answers)).isEqualTo(rightAnswers);
    }

    @Test
    void aBackupOfAnOpenLedgerNoticesADamagedWalWhichAnAuditMends() throws IOException {
        try (LedgerDirectory ledgers = ledger.directory();
                RocksLedger open = ledgers.open(NAME, new VirtualTime(1).newNode(), DamagedLedger.SETTINGS)) {
            PrivateWriteSet push = new PrivateWriteSet(
                    ByteString.copyFromUtf8("last"),
                    PrivateDataChannel.space("ours"),
                    PrivateDataChannel.SECRET.toByteString(),
                    0,
                    Optional.empty());
            PrivateDataChannel.<Verdict<Kept>>await(
                    done -> open.privateData().orElseThrow().keepEndorsed(push, done));
            Files.write(file("log", -1), new byte[0]);
            PeerBackup backup = new PeerBackup(ledger.data(), ledgers, ledger.backups(), 1, (name, conditions) -> {});

            assertThatThrownBy(() -> backup.ofRunning(Optional.empty(), any -> Optional.of(open), Progress.NONE))
                    .hasMessageContaining("synced writes are lost");
            assertThat(open.conditions().detail(Condition.DAMAGED)).isPresent();

            assertThat(open.audit().run(new Pace(0, Progress.NONE))).isEmpty();
            assertThat(backup.ofRunning(Optional.empty(), any -> Optional.of(open), Progress.NONE)
                            .manifest()
                            .number())
                    .isEqualTo(2);
        }
    }
}
