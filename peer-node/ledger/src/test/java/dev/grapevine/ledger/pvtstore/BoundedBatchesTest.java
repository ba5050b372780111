package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.purging;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.FileDamage;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.repair.Beginning;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No batch grows with the private data, and a ledger that stops between two batches loses nothing. */
@Tag("slow")
@Tag("full")
class BoundedBatchesTest {
    private static final int DOCUMENTS = 14;

    @TempDir
    private Path root;

    private DamagedLedger ledger;
    private PrivateDataChannel channel;
    private long largestBatch;
    private int writesLeft;
    private int openings;

    @BeforeEach
    void open() throws IOException {
        ledger = new DamagedLedger(root);
        writesLeft = Integer.MAX_VALUE;
        channel = new PrivateDataChannel(
                        Files.createDirectories(ledger.database().getParent()), 1000)
                .skipping(100 * openings++);
        channel.store.register(write -> {
            largestBatch = Math.max(largestBatch, write.batch().getDataSize());
            if (writesLeft-- <= 0) {
                throw new IllegalStateException("the peer stops");
            }
        });
    }

    @AfterEach
    void close() {
        channel.chain.sync();
        channel.close();
    }

    private void restart(boolean repairs) throws IOException {
        channel.chain.run(RocksTables::flush);
        close();
        if (repairs) {
            Files.delete(FileDamage.kindsIn(ledger.database()).get("state").get(0));
            assertThat(ledger.repair(Beginning.GENESIS, BlockSupply.NONE, Progress.NONE)
                            .rebuilt())
                    .isTrue();
        }
        open();
    }

    private static String document(int number) {
        return Character.toString('a' + number).repeat(1_000_000);
    }

    private static KVRWSet filing(int number) {
        return set("customer", "name " + number, "document" + number, document(number));
    }

    private List<Height> fileOneByOne() {
        return IntStream.range(0, DOCUMENTS)
                .mapToObj(number -> channel.write("ours", filing(number)))
                .toList();
    }

    private Envelope[] pushAll(String collection) {
        return IntStream.range(0, DOCUMENTS)
                .mapToObj(number -> {
                    Proposed transaction = channel.propose(basic().writePrivate(collection, filing(number)));
                    channel.push(transaction.id(), collection, filing(number).toByteString());
                    return transaction.envelope();
                })
                .toArray(Envelope[]::new);
    }

    private void assertHasTheDocuments(String collection) {
        assertThat(IntStream.range(0, DOCUMENTS))
                .allMatch(
                        number -> channel.read(collection, "document" + number).startsWith(document(number)));
        assertThat(channel.missing()).isEmpty();
        assertThat(channel.data.audit(bytes -> {}).getLost()).isZero();
        assertThat(transientRows()).isZero();
    }

    private int transientRows() {
        return channel.chain.use(
                open -> TableRows.keys(open, Table.TRANSIENT, new byte[0]).size());
    }

    /** Backups, the hand-back and repairs read the same rows as these calls. */
    private void assertIsPurged(List<Height> places) throws Exception {
        assertThat(channel.read("ours", "customer")).isEmpty();
        for (int number = 0; number < DOCUMENTS; number++) {
            assertThat(channel.given("ours", places.get(number)).orElseThrow().getWritesList())
                    .map(KVWrite::getKey)
                    .containsExactly("document" + number);
        }
        assertThat(places)
                .noneMatch(place -> channel.data
                        .forClient(place.block(), policy -> true, true)
                        .get(place.transaction())
                        .toByteString()
                        .toString(StandardCharsets.ISO_8859_1)
                        .contains("customer"));
        assertThat(new HeldSets(HandmadeChannel.NAME, channel.chain).readCommitted(0, whole -> {}))
                .as("trimmed write sets, with that of the purge")
                .isEqualTo(DOCUMENTS + 1);
        assertHasTheDocuments("ours");
    }

