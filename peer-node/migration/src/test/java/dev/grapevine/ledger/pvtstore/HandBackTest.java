package dev.grapevine.ledger.pvtstore;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.rocks.ChannelMarks;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.migration.takeover.GoDatabases;
import dev.grapevine.migration.takeover.HandBack;
import dev.grapevine.migration.takeover.HandBack.Summary;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stopped peer adds its private data to the transient store of the Go peer that it has replaced. */
@Tag("full")
class HandBackTest {
    @TempDir
    Path folder;

    private final Map<ByteString, ByteString> goRows = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();
    private long removals;
    private boolean hasForked;
    private Path schedule;
    private PrivateDataChannel channel;
    private Path store;

    @BeforeEach
    void open() throws IOException {
        channel = new PrivateDataChannel(Files.createDirectories(folder.resolve("ledgers/handmade")), 1000);
        store = Files.createDirectories(folder.resolve("transientstore"));
        Files.writeString(store.resolve("CURRENT"), "MANIFEST-000007\n");
        Files.setPosixFilePermissions(store.resolve("CURRENT"), PosixFilePermissions.fromString("rw-r-----"));
        GoDatabases.writeManifest(store.resolve("MANIFEST-000007"), 1L << 40);
        schedule = Files.createDirectories(folder.resolve("ledgersData/bookkeeper"));
        Files.writeString(schedule.resolve("CURRENT"), "MANIFEST-000001\n");
    }

    @AfterEach
    void close() {
        channel.close();
    }

    @Test
    void addsOneLogWithTheWriteSetsThatTheGoPeerNeedsAndRepeatsNothing() throws IOException {
        writeOnGo("ours", SECRET);
        stopGoPeer();
        KVRWSet large = set("k2", "v".repeat(100_000));
        Height place = channel.write("ours", large);
        channel.push("peer0", "ahead", "ours", SECRET.toByteString(), 300);
        Files.writeString(store.resolve("grapevine-unfinished"), "left by a kill");

        assertThat(handBack()).isEqualTo(new Summary(place.block(), 1, 1, 0, 0, 0));
        assertThat(handBack()).isEqualTo(new Summary(place.block(), 0, 0, 2, 0, 0));
        assertThat(wrong).isEmpty();

        List<PrivateWriteSet> sets = GoDatabases.uncommitted(folder, HandmadeChannel.NAME);
        assertThat(sets).hasSize(2);
        assertThat(sets.get(0).writes()).isEqualTo(large.toByteString());
        assertThat(sets.get(0).height()).isEqualTo(place.block());
        assertThat(sets.get(0).definition().orElseThrow().getMemberOnlyRead()).isTrue();
        assertThat(sets.get(1))
                .isEqualTo(new PrivateWriteSet(
                        copyFromUtf8("ahead"), space("ours"), SECRET.toByteString(), 300, Optional.empty()));
        assertThat(store.toFile().list()).containsExactlyInAnyOrder("CURRENT", "MANIFEST-000007", "000008.log");
        assertThat(Files.getPosixFilePermissions(store.resolve("000008.log")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
        assertThat(GoDatabases.firstSequence(store)).isGreaterThan(1L << 40);
    }

    @Test
    void handsBackNothingThatIsPurgedOrExpiredAndNamesWhatItLeaves() throws IOException {
        Height late = channel.write("ours", set("k0", "late"));
        goPeerLacks(late, "\4%sbasic\0ours");
        stopGoPeer();
        channel.write("short", SECRET);
        Height partly = channel.write("ours", set("k1", "purged", "k2", "current", "k3", "old"));
        channel.push("pending", "ours", SECRET.toByteString());
        channel.purge("ours", "k1");
        channel.write("ours", set("k3", "new"));
        channel.writeWithout("ours", set("k4", "missing"));

        assertThat(handBack()).isEqualTo(new Summary(late.block() + 1, 1, 0, 0, 3, 1));

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME))
                .extracting(PrivateWriteSet::writes)
                .containsExactly(set("k3", "new").toByteString());
        assertThat(wrong)
                .containsExactlyInAnyOrder(
                        "k0 UNREADABLE ALREADY_COMMITTED " + late, "k2 UNREADABLE PARTLY_PURGED " + partly);
    }

