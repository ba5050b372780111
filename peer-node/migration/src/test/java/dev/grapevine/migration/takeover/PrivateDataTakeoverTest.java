package dev.grapevine.migration.takeover;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.OldCopies;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.migration.takeover.PrivateDataTakeover.Summary;
import dev.grapevine.migration.takeover.RenewedKeys.Renewed;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.CollectionPolicyConfig;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer of Org1 imports the private data of the Go peer that it replaces. */
@Tag("slow")
@Tag("full")
class PrivateDataTakeoverTest {
    private static final String ORG1 = "Org1MSP";
    private static final String ORG2 = "Org2MSP";
    private static final Space PRICES = new Space(copyFromUtf8("basic"), copyFromUtf8("prices"));

    @TempDir
    private Path folder;

    private final HandmadeChannel channel = new HandmadeChannel();
    private final EventLoop loop = new EventLoop("loop", Runnable::run, Throwable::printStackTrace);
    private final Map<ByteString, ByteString> committed = new HashMap<>();
    private final Map<ByteString, ByteString> uncommitted = new HashMap<>();
    private final CompletableFuture<Void> scanMayGoOn = new CompletableFuture<>();
    private final CompletableFuture<Void> firstLook = new CompletableFuture<>();
    private final Executor threads = task -> new Thread(() -> {
                task.run();
                firstLook.complete(null);
            })
            .start();
    private LedgerDirectory ledgers;
    private RocksLedger ledger;
    private ChannelPrivateData data;
    private int definitions;
    private int blocksToLive;

    @BeforeEach
    void open() throws IOException {
        Files.createDirectories(folder.resolve("ledgersData/chains/chains/handmade"));
        ledgers = LedgerDirectory.open(folder.resolve("ledgers"), Meters.NONE);
        ledgers.create(HandmadeChannel.NAME, channel.genesis().toByteString());
        openLedger();
    }

    private void openLedger() {
        ledger = ledgers.open(
                HandmadeChannel.NAME,
                loop,
                new ValidationSettings(
                        StateDatabase.LEVELDB,
                        SignatureProvider.fastest(),
                        ForkJoinPool.commonPool(),
                        new PrivateDataSettings(new MspId(ORG1), 1000)));
        data = ledger.privateData().orElseThrow();
    }

    @AfterEach
    void close() {
        scanMayGoOn.complete(null);
        ledger.close();
        ledgers.close();
        loop.close();
    }

    @Test
    @Provokes("scanning")
    void importsTheOldSetsOfACollectionThatItsOrganisationJoinedLateHoweverSlowTheScanIs() throws IOException {
        define(ORG2);
        commit("early", true);
        commit("lost", false);
        holdTheScan();
        define(ORG1, ORG2);
        commit("late", true);

        CompletableFuture<Summary> summary = takeOver();
        firstLook.join();
        assertThat(ledger.conditions().active())
                .map(ActiveCondition::condition)
                .containsExactly(Condition.IMPORTING, Condition.SCANNING);
        assertRaised(
                "scanning",
                ledger.conditions()
                        .active()
                        .flatMap(active -> active.toFinding().stream())
                        .toList());
        scanMayGoOn.complete(null);

        assertThat(summary.join()).isEqualTo(new Summary(2, 0, 1, 0));
        assertThat(ledger.conditions().active()).isEmpty();
        assertThat(Stream.of("early", "lost", "late")
                        .filter(key -> data.value(PRICES, copyFromUtf8(key)).isPresent()))
                .containsExactly("early", "late");
    }

    @Test
    void importsAValueThatHasOutlivedItsWriteSetFromTheStateDatabase() throws IOException {
        outlive("renewed");
        ByteString value = write("renewed", 10).getWrites(0).getValue();
        LevelDbLog.write(
                folder.resolve("ledgersData/stateLeveldb"),
                Map.of(
                        copyFromUtf8("handmade\0dbasic$$pprices\0renewed"), Fields.serialise(2, value),
                        copyFromUtf8("handmade\0dbasic$$pprices\0deleted"), Fields.serialise(2, value)));

        assertThat(takeOver().join().lostValues()).isZero();

        assertThat(data.value(PRICES, copyFromUtf8("renewed")).map(StateEntry::value))
                .contains(value);
        assertThat(data.audit(bytes -> {}).getErased()).isZero();
    }

