package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.purging;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit goes on without a set, and the set is applied when it comes. */
class MissingSetsTest {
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

    @Test
    void theCountsFollowTheOldestMissingSetThroughRestarts() {
        List<Height> places = new ArrayList<>();
        List<Instant> times = new ArrayList<>();
        for (int set = 0; set < 4; set++) {
            places.add(channel.writeWithout("ours", SECRET));
            times.add(channel.now());
            channel.pass(Duration.ofMinutes(5));
        }
        channel.offer("ours", places.get(1), SECRET);
        assertCount(3, times.get(0));
        restart();
        assertCount(3, times.get(0));

        channel.offer("ours", places.get(0), SECRET);
        assertCount(2, times.get(2));

        channel.skipping(10).purge("ours", "k1");
        restart();
        assertThat(channel.data.missingCounts()).isEmpty();
    }

    @Test
    void aBlockThatIsCommittedAgainAnnouncesTheWriteSetsThatAreStillMissing() {
        channel.write("ours", SECRET);
        Height place = channel.writeWithout("ours", SECRET);
        List<Height> announced = new ArrayList<>();
        Runnable stop = channel.data.listen(new PrivateDataListener() {
            @Override
            public void missing(List<MissingSet> sets) {
                sets.forEach(set -> announced.add(set.id().place()));
            }
        });

        channel.rebuild(channel.blocks.size());
        stop.run();

        assertThat(announced).containsExactly(place);
    }

    @Test
    void onlyTheFirstStartAfterAnUpgradeReadsTheNotes() {
        channel.writeWithout("ours", SECRET);
        channel.writeWithout("ours", SECRET);
        Instant since = channel.now();
        channel.chain.write((open, batch) ->
                batch.deleteRange(open.of(Table.NOTES), "missing-c".getBytes(UTF_8), "missing-n".getBytes(UTF_8)));
        channel.chain.write((open, batch) ->
                batch.deleteRange(open.of(Table.NOTES), "missing-t".getBytes(UTF_8), "missing-u".getBytes(UTF_8)));
        restart();
        assertCount(2, since);

        // A start that read the notes would fail at this one.
        channel.chain.write((open, batch) -> batch.put(open.of(Table.PRIVATE_MISSING), new byte[1], new byte[0]));
        restart();
        assertCount(2, since);
    }

    @Test
    void aBatchThatIsNeverWrittenLeavesTheStoredCountsRight() {
        channel.writeWithout("ours", SECRET);
        Instant since = channel.now();
        MissingCounts counts = new MissingCounts();
        counts.load(channel.chain);
        ChannelDatabase.Change oneMore = (open, batch) -> {
            MissingCounts.Tally tally = counts.tally(open);
            tally.add(new SetId(new Height(2, 0), PrivateDataChannel.space("ours")), since.getEpochSecond(), 1);
            tally.write(batch);
        };

        channel.chain.write((open, batch) -> {
            oneMore.put(open, batch);
            batch.clear();
        });
        channel.chain.write(oneMore);
        restart();

        assertCount(2, since);
    }

    private void restart() {
        channel.chain.sync();
        channel.close();
        open();
    }

    private void assertCount(long sets, Instant oldest) {
        assertThat(channel.data.missingCounts()).singleElement().satisfies(count -> {
            assertThat(count.sets()).isEqualTo(sets);
            assertThat(count.since()).isBetween(oldest.minusSeconds(1), oldest.plusSeconds(60));
        });
    }

    @Test
    @Tag("private-data-commit")
    void aSetThatIsNowhereIsNotedAndAppliedWhenItComes() {
        List<Object> heard = new ArrayList<>();
        Runnable unused = channel.data.listen(new PrivateDataListener() {
            @Override
            public void missing(List<MissingSet> sets) {
                sets.forEach(set -> heard.add(set.endorsers().size()));
            }

            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                heard.add(keys.get(0).toStringUtf8());
            }
        });
        Height place = channel.writeWithout("ours", SECRET);
        assertThat(channel.missing()).containsExactly(place);
        assertThat(channel.read("ours", "k1")).isEmpty();