    /** The next takeover would otherwise ignore the private data that the Go peer stores from now on. */
    @Test
    void theGoPeersLedgerOfARejoinedChannelCountsAgainUnlessItIsLonger() throws IOException {
        ChannelMarks marks = new ChannelMarks(folder.resolve("ledgers"));
        marks.set(HandmadeChannel.NAME, ChannelMarks.Mark.UNJOINED);
        Height last = writeOnGo("ours", SECRET);

        for (long goBlock : List.of(last.block() + 1, last.block())) {
            goRows.put(copyFromUtf8("handmade\0\1"), ByteString.copyFrom(new byte[] {(byte) goBlock}));
            GoDatabases.writePrivateDataStore(folder, goRows);
            handBack();

            assertThat(marks.has(HandmadeChannel.NAME, ChannelMarks.Mark.UNJOINED))
                    .isEqualTo(goBlock > last.block());
        }
    }

    @Test
    void countsOnAWriteSetThatOnlyTheGoPeersTransientStoreHas() throws IOException {
        stopGoPeer();
        KVRWSet endorsedByGo = set("k1", "purged", "k2", "deleted");
        var inFlight = channel.propose(ChaincodeChanges.of("basic").writePrivate("ours", endorsedByGo));
        TxPvtReadWriteSetWithConfigInfo.Builder entry = TxPvtReadWriteSetWithConfigInfo.newBuilder();
        NsPvtReadWriteSet.Builder sets =
                entry.getPvtRwsetBuilder().addNsPvtRwsetBuilder().setNamespace("basic");
        sets.addCollectionPvtRwsetBuilder().setCollectionName("another").setRwset(SECRET.toByteString());
        sets.addCollectionPvtRwsetBuilder().setCollectionName("ours").setRwset(endorsedByGo.toByteString());
        GoDatabases.add(
                store,
                Map.of(
                        copyFromUtf8("handmade\0P\0" + inFlight.id() + "\0random\0\1\1"),
                        copyFromUtf8("\0").concat(entry.build().toByteString())));
        channel.commit(inFlight);
        channel.write("ours", set("k1", "", "k2", ""));
        channel.purge("ours", "k1");

        handBack();

        assertThat(wrong).isEmpty();
        assertThat(removals).isOne();
    }

    @Test
    void theGoPeerRemovesAKeyWhoseDeletionItDoesNotGet() throws IOException {
        Height written = writeOnGo("ours", set("k1", "purged", "k2", "deleted", "k3", "untouched"));
        stopGoPeer();
        Height deleted = channel.write("ours", set("k1", "", "k2", ""));
        channel.purge("ours", "k1");

        for (int run = 0; run < 2; run++) {
            handBack();

            assertThat(wrong).isEmpty();
            assertThat(removals).isOne();
            // The row is {basic: {ours: [{key: k2, hash: 36 bytes that are no key's hash}]}}.
            ByteString start =
                    ByteString.fromHex("0a3f0a0562617369631236" + "0a340a046f757273122c" + "0a2a0a026b321224");
            assertThat(GoDatabases.rows(schedule))
                    .containsOnlyKeys(scheduleRow(deleted, written))
                    .allSatisfy((row, keys) ->
                            assertThat(keys.substring(0, keys.size() - 36)).isEqualTo(start));
        }
    }