    @Test
    void findsSuchAValueInAnExpiredWriteSetThatTheGoPeerHasNotDeletedYet() throws IOException {
        store(outlive("renewed"), write("renewed", 10));

        assertThat(takeOver().join().lostValues()).isZero();

        assertThat(data.value(PRICES, copyFromUtf8("renewed"))).isPresent();
    }

    @Test
    void reportsSuchAValueAsLostIfOnlyACouchDbHasItAndThatIsKnownBeforehand() throws IOException {
        Height written = outlive("renewed");
        GoBlockFile blocks = new GoBlockFile(folder, "handmade", channel.genesis());
        for (ByteString block : ledger.chain().blocks(1, ledger.height() - 1, Long.MAX_VALUE)) {
            blocks.write(Block.parseFrom(block));
        }
        var key = new RenewedKeys.Key(PRICES, Sha256.of(copyFromUtf8("renewed")));
        var renewed = new Renewed(key, written.block() + 3);

        assertThat(renewedKeys(ledger.height(), ORG1)).containsExactly(renewed);
        assertThat(renewedKeys(ledger.height(), "Org3MSP")).isEmpty();
        assertThat(renewedKeys(written.block() + 2, ORG1)).isEmpty();
        assertThat(takeOver().join().lostValues()).isOne();
    }

    private List<Renewed> renewedKeys(long height, String organisation) throws IOException {
        return RenewedKeys.find(
                new GoPeerSurvey(folder, folder), HandmadeChannel.NAME, height, new MspId(organisation));
    }

    /** Returns the place of the key's write set, which has expired. */
    private Height outlive(String key) {
        blocksToLive = 2;
        define(ORG1, ORG2);
        Height written = commit(key, false);
        KVRWSet renewal = KVRWSet.newBuilder()
                .addMetadataWrites(KVMetadataWrite.newBuilder().setKey(key))
                .build();
        ChaincodeChanges changes = ChaincodeChanges.of("basic").writePrivate("prices", renewal);
        changes.hashes("prices").addMetadataWritesBuilder().setKeyHash(Sha256.of(copyFromUtf8(key)));
        commit("other", true);
        store(append(channel.endorsed("basic", changes)), renewal);
        commit("other", true);
        return written;
    }

    @Test
    void importsWhatFollowsADamagedTable() throws IOException {
        define(ORG1, ORG2);
        commit("lost", false);
        commit("intact", true);
        // The footer has LevelDB's magic number, and names an index block with a wrong checksum.
        Files.write(
                Files.createDirectories(folder.resolve("ledgersData/pvtdataStore"))
                        .resolve("000000.ldb"),
                ByteString.fromHex("00".repeat(100) + "57fb808b247547db").toByteArray());

        Summary summary = takeOver().join();

        assertThat(summary.committed()).isOne();
        assertThat(summary.missing()).isOne();
    }

    /** The copy of the blocks has stopped at a damaged one, and the rest comes from the network. */
    @Test
    void waitsForBlocksThatTheGoPeerHadPrivateDataOf() throws IOException {
        define(ORG1, ORG2);
        store(Height.ofBlock(ledger.height()), write("later", 10));

        CompletableFuture<Summary> summary = takeOver();
        firstLook.join();
        commit("later", false);

        assertThat(summary.join()).isEqualTo(new Summary(1, 0, 0, 0));
    }

    @Test
    void stillWaitsForThoseBlocksAfterARestart() throws IOException {
        define(ORG1, ORG2);
        store(Height.ofBlock(ledger.height()), write("later", 10));
        while (ledger.conditions().has(Condition.SCANNING)) {
            Thread.onSpinWait();
        }
        CompletableFuture<Summary> interrupted = takeOver();
        firstLook.join();
        ledger.close();
        assertThatThrownBy(interrupted::join).hasMessageContaining("closed");
        openLedger();

        CompletableFuture<Boolean> looked = new CompletableFuture<>();
        CompletableFuture<Summary> summary = PrivateDataTakeover.start(
                folder,
                ledger,
                loop,
                task -> threads.execute(() -> {
                    task.run();
                    looked.complete(true);
                }));
        looked.join();
        commit("later", false);

        assertThat(summary.join()).isEqualTo(new Summary(1, 0, 0, 0));
    }