        assertThat(channel.offer("ours", place, set("k1", "forged"))).isEqualTo(Receipt.MISMATCH);
        assertThat(channel.offer("ours", place, set("k1", "forged"), SECRET)).isEqualTo(Receipt.TAKEN);

        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        assertThat(channel.missing()).isEmpty();
        assertThat(heard).containsExactly(2, "k1");
        assertThat(channel.meters.value("privdata_late")).isEqualTo(1);
    }

    @Test
    @Tag("private-data-pushes")
    void aPushThatComesAfterTheCommitIsCheckedAndApplied() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        Height place = channel.commit(transaction);

        assertThat(channel.push(transaction.id(), "ours", set("k1", "forged").toByteString())
                        .isAccepted())
                .isFalse();
        assertThat(channel.push(transaction.id(), "ours", SECRET.toByteString()).isAccepted())
                .isTrue();

        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        assertThat(channel.missing()).isEmpty();
        assertThat(channel.meters.value("privdata_transient_bytes")).isZero();
    }

    @Test
    @Tag("private-data-commit")
    void aRepeatedTransactionLacksNothing() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", SECRET.toByteString());
        channel.commit(transaction);

        assertThat(channel.verify(transaction)).isEmpty();
        channel.commit(transaction);

        assertThat(channel.missing()).isEmpty();
    }

    @Test
    @Tag("private-data-commit")
    void setsOfUndefinedCollectionsAndOfInvalidTransactionsAreNotMissed() {
        channel.commit(
                channel.propose(basic().writePrivate("undefined", SECRET)).envelope(),
                channel.propose(basic().writePrivate("_implicit_org_Nobody", SECRET))
                        .envelope(),
                channel.propose(basic().writePrivate("", SECRET)).envelope(),
                channel.propose(ChaincodeChanges.of("nobody").writePrivate("ours", SECRET))
                        .envelope(),
                channel.propose(basic().writePrivate("ours", SECRET).readPrivate("ours", "k1", new Height(1, 1)))
                        .envelope());

        Height next = channel.write("ours", SECRET);

        assertThat(channel.missing()).isEmpty();
        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + next);
    }

    @Test
    @Tag("private-data-commit")
    void aSetThatRepeatsOneKeyInPlaceOfAnotherIsNotTaken() {
        KVRWSet repeating = set("k1", "one", "k1", "one");
        ChaincodeChanges lying = basic().writePrivate("ours", repeating);
        lying.hashes("ours").getHashedWritesBuilder(1).setKeyHash(Sha256.of(ByteString.copyFromUtf8("k2")));

        assertThat(channel.offer("ours", channel.commit(channel.propose(lying)), repeating))
                .isEqualTo(Receipt.MISMATCH);
    }

    @Test
    @Tag("private-data-commit")
    void ofTwoTransactionsInABlockTheLaterValueCountsAndBothSetsAreStored() throws Exception {
        Proposed first = channel.propose(basic().writePrivate("ours", SECRET));
        Proposed second = channel.propose(basic().writePrivate("ours", set("k1", "later")));
        channel.push(first.id(), "ours", SECRET.toByteString());
        channel.push(second.id(), "ours", set("k1", "later").toByteString());

        Height place = channel.commit(first.envelope(), second.envelope());

        assertThat(channel.read("ours", "k1")).isEqualTo("later@" + place.next());
        assertThat(channel.given("ours", place)).contains(SECRET);
        assertThat(channel.given("ours", place.next())).contains(set("k1", "later"));
    }

    @Test
    @Tag("private-data-commit")
    void aValueStaysReadableWhenOnlyItsMetadataChangesAndThatSetIsMissing() {
        channel.write("ours", SECRET);
        KVRWSet described = KVRWSet.newBuilder()
                .addMetadataWrites(KVMetadataWrite.newBuilder().setKey("k1"))
                .build();
        ChaincodeChanges changes = basic().writePrivate("ours", described);
        changes.hashes("ours").addMetadataWritesBuilder().setKeyHash(Sha256.of(ByteString.copyFromUtf8("k1")));

        Height place = channel.commit(channel.propose(changes));

        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        assertThat(channel.offer("ours", place, described)).isEqualTo(Receipt.TAKEN);
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    @Tag("private-data-commit")
    void privateDataChangesNeitherCommitHashNorSnapshot(@TempDir Path other) throws Exception {
        channel.write("ours", SECRET);
        channel.writeWithout("short", SECRET);
        channel.purge("ours", "k1");
        channel.write("ours", set("k2", "two"));

        try (PrivateDataChannel plain =
                new PrivateDataChannel(other, new PrivateDataSettings(new MspId(ORG1), 1000), false)) {
            channel.blocks.stream().skip(1).forEach(plain::commit);

            assertThat(plain.store.savepoint()).isEqualTo(channel.store.savepoint());
            assertThat(plain.snapshot(other.resolve("snapshot")))
                    .isEqualTo(channel.snapshot(folder.resolve("snapshot")));
        }
    }

    @Test
    @Tag("private-data-reconciliation")
    void aLateSetIsStoredAndLeavesNewerValuesAndDeletionsAlone() throws Exception {
        KVRWSet old = set("k1", "old", "k2", "old", "k3", "old");
        Height place = channel.writeWithout("ours", old);
        Height newer = channel.write("ours", set("k1", "newer", "k2", ""));

        channel.offer("ours", place, old);

        assertThat(channel.given("ours", place)).contains(old);
        assertThat(Stream.of("k1", "k2", "k3").map(key -> channel.read("ours", key)))
                .containsExactly("newer@" + newer, "", "old@" + place);
    }

    @Test
    @Tag("private-data-reconciliation")
    @Tag("private-data-purge")
    void aLateSetLosesTheKeysThatWerePurgedMeanwhile() throws Exception {
        KVRWSet whole = set("k1", "purged", "k2", "two", "k3", "");
        Height place = channel.writeWithout("ours", whole);
        channel.purge("ours", "k1");

        assertThat(channel.offer("ours", place, set("k2", "two"))).isEqualTo(Receipt.MISMATCH);
        assertThat(channel.offer("ours", place, whole)).isEqualTo(Receipt.TAKEN);

        assertThat(channel.given("ours", place)).contains(set("k2", "two", "k3", ""));
        assertThat(channel.read("ours", "k1")).isEmpty();
    }

    @Test
    @Tag("private-data-purge")
    void aPartialSetIsTakenOnlyOnceThePurgeIsCommittedHere() {
        Height place = channel.writeWithout("ours", set("k1", "one", "k2", "two"));
        assertThat(channel.offer("ours", place, set("k2", "two"))).isEqualTo(Receipt.MISMATCH);

        channel.purge("ours", "k1");

        assertThat(channel.offer("ours", place, set("k2", "two"))).isEqualTo(Receipt.TAKEN);
        assertThat(channel.read("ours", "k2")).isEqualTo("two@" + place);
    }

    @Test
    @Tag("private-data-purge")
    void theSetOfAPurgingTransactionIsTakenWithoutThePurgedKey() {
        Height place = channel.commit(channel.propose(purging("ours", set("k1", "", "k2", "", "k3", "three"), "k1")));

        assertThat(channel.offer("ours", place, set("k2", "", "k3", "three"))).isEqualTo(Receipt.TAKEN);
        assertThat(channel.read("ours", "k3")).isEqualTo("three@" + place);
    }

    @Test
    void aSetWhoseKeysAreAllPurgedIsNoLongerMissing() {
        channel.writeWithout("ours", SECRET);

        channel.purge("ours", "k1");

        assertThat(channel.missing()).isEmpty();
    }

    @Test
    @Tag("private-data-expiry")
    void aMissingSetExpiresLikeAStoredOne() throws Exception {
        Height place = channel.writeWithout("short", SECRET);
        channel.passUntil(place.block() + 3);
        assertThat(channel.missing()).containsExactly(place);

        channel.passUntil(place.block() + 4);
        channel.offer("short", place, SECRET);

        assertThat(channel.missing()).isEmpty();
        assertThat(channel.given("short", place)).isEmpty();
    }

    @Test
    void theListIsReadInPages() {
        List<Height> places = IntStream.range(0, 3)
                .mapToObj(index -> channel.writeWithout("ours", SECRET))
                .toList();

        List<MissingSet> first = channel.data.missing(null, 2);

        assertThat(first).extracting(set -> set.id().place()).containsExactly(places.get(2), places.get(1));
        assertThat(channel.data.missing(first.get(1).id(), 2))
                .extracting(set -> set.id().place())
                .containsExactly(places.get(0));
    }
}