    @Test
    void aForkedPeerHandsBackItsWriteSetsButSchedulesNoRemoval() throws IOException {
        writeOnGo("ours", SECRET);
        stopGoPeer();
        channel.writeWithout("ours", set("k1", ""));
        channel.write("ours", set("k2", "new"));
        hasForked = true;

        assertThatThrownBy(this::handBack).hasMessageStartingWith("this peer has forked");

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME)).hasSize(1);
        assertThat(GoDatabases.rows(schedule)).isEmpty();
    }

    @Test
    void namesDeletedAndOverwrittenKeysWhoseRemovalCannotBeScheduled() throws IOException {
        Files.delete(schedule.resolve("CURRENT"));
        writeOnGo("ours", set("k1", "purged", "k2", "deleted", "k3", "overwritten"));
        stopGoPeer();
        channel.write("ours", set("k4", "deleted", "k5", "deleted again"));
        Height partly = channel.write("ours", set("k1", "", "k2", "", "k3", "new", "k4", "", "k5", "", "never", ""));
        channel.purge("ours", "k1");
        channel.write("ours", set("k5", ""));

        handBack();

        assertThat(wrong)
                .containsExactlyInAnyOrder(
                        "k2 NOT_DELETED PARTLY_PURGED " + partly,
                        "k3 OUTDATED PARTLY_PURGED " + partly,
                        "k4 NOT_DELETED PARTLY_PURGED " + partly);
    }

    /** The Go peer would otherwise lose one of its own rows, and with it the expiry of hashes. */
    @Test
    void aRemovalAvoidsRowsThatExistOrThatACollectionMayNeed() throws IOException {
        Height written = writeOnGo("ours", SECRET);
        stopGoPeer();
        channel.passUntil(written.block() + 3);
        Height deleted = channel.writeWithout("ours", set("k1", ""));
        ByteString occupied = scheduleRow(Height.ofBlock(deleted.block() + 1), written);
        GoDatabases.add(schedule, Map.of(occupied, ByteString.EMPTY));
        channel.passUntil(deleted.block() + 2);

        handBack();

        assertThat(wrong).isEmpty();
        assertThat(GoDatabases.rows(schedule))
                .containsOnlyKeys(occupied, scheduleRow(Height.ofBlock(deleted.block() + 2), written))
                .containsEntry(occupied, ByteString.EMPTY);
    }

    @Test
    void aValueIsRemovedIfItsOwnBlockDeletesItButNotIfThatBlockOverwritesIt() throws IOException {
        KVRWSet both = set("k1", "overwritten", "k2", "deleted");
        PrivateDataChannel.Proposed first =
                channel.propose(PrivateDataChannel.basic().writePrivate("ours", both));
        channel.push(first.id(), "ours", both.toByteString());
        Height place = channel.commit(
                first.envelope(),
                channel.propose(PrivateDataChannel.basic().writePrivate("ours", set("k1", "missing", "k2", "")))
                        .envelope());
        channel.passUntil(place.block() + 1);

        handBack();

        assertThat(wrong).containsExactly("k1 OUTDATED MISSING " + place.next());
        assertThat(GoDatabases.rows(schedule)).containsOnlyKeys(scheduleRow(Height.ofBlock(place.block() + 1), place));
    }

    /** The Go peer may reconcile the new value between two blocks, and the removal would then hit that value. */
    @Test
    void schedulesNoRemovalOfAKeyThatStillExists() throws IOException {
        writeOnGo("ours", SECRET);
        goPeerLacks(channel.write("ours", set("k1", "new")), "\4%sbasic\0ours");
        stopGoPeer();
        channel.passUntil(channel.height() + 3);

        handBack();

        assertThat(GoDatabases.rows(schedule)).isEmpty();
        assertThat(wrong).singleElement().asString().startsWith("k1 OUTDATED ALREADY_COMMITTED");
    }

    /** A snapshot does not tell a renewal from a write, so the Go peer's value may still be the current one. */
    @Test
    void schedulesNoRemovalOfAValueThatWasRenewedBeforeASnapshot() throws IOException {
        writeOnGo("ours", SECRET);
        stopGoPeer();
        Height renewed = channel.renew("ours", "k1");
        Path snapshot = Files.createDirectories(folder.resolve("snapshot"));
        channel.snapshot(snapshot);
        channel.close();
        Path ledger = folder.resolve("ledgers/handmade");
        Files.move(ledger, folder.resolve("former"));
        channel = PrivateDataChannel.joinedWith(snapshot, ledger);

        handBack();

        assertThat(GoDatabases.rows(schedule)).isEmpty();
        assertThat(wrong).containsExactly("k1 OUTDATED MISSING " + renewed);
    }

    /** The files of a Go peer that has left the channel and joined from a snapshot still have the deleted rows. */
    @Test
    void namesAKeyWhoseWriteSetTheGoPeerListsAsMissingAlthoughItsFilesHaveIt() throws IOException {
        Height place = writeOnGo("ours", SECRET);
        goPeerLacks(place, "\4%sbasic\0ours");
        stopGoPeer();

        handBack();

        assertThat(wrong).containsExactly("k1 UNREADABLE ALREADY_COMMITTED " + place);
    }

    @Test
    void doesNotNameARenewedKeyThatWasOverwrittenAfterTheOrganisationLeft() throws IOException {
        writeOnGo("ours", SECRET);
        stopGoPeer();
        channel.renew("ours", "k1");
        channel.define(
                PrivateDataChannel.collection("ours", PrivateDataChannel.ORG2),
                PrivateDataChannel.collection("theirs", PrivateDataChannel.ORG2),
                PrivateDataChannel.collection("short", PrivateDataChannel.ORG1).setBlockToLive(3));
        channel.writeWithout("ours", set("k1", "of the remaining members"));

        handBack();

        assertThat(wrong).isEmpty();
    }

    @Test
    void handsBackButChecksNothingUntilADroppedStateIsRebuilt() throws IOException {
        stopGoPeer();
        channel.write("ours", SECRET);
        channel.store.clear(0);

        assertThatThrownBy(this::handBack).hasMessageContaining("is not rebuilt");

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME)).hasSize(1);
    }

    @Test
    void readsBackWhatItHasWritten() throws IOException {
        Height place = channel.write("ours", SECRET);
        handBack();
        Map<ByteString, ByteString> emptied = new HashMap<>(GoDatabases.rows(store));
        emptied.replaceAll((key, value) -> copyFromUtf8("\0"));
        GoDatabases.add(store, emptied);
        // The sequence numbers overflow, so the next rows count as older than the emptied ones.
        GoDatabases.writeManifest(store.resolve("MANIFEST-000007"), Long.MAX_VALUE);

        assertThat(handBack().committed()).isOne();

        assertThat(wrong).containsExactly("k1 UNREADABLE NOT_WRITTEN " + place);
    }

    @Test
    void namesARenewedValueWhoseWriteSetHasExpiredUnlessTheGoPeerHasIt() throws IOException {
        writeOnGo("short", set("early", "renewed in time", "expired", "gone"));
        stopGoPeer();
        Height written = channel.write("short", set("late", "outlives its write set"));
        renew("early", "late");
        channel.passUntil(written.block() + 4);
        assertThat(channel.read("short", "late")).startsWith("outlives");

        handBack();

        assertThat(wrong).containsExactly("late UNREADABLE EXPIRED " + written);

        channel = new PrivateDataChannel(folder.resolve("ledgers/handmade"), 1000).skipping(100);
        channel.write("short", set("late", "written again, as the command advises"));
        wrong.clear();
        handBack();

        assertThat(wrong).isEmpty();
    }

    @Test
    void namesAValueWhoseRenewalHasExpired() throws IOException {
        writeOnGo("short", SECRET);
        stopGoPeer();
        channel.passUntil(channel.height());
        Height first = renew("k1");
        channel.passUntil(first.block() + 2);
        renew("k1");
        channel.passUntil(first.block() + 4);

        handBack();

        assertThat(wrong).containsExactly("k1 UNREADABLE EXPIRED " + first);
    }

    @Test
    void namesTheEarlierValuesOfAJoinedCollectionButNotThoseOfALeftOne() throws IOException {
        KVRWSet before = set("before", "the takeover");
        Height early = channel.writeWithout("theirs", before);
        goPeerLacks(early, "\5basic\0theirs\0%s");
        writeOnGo("ours", SECRET);
        stopGoPeer();
        KVRWSet after = set("after", "the takeover");
        Height late = channel.writeWithout("theirs", after);
        channel.define(
                PrivateDataChannel.collection("ours", PrivateDataChannel.ORG2),
                PrivateDataChannel.collection("theirs", PrivateDataChannel.ORG1),
                PrivateDataChannel.collection("short", PrivateDataChannel.ORG1).setBlockToLive(3));
        channel.offer("theirs", early, before);
        channel.offer("theirs", late, after);
        channel.write("theirs", set("joined", "as a member"));
        channel.writeWithout("ours", set("k1", "of the remaining members"));

        handBack();

        assertThat(wrong)
                .containsExactlyInAnyOrder(
                        "before UNREADABLE ALREADY_COMMITTED " + early, "after UNREADABLE NOT_A_MEMBER " + late);
    }

    @Test
    void namesTheKeysOfAPrunedBlockIfAPurgeMayHaveTrimmedItsWriteSet() throws IOException {
        Height pruned = channel.write("ours", set("k1", "purged", "k2", "current"));
        channel.purge("ours", "k1");
        prune(pruned);

        handBack();

        assertThat(wrong).containsExactly("k2 OUTDATED PRUNED " + pruned);
    }

    /** The Go peer may or may not take the write sets of the pruned blocks, and a row removes only one version. */
    @Test
    void schedulesTheRemovalOfEveryVersionThatPrunedBlocksMayLeave() throws IOException {
        Height written = writeOnGo("ours", set("k1", "purged", "k2", "first"));
        stopGoPeer();
        Height renewed = renewIn("ours", "k2");
        Height overwritten = channel.write("ours", set("k2", "second"));
        Height deleted = channel.write("ours", set("k1", "", "k2", ""));
        channel.purge("ours", "k1");
        prune(overwritten);

        handBack();

        assertThat(wrong).isEmpty();
        assertThat(removals).isOne();
        assertThat(GoDatabases.rows(schedule))
                .containsOnlyKeys(
                        scheduleRow(deleted, written),
                        scheduleRow(deleted, renewed),
                        scheduleRow(deleted, overwritten));
    }

    @Test
    void findsTheTransactionsOfPrunedBlocksButNotOfRemovedOnes() throws IOException {
        PrivateDataChannel.Proposed first =
                channel.propose(PrivateDataChannel.basic().writePrivate("ours", SECRET));
        channel.push(first.id(), "ours", SECRET.toByteString());
        Height pruned = channel.commit(first);
        channel.passUntil(pruned.block() + 1);
        Height removed = channel.write("ours", set("k2", "removed"));
        channel.rollBack(removed.block());
        prune(pruned);

        assertThat(handBack()).isEqualTo(new Summary(0, 1, 0, 0, 0, 0));

        assertThat(GoDatabases.uncommitted(folder, HandmadeChannel.NAME))
                .extracting(PrivateWriteSet::transaction)
                .containsExactly(copyFromUtf8(first.id()));
        assertThat(wrong).containsExactly(" UNREADABLE NO_BLOCK " + removed);
    }

    @Test
    void refusesADirectoryWithoutAGoPeer() {
        assertThatThrownBy(() -> new HandBack(folder.resolve("ledgers"), any -> false))
                .hasMessageStartingWith("there is no transient store of a Go peer in");
    }

    private void prune(Height last) {
        channel.chain.prune(
                channel.chain.lastBlock(last.block()), Optional.of(channel.chain.load(0)), (open, batch) -> {});
    }

    private Height renew(String... keys) {
        return renewIn("short", keys);
    }

    private Height renewIn(String collection, String... keys) {
        KVRWSet.Builder set = KVRWSet.newBuilder();
        Stream.of(keys).forEach(key -> set.addMetadataWritesBuilder().setKey(key));
        ChaincodeChanges changes = PrivateDataChannel.basic().writePrivate(collection, set.build());
        Stream.of(keys)
                .forEach(key ->
                        changes.hashes(collection).addMetadataWritesBuilder().setKeyHash(Sha256.of(copyFromUtf8(key))));
        PrivateDataChannel.Proposed transaction = channel.propose(changes);
        channel.push(transaction.id(), collection, set.build().toByteString());
        return channel.commit(transaction);
    }

    private Height writeOnGo(String collection, KVRWSet set) {
        Height place = channel.write(collection, set);
        goRows.put(
                copyFromUtf8("handmade\0\2").concat(place.toBytes()).concat(copyFromUtf8("basic\0" + collection)),
                CollectionPvtReadWriteSet.newBuilder()
                        .setCollectionName(collection)
                        .setRwset(set.toByteString())
                        .build()
                        .toByteString());
        return place;
    }

    /** The key has the block number in reverse order, and the value is a bit set of one word with transaction 0. */
    private void goPeerLacks(Height place, String keyFormat) {
        String key = "handmade\0" + String.format(keyFormat, "\7" + (char) (0xff - place.block()));
        goRows.put(
                ByteString.copyFrom(key, StandardCharsets.ISO_8859_1),
                ByteString.fromHex("0000000000000001".repeat(2)));
    }

    private static ByteString scheduleRow(Height due, Height written) {
        return copyFromUtf8("handmade/0\0" + "1")
                .concat(ByteString.copyFrom(new byte[] {1, (byte) due.block(), 1, (byte) written.block()}));
    }

    private void stopGoPeer() throws IOException {
        goRows.put(copyFromUtf8("handmade\0\1"), ByteString.copyFrom(new byte[] {(byte) (channel.height() - 1)}));
        GoDatabases.writePrivateDataStore(folder, goRows);
    }

    private Summary handBack() throws IOException {
        channel.close();
        HandBack handBack = new HandBack(folder, any -> hasForked);
        assertThat(handBack.channels()).containsExactly(HandmadeChannel.NAME);
        List<Summary> summaries = new ArrayList<>();
        handBack.run(HandmadeChannel.NAME, new MspId(PrivateDataChannel.ORG1), new HandBack.Report() {
            @Override
            public void handedBack(Summary summary) {
                summaries.add(summary);
            }

            @Override
            public void wrong(HandBack.WrongKey key) {
                wrong.add(key.key().toStringUtf8() + " " + key.difference() + " " + key.obstacle() + " "
                        + key.set().place());
            }

            @Override
            public void checked(long count) {
                removals = count;
            }
        });
        return summaries.get(0);
    }
}