    @Test
    void aRangeQueryFailsUntilTheGoPeersValuesAreImported() throws IOException {
        define(ORG2);
        commit("early", true);
        holdTheScan();
        define(ORG1, ORG2);

        CompletableFuture<Summary> summary = takeOver();
        assertThatThrownBy(this::prices).hasMessageStartingWith(Simulator.NOT_AVAILABLE);
        scanMayGoOn.complete(null);

        assertThat(summary.join().committed()).isOne();
        assertThat(prices()).hasSize(1);
    }

    private List<KeyedEntry> prices() {
        try (LedgerMoment moment = ledger.moment();
                KeyCursor keys = moment.scanPrivate(PRICES, ByteString.EMPTY, ByteString.EMPTY)) {
            return keys.take(10, Long.MAX_VALUE);
        }
    }

    @Test
    void aSetThatTheScanHasYetToListIsNotReportedAsTaken() {
        define(ORG2);
        Height place = commit("early", false);
        holdTheScan();
        define(ORG1, ORG2);

        CompletableFuture<Map<SetId, Receipt>> receipts = new CompletableFuture<>();
        data.offer(
                Map.of(new SetId(place, PRICES), List.of(write("early", 10).toByteString())),
                ByteString.EMPTY,
                (result, failure) -> receipts.complete(result));

        assertThat(receipts.join().values()).containsExactly(Receipt.TOO_EARLY);
    }

    @Test
    void importsMoreUncommittedSetsThanAnotherPeerMayPushAndImportsThemOnce() throws IOException {
        define(ORG1, ORG2);
        List<String> transactions = List.of("t1", "t2", "t3", "t4", "t5");
        transactions.forEach(transaction -> endorse(transaction, write(transaction, 13 << 20)));

        assertThat(takeOver().join()).isEqualTo(new Summary(0, 5, 0, 0));

        assertThat(transactions).allMatch(this::isInTheTransientStore);
        assertThat(PrivateDataTakeover.start(folder, ledger, loop, threads).join())
                .isEqualTo(new Summary(0, 0, 0, 0));
    }

    @Test
    void aLaterStartRecoversALostValueFromRestoredFiles() throws IOException {
        outlive("renewed");
        assertThat(takeOver().join().lostValues()).isOne();
        LevelDbLog.write(
                folder.resolve("ledgersData/stateLeveldb"),
                Map.of(
                        copyFromUtf8("handmade\0dbasic$$pprices\0renewed"),
                        Fields.serialise(2, write("renewed", 10).getWrites(0).getValue())));

        assertThat(restart().lostValues()).isZero();
    }

    @Test
    void aLaterStartReadsNothingOfTheGoPeerUntilTheStateIsDropped() throws IOException {
        define(ORG1, ORG2);
        commit("missing", true);
        Map<ByteString, ByteString> withheld = Map.copyOf(committed);
        committed.clear();
        assertThat(takeOver().join().missing()).isOne();
        // The mark is rewritten, as if the files had had this write set all along.
        LevelDbLog.write(folder.resolve("ledgersData/pvtdataStore"), withheld);
        Files.writeString(
                LedgerFile.IMPORTED_PRIVATE_FILES.in(folder, HandmadeChannel.NAME),
                new GoPeerFolder(folder).privateFiles());

        assertThat(restart()).isEqualTo(new Summary(0, 0, 1, 0));

        ledger.close();
        // The offline commands keep no private data.
        ledgers.clearState(
                HandmadeChannel.NAME,
                new ValidationSettings(StateDatabase.LEVELDB, SignatureProvider.fastest(), Runnable::run));
        assertThat(restart()).isEqualTo(new Summary(1, 0, 0, 0));
    }

    @Test
    void aLaterStartImportsTheOldSetsOfACollectionThatItsOrganisationHasJoinedSince() throws IOException {
        define(ORG2);
        commit("early", true);
        assertThat(takeOver().join()).isEqualTo(new Summary(0, 0, 0, 0));
        define(ORG1, ORG2);

        assertThat(restart()).isEqualTo(new Summary(1, 0, 0, 0));
    }

