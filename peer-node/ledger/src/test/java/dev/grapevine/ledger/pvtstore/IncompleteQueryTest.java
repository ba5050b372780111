package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.MissingIndex;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.statedb.StateSnapshot;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.OperationRefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A query of a collection returns every key and a block has every write set, or the read fails. */
class IncompleteQueryTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private PrivateDataChannel channel;

    @BeforeEach
    void open() {
        channel = new PrivateDataChannel(folder, 1000);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private List<String> range(String collection) {
        try (StateSnapshot snapshot = channel.store.snapshot();
                KeyCursor keys =
                        channel.data.values(snapshot).scan(space(collection), ByteString.EMPTY, ByteString.EMPTY)) {
            return keys.take(100, Long.MAX_VALUE).stream()
                    .map(found -> found.key().toStringUtf8() + "="
                            + found.entry().value().toStringUtf8())
                    .toList();
        }
    }

    private void assertRefused(String collection, String cause) {
        assertThatThrownBy(() -> range(collection))
                .isExactlyInstanceOf(EndorsementException.class)
                .hasMessageStartingWith(Simulator.NOT_AVAILABLE)
                .hasMessageContaining(cause);
    }

    @Test
    void failsUntilTheWriteSetArrives() {
        channel.write("ours", set("a", "1", "b", "1"));
        Height place = channel.writeWithout("ours", set("a", "50"));
        channel.pass(Duration.ofDays(2));

        assertRefused("ours", "transaction " + place);

        channel.offer("ours", place, set("a", "50"));
        assertThat(range("ours")).containsExactly("a=50", "b=1");
    }

    @Test
    void isReportedBeforeAnyReadHasFailed() {
        Height place = channel.writeWithout("ours", SECRET);
        assertThat(channel.data.remedies().refusedReads())
                .as("while a read would wait for it")
                .isEmpty();

        channel.pass(Duration.ofSeconds(12));
        channel.writeWithout("ours", set("b", "1"));
        assertThat(channel.data.remedies().refusedReads())
                .containsOnlyKeys(space("ours"))
                .containsValue("the write set of transaction " + place + " has not arrived");

        channel.offer("ours", place, SECRET);
        assertThat(channel.data.remedies().refusedReads()).isEmpty();
    }

    @Test
    void needsNoWriteSetWhoseKeysAreOverwrittenDeletedOrPurged() {
        channel.write("ours", set("same", "1", "removed", "1"));
        channel.writeWithout("ours", set("a", "1", "b", "1", "c", "1", "same", "1", "removed", ""));
        channel.renewWithout("ours", "same");
        channel.write("ours", set("a", "2", "b", ""));
        channel.purge("ours", "c");

        assertThat(range("ours")).containsExactly("a=2", "same=1");
    }

    @Test
    void needsNoDataThatIsExpiredInvalidOrOfAnotherCollection() {
        channel.writeWithout("short", SECRET);
        channel.commit(
                channel.propose(basic().writePrivate("ours", SECRET).readPrivate("ours", "k1", new Height(1, 1))));
        channel.writeWithout("theirs", SECRET);

        assertThat(range("ours")).isEmpty();
        assertThat(range("theirs")).isEmpty();

        channel.passUntil(6);
        assertThat(range("short")).isEmpty();
    }

    @Test
    void failsForAValueWhoseKeyHasOutlivedItsMissingWriteSet() {
        channel.write("short", set("other", "1"));
        setPolicy("other");
        assertThat(range("short")).containsExactly("other=1");
        Height place = channel.writeWithout("short", SECRET);
        channel.passUntil(place.block() + 1);
        setPolicy("k1");
        channel.passUntil(place.block() + 4);

        assertThat(channel.missing()).isEmpty();
        channel.pass(RefusedReads.SEARCH_PERIOD);
        assertThat(channel.data.remedies().refusedReads())
                .as("before any read has failed")
                .containsOnlyKeys(space("short"));
        channel.pass(RefusedReads.REPORTED.multipliedBy(2));
        assertThat(channel.data.remedies().refusedReads()).containsOnlyKeys(space("short"));
        assertRefused("short", "no write set");

        assertThat(acceptLoss()).containsExactly("short:0");
        assertThat(range("short")).isEmpty();
    }

    private void setPolicy(String key) {
        ChaincodeChanges changes = PrivateDataChannel.renewing("short", key);
        changes.hashes("short").getMetadataWritesBuilder(0).addEntriesBuilder().setName("any");
        PrivateDataChannel.Proposed transaction = channel.propose(changes);
        channel.push(transaction.id(), "short", PrivateDataChannel.renewal(key).toByteString());
        channel.commit(transaction);
    }

    private List<String> acceptLoss() {
        return channel.data.remedies().acceptLoss(Optional.empty()).getCollectionsList().stream()
                .map(accepted -> accepted.getCollection() + ":" + accepted.getSets())
                .toList();
    }

    private void reopen() {
        channel.close();
        channel = new PrivateDataChannel(folder, 1000, Duration.ofDays(1)).skipping(100);
    }

    @Test
    void anAcceptedLossOutlastsARebuildAndARestartAndCoversNoLaterBlock() {
        channel.write("ours", set("a", "1"));
        Height lost = channel.writeWithout("ours", SECRET);
        channel.pass(LONG);
        assertRefused("ours", "transaction " + lost);
        assertThat(channel.data.remedies().refusedReads()).containsOnlyKeys(space("ours"));

        assertThat(acceptLoss()).containsExactly("ours:1");
        assertThat(channel.data.remedies().refusedReads()).isEmpty();
        channel.rebuild(channel.blocks.size());
        reopen();
        assertThat(range("ours")).containsExactly("a=1");
        assertThat(delivered(lost)).isEmpty();

        Height later = channel.writeWithout("ours", set("b", "1"));
        channel.pass(LONG);
        assertRefused("ours", "transaction " + later);
        assertThat(channel.data.missingCounts()).singleElement().satisfies(count -> {
            assertThat(count.accepted()).isEqualTo(1);
            assertThat(count.since()).isAfter(channel.now().minus(Duration.ofHours(1)));
        });

        channel.offer("ours", lost, SECRET);
        assertRefused("ours", "transaction " + later);
        channel.offer("ours", later, set("b", "1"));
        assertThat(channel.data.remedies().refusedReads()).isEmpty();
        assertThat(range("ours")).containsExactly("a=1", "b=1", "k1=secret");
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    void anAcceptedLossDoesNotCoverTheBlocksOfAnotherHistory() {
        Height place = channel.writeWithout("ours", SECRET);
        assertThat(acceptLoss()).containsExactly("ours:1");

        channel.rollBack(place.block());
        channel.writeWithout("ours", set("b", "1"));
        channel.pass(LONG);

        assertRefused("ours", "transaction " + place);
    }

    @Test
    void aSettingAcceptsEachLossOnceAGoPeerWouldHaveCommittedTheBlock() {
        channel.close();
        channel = new PrivateDataChannel(
                        folder,
                        PrivateDataSettings.of(
                                new MspId(ORG1),
                                SettingValues.DEFAULTS.with(PrivateDataKeys.ACCEPT_LOSS, List.of("*/basic/ours"))),
                        true)
                .skipping(100);
        Height place = channel.writeWithout("ours", SECRET);
        channel.writeWithout("short", SECRET);
        channel.pass(Duration.ofSeconds(59));
        assertRefused("ours", "transaction " + place);

        channel.pass(Duration.ofSeconds(2));
        assertThat(range("ours")).isEmpty();
        assertThat(delivered(place)).isEmpty();
        assertThat(channel.data.remedies().refusedReads()).containsOnlyKeys(space("short"));
        assertRefused("short", "has not arrived");
    }

    @Test
    void findsTheWriteSetsThatAnEarlierReleaseHasListed() {
        Height place = channel.writeWithout("ours", SECRET);
        channel.chain.write((open, batch) -> {
            MissingIndex.remove(open, batch, new SetId(place, space("ours")));
            MissingIndex.add(open, batch, new SetId(new Height(place.block(), 1), space("ours")));
            TableRows.each(
                    open,
                    Table.NOTES,
                    "missing-total/".getBytes(StandardCharsets.UTF_8),
                    (key, row) -> batch.put(open.of(Table.NOTES), key, Arrays.copyOf(row, 2 * Long.BYTES)));
        });

        reopen();

        assertRefused("ours", "transaction " + place);
        assertThat(channel.missing()).containsExactly(place);
    }

    @Test
    void readsNoNoteOfAnotherCollection() {
        channel.write("ours", set("a", "1"));
        channel.writeWithout("ours", set("a", "1"));
        Height other = channel.writeWithout("short", SECRET);
        channel.chain.write((open, batch) -> batch.put(
                open.of(Table.PRIVATE_MISSING), PrivateRows.set(new SetId(other, space("short"))), new byte[1]));

        assertThat(range("ours")).containsExactly("a=1");
    }

    private Set<Long> delivered(Height place) {
        Supplier<Block> content = () -> {
            Block.Builder block = Block.newBuilder();
            block.getDataBuilder().addData(channel.blocks.get((int) place.block() - 1)[0].toByteString());
            Stream.of(0, 1, 2)
                    .forEach(index -> block.getMetadataBuilder().addMetadata(ByteString.copyFrom(new byte[1])));
            return block.build();
        };
        return channel.data
                .allForClient(place.block(), content, policy -> true, false)
                .keySet();
    }

    @Test
    void aBlockNeedsAlsoTheWriteSetsThatAreOverwritten() {
        Height place = channel.writeWithout("ours", SECRET);
        channel.write("ours", set("k1", "2"));

        assertThatThrownBy(() -> delivered(place)).isInstanceOf(ReadRefusedException.class);
        assertThat(range("ours")).containsExactly("k1=2");
        assertThat(channel.data.remedies().refusedReads()).containsOnlyKeys(space("ours"));
        assertThatThrownBy(() -> channel.data.allForClient(99, Block::getDefaultInstance, policy -> true, false))
                .hasMessageContaining("cannot tell");

        channel.offer("ours", place, SECRET);
        assertThat(delivered(place)).containsExactly(0L);
    }

    @Test
    void aBlockBelowTheFirstOneNeedsTheWriteSetsThatNoScanHasListed(@TempDir Path other) throws IOException {
        Height place = channel.write("ours", SECRET);
        Height foreign = channel.writeWithout("theirs", SECRET);
        channel.write("ours", set("k1", "2"));
        List<Envelope[]> blocks = channel.blocks;
        joinFromSnapshot(other);
        channel.blocks.addAll(blocks);

        assertThatThrownBy(() -> delivered(place)).hasMessageContaining("has pruned transaction " + place);
        assertThat(delivered(foreign)).isEmpty();

        assertThat(acceptLoss()).containsExactly("ours:1");
        assertThat(delivered(place)).isEmpty();
    }

    private void joinFromSnapshot(Path other) throws IOException {
        Path snapshot = Files.createDirectory(other.resolve("snapshot"));
        String unused = channel.snapshot(snapshot);
        channel.close();
        channel = PrivateDataChannel.joinedWith(snapshot, other.resolve("joined"));
    }

    @Test
    void failsOnARemovedMemberOnceItLacksAValue() {
        channel.write("ours", set("a", "1"));
        channel.define(collection("ours", ORG2));
        assertThat(range("ours")).containsExactly("a=1");

        channel.writeWithout("ours", set("b", "1"));

        assertRefused("ours", "not a member");
    }

    @Test
    void failsOnASnapshotFromBeforeAReadmission() {
        channel.write("ours", set("a", "1"));
        channel.define(collection("ours", ORG2));
        channel.writeWithout("ours", set("b", "1"));

        try (StateSnapshot snapshot = channel.store.snapshot()) {
            channel.define(collection("ours", ORG1, ORG2));
            channel.data.upkeep.await();

            assertThatThrownBy(() -> channel.data.values(snapshot).arrivedLate(space("ours")))
                    .hasMessageContaining("defined anew");
        }
    }

    @Test
    void needsNoWriteSetFromBeforeAMembershipThatHasEnded() {
        Height place = channel.writeWithout("theirs", SECRET);
        channel.define(collection("theirs", ORG1, ORG2));
        channel.data.upkeep.await();
        channel.pass(LONG);
        assertRefused("theirs", "transaction " + place);

        channel.define(collection("theirs", ORG2));

        assertThat(range("theirs")).isEmpty();
        assertThat(delivered(place)).isEmpty();
    }

    @Test
    void failsOnANewMemberBeforeAndAfterTheScan() {
        channel.write("ours", set("a", "1"));
        Height place = channel.writeWithout("theirs", SECRET);
        // The scan needs this lock for each step.
        channel.store.exclusively(() -> {
            channel.commit(channel.definition(collection("ours", ORG1), collection("theirs", ORG1, ORG2)));
            assertRefused("theirs", "still searching");
            assertThat(channel.data.isPending(place.block())).isTrue();
            assertThatThrownBy(this::acceptLoss).isInstanceOf(OperationRefusedException.class);
            assertThat(range("ours")).containsExactly("a=1");
        });
        channel.data.upkeep.await();
        channel.pass(LONG);
        assertRefused("theirs", "transaction " + place);

        channel.offer("theirs", place, SECRET);
        assertThat(range("theirs")).containsExactly("k1=secret");
    }

    @Test
    void failsAfterASnapshotUntilTheValuesAreReconciled(@TempDir Path other) throws IOException {
        Height place = channel.write("ours", SECRET);
        joinFromSnapshot(other);
        channel.pass(LONG);

        assertRefused("ours", "transaction " + place);

        channel.offer("ours", place, SECRET);
        assertThat(range("ours")).containsExactly("k1=secret");
    }
}