    @Test
    void aPurgeTrimsTheWriteSetsInSlices() throws Exception {
        List<Height> places = fileOneByOne();

        channel.purge("ours", "customer");

        assertThat(largestBatch).isLessThan(5 << 20);
        assertIsPurged(places);
        channel.pass(Duration.ofMinutes(61));
        assertThat(DatabaseFiles.read(root).values().stream()
                        .filter(file -> file.contains("customer"))
                        .count())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "3, false", "2, true"})
    void anInterruptedPurgeIsCompletedWithItsBlock(int batches, boolean repairs) throws Exception {
        List<Height> places = fileOneByOne();
        Proposed purge = channel.propose(purging("ours", set("customer", ""), "customer"));
        writesLeft = batches;
        assertThatThrownBy(() -> channel.commit(purge)).hasMessage("the peer stops");

        restart(repairs);
        channel.commit(purge);

        assertIsPurged(places);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ours", "short"})
    void aBlockWithMuchPrivateDataIsCommittedAndRebuiltInSlices(String collection) {
        channel.commit(pushAll(collection));
        assertHasTheDocuments(collection);
        channel.commit(pushAll(collection));

        channel.rebuild(channel.blocks.size());

        assertHasTheDocuments(collection);
        assertThat(channel.read(collection, "customer")).isEqualTo("name 13@3:13");
        assertThat(largestBatch).isLessThan(17 << 20);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "4, false", "2, true"})
    void anInterruptedBlockGetsItsPrivateDataWithoutItsPurgedKeys(int batches, boolean repairs) throws Exception {
        List<Envelope> block = new ArrayList<>(List.of(pushAll("ours")));
        block.add(channel.propose(purging("ours", set("customer", ""), "customer"))
                .envelope());
        writesLeft = batches;
        long number = channel.commit(block.toArray(Envelope[]::new)).block();
        assertThat(transientRows()).isPositive();

        restart(repairs);

        assertIsPurged(IntStream.range(0, DOCUMENTS)
                .mapToObj(index -> new Height(number, index))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRepeatedPurgeDoesNotRewriteTheWriteSetsOfTheFirst(boolean rebuilds) {
        for (int round = 0; round < (rebuilds ? 1 : 2); round++) {
            channel.commit(
                    IntStream.range(0, DOCUMENTS).mapToObj(this::replaceDraft).toArray(Envelope[]::new));
        }
        if (rebuilds) {
            channel.rebuild(channel.blocks.size());
        }

        assertHasTheDocuments("ours");
        assertThat(largestBatch).isLessThan(17 << 20);
    }

    private Envelope replaceDraft(int number) {
        KVRWSet writes = set("document" + number, document(number), "draft" + number, "");
        Proposed transaction = channel.propose(purging("ours", writes, "draft" + number));
        channel.push(transaction.id(), "ours", writes.toByteString());
        return transaction.envelope();
    }

    @Test
    void aRebuildDoesNotRewriteRenewedValues() {
        channel.commit(pushAll("short"));
        channel.commit(IntStream.range(0, DOCUMENTS)
                .mapToObj(number -> {
                    String key = "document" + number;
                    Proposed transaction = channel.propose(PrivateDataChannel.renewing("short", key));
                    channel.push(
                            transaction.id(),
                            "short",
                            PrivateDataChannel.renewal(key).toByteString());
                    return transaction.envelope();
                })
                .toArray(Envelope[]::new));
        largestBatch = 0;

        channel.rebuild(channel.blocks.size());

        assertHasTheDocuments("short");
        assertThat(largestBatch).isLessThan(9 << 20);
    }

    @Test
    void noReaderSeesAPartOfABlock() throws Exception {
        Envelope[] block = pushAll("ours");
        FutureTask<String> read = new FutureTask<>(() -> channel.read("ours", "customer"));
        Thread reader = new Thread(read);
        channel.store.register(write -> {
            if (write.block().isEmpty() && reader.getState() == Thread.State.NEW) {
                reader.start();
                while (reader.isAlive() && reader.getState() != Thread.State.WAITING) {
                    Thread.onSpinWait();
                }
            }
        });

        channel.commit(block);

        assertThat(reader.getState()).isNotEqualTo(Thread.State.NEW);
        assertThat(read.get()).isEqualTo("name 13@2:13");
    }

    @Test
    void oldPushesAreRemovedBeyondTheFirstPage() {
        List<PrivateWriteSet> pushes = IntStream.range(0, 2500)
                .mapToObj(number -> new PrivateWriteSet(
                        ByteString.copyFromUtf8("t" + number),
                        space("ours"),
                        set("k", "v").toByteString(),
                        1,
                        Optional.empty()))
                .toList();
        assertThat(PrivateDataChannel.<List<Verdict<Kept>>>await(done -> channel.data.keepImported(pushes, done)))
                .allMatch(Verdict::isAccepted);

        UncommittedSets unused = channel.data
                .remedies()
                .dropUncommitted(
                        UncommittedFilter.newBuilder().setOlderThanSeconds(0).build(), 0);

        assertThat(transientRows()).isZero();
    }

    @Test
    void aRepairKeepsAPushSubjectToThePurgeThatFollowedItsEndorsement() throws IOException {
        long endorsedAt = channel.purge("ours", "customer").block();
        channel.push(
                "peer0", "overtaken", "ours", set("customer", "purged name").toByteString(), endorsedAt);
        channel.push("pending", "ours", set("customer", "new name").toByteString());

        restart(true);
        channel.pass(Duration.ofMinutes(61));

        String files = String.join("", DatabaseFiles.read(ledger.database()).values());
        assertThat(List.of("purged name", "new name"))
                .filteredOn(files::contains)
                .containsExactly("new name");
    }
}