    @Test
    void aLaterStartImportsWhatWasUnreadable() throws IOException {
        define(ORG1, ORG2);
        commit("first", true);
        store(commit("large", false), write("padding", 100_000));
        LevelDbLog.write(folder.resolve("ledgersData/pvtdataStore"), committed);
        Path log = LevelDbFiles.withEntries(folder.resolve("ledgersData/pvtdataStore"))
                .get(0);
        byte[] intact = Files.readAllBytes(log);
        byte[] damaged = intact.clone();
        damaged[20] ^= 1;
        Files.write(log, damaged);
        assertThat(PrivateDataTakeover.start(folder, ledger, loop, threads)
                        .join()
                        .missing())
                .isEqualTo(2);
        Files.write(log, intact);

        assertThat(restart()).isEqualTo(new Summary(1, 0, 1, 0));
    }

    private Summary restart() {
        ledger.close();
        openLedger();
        return PrivateDataTakeover.start(folder, ledger, loop, threads).join();
    }

    @Test
    void importsTheTransientStoreAgainAfterTheGoPeerHasRunAgain() throws IOException {
        define(ORG1, ORG2);
        endorse("first", write("key", 10));
        assertThat(takeOver().join()).isEqualTo(new Summary(0, 1, 0, 0));

        endorse("second", write("key", 10));
        commit("between", true);

        assertThat(takeOver().join()).isEqualTo(new Summary(1, 1, 0, 0));
        assertThat(isInTheTransientStore("second")).isTrue();
    }

    /** A Go peer that endorses for a collection of other organisations holds the only copy until a member asks for it. */
    @Test
    void importsUncommittedSetsOfOtherOrganisationsCollections() throws IOException {
        define(ORG2);
        endorse("foreign", write("key", 10));

        assertThat(takeOver().join()).isEqualTo(new Summary(0, 1, 0, 0));

        assertThat(isInTheTransientStore("foreign")).isTrue();
    }

    private void purge(String key) {
        KVRWSet deletion = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey(key).setIsDelete(true))
                .build();
        ChaincodeChanges changes = ChaincodeChanges.of("basic").writePrivate("prices", deletion);
        changes.hashes("prices").getHashedWritesBuilder(0).setIsPurge(true);
        append(channel.endorsed("basic", changes));
    }

    private Optional<String> eraseGoPeer() throws IOException {
        return new GoPeerErasure(
                        folder,
                        HandmadeChannel.NAME,
                        name -> Optional.of(ledger).filter(any -> name.equals(HandmadeChannel.NAME)))
                .erase(new OldCopies.Purges(ledger.height(), OldCopies.Order.SCHEDULED, false)).obstacles().stream()
                        .findFirst();
    }

    private List<Path> goPeersPrivateFiles() throws IOException {
        List<Path> files = new ArrayList<>(LevelDbFiles.withEntries(folder.resolve("ledgersData/pvtdataStore")));
        files.addAll(LevelDbFiles.withEntries(folder.resolve("transientstore")));
        return files;
    }

    @ParameterizedTest
    @ValueSource(strings = {"committed", "uncommitted"})
    void theGoPeersLedgersStayUntilAKeyThatTheyHoldIsPurged(String key) throws IOException {
        define(ORG1, ORG2);
        commit("committed", true);
        commit("kept", true);
        endorse("pending", write("uncommitted", 10));
        takeOver().join();

        purge("unknown to the Go peer");
        assertThat(eraseGoPeer()).isEmpty();
        assertThat(goPeersPrivateFiles()).hasSize(2);

        Path snapshot = Files.createDirectories(folder.resolve("ledgersData/snapshots/completed"));
        purge(key);
        assertThat(eraseGoPeer()).isEmpty();
        assertThat(goPeersPrivateFiles()).isEmpty();
        assertThat(new GoPeerFolder(folder).channels()).isEmpty();
        assertThat(snapshot).exists();
        assertThat(data.value(PRICES, copyFromUtf8("kept"))).isPresent();
    }

    @Test
    void theGoPeersLedgersStayWhileTheyMayHaveTheOnlyCopyOfOtherData() throws IOException {
        define(ORG1, ORG2);
        commit("purged", true);
        takeOver().join();
        purge("purged");
        Files.createDirectories(folder.resolve("ledgersData/chains/chains/paused"));

        assertThat(eraseGoPeer()).get(STRING).contains("would lose channel paused, which is not open");
        assertThat(goPeersPrivateFiles()).isNotEmpty();
    }

    private CompletableFuture<Summary> takeOver() throws IOException {
        LevelDbLog.write(folder.resolve("ledgersData/pvtdataStore"), committed);
        LevelDbLog.write(folder.resolve("transientstore"), uncommitted);
        return PrivateDataTakeover.start(folder, ledger, loop, threads);
    }

    /** Occupies the thread that scans, which tells the listeners when the scan for another collection has ended. */
    private void holdTheScan() {
        CompletableFuture<Void> held = new CompletableFuture<>();
        Runnable unused = data.listen(new PrivateDataListener() {
            @Override
            public void listChanged() {
                if (Thread.currentThread().getName().startsWith("ledger-upkeep")) {
                    held.complete(null);
                    scanMayGoOn.join();
                }
            }
        });
        define("other", 1, List.of(ORG2));
        define("other", 2, List.of(ORG1, ORG2));
        held.join();
    }

    private void define(String... members) {
        define("basic", ++definitions, List.of(members));
    }

    private void define(String chaincode, int sequence, List<String> members) {
        CollectionPolicyConfig.Builder policy = CollectionPolicyConfig.newBuilder()
                .setSignaturePolicy(SignaturePolicy.outOf(
                        1,
                        members.stream()
                                .map(member -> SignaturePolicy.role(member, MSPRoleType.MEMBER))
                                .toList()));
        append(channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                DefinitionChanges.define(
                        chaincode,
                        sequence,
                        HandmadeChannel.MAJORITY.toByteString(),
                        Policies.collections(Policies.collection("prices")
                                .setMemberOrgsPolicy(policy)
                                .setBlockToLive(blocksToLive)))));
    }

    private static KVRWSet write(String key, int bytes) {
        return KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey(key).setValue(ByteString.copyFrom(new byte[bytes])))
                .build();
    }

    private static CollectionPvtReadWriteSet ofPrices(KVRWSet set) {
        return CollectionPvtReadWriteSet.newBuilder()
                .setCollectionName("prices")
                .setRwset(set.toByteString())
                .build();
    }

    private Height commit(String key, boolean goPeerHasIt) {
        KVRWSet set = write(key, 10);
        Height place =
                append(channel.endorsed("basic", ChaincodeChanges.of("basic").writePrivate("prices", set)));
        if (goPeerHasIt) {
            store(place, set);
        }
        return place;
    }

    private void store(Height place, KVRWSet set) {
        committed.put(
                copyFromUtf8("handmade\0\2").concat(place.toBytes()).concat(copyFromUtf8("basic\0prices")),
                ofPrices(set).toByteString());
    }

    private void endorse(String transaction, KVRWSet set) {
        TxPvtReadWriteSetWithConfigInfo.Builder entry = TxPvtReadWriteSetWithConfigInfo.newBuilder();
        entry.getPvtRwsetBuilder().addNsPvtRwsetBuilder().setNamespace("basic").addCollectionPvtRwset(ofPrices(set));
        uncommitted.put(
                copyFromUtf8("handmade\0P\0" + transaction + "\0uuid\0\1\2"),
                copyFromUtf8("\0").concat(entry.build().toByteString()));
    }

    private boolean isInTheTransientStore(String transaction) {
        PvtDataDigest digest = PvtDataDigest.newBuilder()
                .setTxId(transaction)
                .setNamespace("basic")
                .setCollection("prices")
                .setBlockSeq(ledger.height())
                .build();
        return data.find(List.of(digest), members -> true, Long.MAX_VALUE).stream()
                .anyMatch(element -> element.getPayloadCount() == 1);
    }

    private Height append(Envelope transaction) {
        long number = ledger.height();
        BlockData transactions =
                BlockData.newBuilder().addData(transaction.toByteString()).build();
        Block block = Block.newBuilder()
                .setHeader(BlockHeader.newBuilder()
                        .setNumber(number)
                        .setPreviousHash(ledger.lastHash())
                        .setDataHash(Sha256.of(transactions.getData(0))))
                .setData(transactions)
                .build();
        CompletableFuture<Optional<Throwable>> appended = new CompletableFuture<>();
        ledger.append(
                new TestChain(HandmadeChannel.NAME).signed(block),
                failure -> appended.complete(Optional.ofNullable(failure)));
        assertThat(appended.join()).isEmpty();
        while (ledger.validatedHeight() <= number) {
            Thread.onSpinWait();
        }
        return Height.ofBlock(number);
    }
}
