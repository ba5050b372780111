package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG3;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.digest;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.satisfies;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets of old blocks become missing when the organisation is admitted, after a snapshot, and after an upgrade. */
@Tag("full")
class OldSetsTest {
    private static final KVRWSet TWO_KEYS = set("k1", "one", "k2", "two");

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
    @Tag("private-data-commit")
    @Tag("private-data-reconciliation")
    void aNewMemberLacksAllOldSetsEvenThoseOfTheBlockThatAdmitsIt() {
        Height early = channel.writeWithout("theirs", SECRET);
        assertThat(channel.missing()).isEmpty();
        KVRWSet last = set("k2", "two");

        Height same = channel.commit(
                channel.propose(basic().writePrivate("theirs", last)).envelope(),
                channel.definition(collection("theirs", ORG1, ORG2)));
        channel.data.upkeep.await();

        assertThat(channel.missing()).containsExactly(same, early);
        channel.offer("theirs", early, SECRET);
        channel.offer("theirs", same, last);
        assertThat(channel.read("theirs", "k1")).isEqualTo("secret@" + early);
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    void aNewMemberGetsNoKeyThatWasPurgedAndNoSetThatHasExpired() throws Exception {
        channel.define(collection("theirs", ORG2), collection("short", ORG2).setBlockToLive(3));
        channel.writeWithout("short", SECRET);
        KVRWSet whole = set("k1", "one", "k2", "two");
        Height place = channel.writeWithout("theirs", whole);
        channel.purge("theirs", "k1");
        channel.passUntil(place.block() + 3);

        channel.define(
                collection("theirs", ORG1, ORG2), collection("short", ORG1).setBlockToLive(3));

        assertThat(channel.missing()).containsExactly(place);
        channel.offer("theirs", place, whole);
        assertThat(channel.given("theirs", place)).contains(set("k2", "two"));
    }

    @Test
    @Tag("private-data-reconciliation")
    @Tag("private-data-purge")
    void aFormerMemberKeepsItsValuesUntilTheyAreOverwrittenOrPurged() {
        Height place = channel.write("ours", set("k1", "one", "k2", "two", "k3", "three"));
        channel.define(collection("ours", ORG2, ORG3));

        channel.writeWithout("ours", set("k2", "newer"));
        channel.purge("ours", "k1");

        assertThat(Stream.of("k1", "k2", "k3").map(key -> channel.read("ours", key)))
                .containsExactly("", "", "three@" + place);
        assertThat(channel.data.set(place, space("ours")))
                .contains(set("k2", "two", "k3", "three").toByteString());
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    void aPeerThatIsBehindGivesNoPushToAMemberThatTheBlocksToComeRemove() {
        Proposed later = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push("endorser", later.id(), "ours", SECRET.toByteString(), channel.height() + 1);
        PvtDataDigest.Builder asked =
                digest("ours", new Height(channel.height() + 1, 0)).setTxId(later.id());
        assertThat(channel.ask(ORG2, asked).get(0).getPayloadList()).isEmpty();

        channel.define(collection("ours", ORG1, ORG3));

        assertThat(channel.ask(ORG2, asked)).isEmpty();
        assertThat(channel.ask(ORG3, asked).get(0).getPayloadList()).hasSize(1);
    }

    @Test
    void duringARebuildNoSetIsGivenByADefinitionOlderThanItsBlock() {
        channel.define(collection("ours", ORG1, ORG3).setMemberOnlyRead(true));
        long block = channel.write("ours", SECRET).block();
        channel.push("waiting", "ours", SECRET.toByteString());

        channel.rebuild(1);

        assertThat(channel.data.isPending(block)).isTrue();
        assertThat(channel.data.forClient(block, policy -> satisfies(ORG2, policy), false))
                .isEmpty();
        assertThat(channel.data
                        .attachments(block, 1, policy -> satisfies(ORG2, policy), 1000)
                        .get(0))
                .isEmpty();
        assertThat(channel.ask(ORG2, digest("ours", new Height(block + 1, 0)).setTxId("waiting"))
                        .get(0)
                        .getPayloadList())
                .isEmpty();
    }

    @Test
    void anEndorserFromOutsideKeepsItsSetForTheMembersUntilTheCommit() {
        Proposed transaction = channel.propose(basic().writePrivate("theirs", SECRET));
        PrivateWriteSet own = new PrivateWriteSet(
                ByteString.copyFromUtf8(transaction.id()),
                space("theirs"),
                SECRET.toByteString(),
                channel.height(),
                Optional.empty());
        PvtDataDigest.Builder asked =
                digest("theirs", new Height(channel.height(), 0)).setTxId(transaction.id());

        PrivateDataChannel.<Verdict<Kept>>await(done -> channel.data.keepEndorsed(own, done));
        assertThat(channel.ask(ORG3, asked).get(0).getPayloadList()).containsExactly(SECRET.toByteString());

        channel.commit(transaction);
        assertThat(channel.ask(ORG3, asked).get(0).getPayloadList()).isEmpty();
    }

    @Test
    @Tag("private-data-transfer")
    void afterASnapshotTheSetsAreMissingWhoseHashesAreInIt(@TempDir Path other) throws Exception {
        channel.write("ours", set("k0", "overwritten"));
        KVRWSet large = set(IntStream.range(0, 600)
                .mapToObj(key -> List.of("k" + key, "v" + key))
                .flatMap(List::stream)
                .toArray(String[]::new));
        Height first = channel.write("ours", large);
        Height second = channel.write("ours", set("k1", "newer"));
        channel.writeWithout("theirs", SECRET);
        Height own = channel.write("_implicit_org_Org1MSP", SECRET);
        channel.snapshot(folder.resolve("snapshot"));

        try (PrivateDataChannel joined = PrivateDataChannel.joinedWith(folder.resolve("snapshot"), other)) {
            assertThat(joined.missing()).containsExactly(own, second, first);
            assertThat(joined.offer("ours", first, set("k0", "v0"))).isEqualTo(Receipt.MISMATCH);
            assertThat(joined.offer("ours", first, large)).isEqualTo(Receipt.TAKEN);

            assertThat(joined.read("ours", "k599")).isEqualTo("v599@" + first);
            assertThat(joined.given("ours", first).orElseThrow().getWritesList())
                    .hasSize(599);
            assertThat(joined.missing()).containsExactly(own, second);
        }
    }

    /** Replaces the channel with one that joins from its snapshot, is admitted to {@code theirs}, and commits blocks before its scan begins. */
    private void joinAndOvertakeTheScan(Runnable blocks) throws IOException {
        channel.snapshot(folder.resolve("snapshot"));
        channel.close();
        channel = PrivateDataChannel.joinedWith(folder.resolve("snapshot"), folder.resolve("joined"));
        channel.store.exclusively(() -> {
            channel.commit(channel.definition(collection("theirs", ORG1, ORG2)));
            blocks.run();
        });
        channel.data.upkeep.await();
    }

    @Test
    void aKeyOfASnapshotIsReconciledAlthoughItIsRenewedBeforeTheScanReachesIt() throws IOException {
        Height written = channel.writeWithout("theirs", TWO_KEYS);

        joinAndOvertakeTheScan(() -> channel.renewWithout("theirs", "k1"));

        assertThat(channel.offer("theirs", written, TWO_KEYS)).isEqualTo(Receipt.TAKEN);
        assertThat(channel.read("theirs", "k1")).isEqualTo("one@" + new Height(channel.height() - 1, 0));
        assertThat(channel.read("theirs", "k2")).isEqualTo("two@" + written);
    }

    @Test
    void aKeyThatIsPurgedInTheBlockOfItsRenewalDoesNotComeBack() throws Exception {
        Height written = channel.writeWithout("theirs", TWO_KEYS);

        joinAndOvertakeTheScan(() -> channel.commit(
                channel.propose(PrivateDataChannel.purging("theirs", set("k1", ""), "k1"))
                        .envelope(),
                channel.propose(PrivateDataChannel.renewing("theirs", "k1")).envelope()));

        channel.offer("theirs", written, TWO_KEYS);
        assertThat(channel.given("theirs", written)).contains(set("k2", "two"));
    }

    @Test
    void aPurgeOfTheOnlyKnownKeyOfAWriteSetDoesNotHideItsOtherKeysFromTheScan() throws Exception {
        Height written = channel.writeWithout("theirs", TWO_KEYS);

        joinAndOvertakeTheScan(() -> {
            channel.renewWithout("theirs", "k1");
            channel.purge("theirs", "k1");
        });

        assertThat(channel.missing()).containsExactly(written);
        channel.offer("theirs", written, TWO_KEYS);
        assertThat(channel.given("theirs", written)).contains(set("k2", "two"));
    }

    @Test
    void aScanLeavesTheMissingWriteSetOfAPrunedRenewalAsItIs() {
        channel.writeWithout("ours", SECRET);
        Height renewed = channel.renewWithout("ours", "k1");
        channel.passUntil(renewed.block() + 1);
        ByteString hash = Sha256.of(ByteString.EMPTY);
        channel.chain.prune(new LastBlock(renewed.block(), hash, hash), Optional.empty(), (open, batch) -> {});

        channel.define(collection("ours", ORG1, ORG2), collection("theirs", ORG1, ORG2));

        assertThat(channel.offer("ours", renewed, PrivateDataChannel.renewal("k1")))
                .isEqualTo(Receipt.TAKEN);
    }

    @Test
    void aLedgerOfAVersionWithoutPrivateDataFindsItsMissingSetsAndItsPurges(@TempDir Path other) throws Exception {
        KVRWSet whole = set("k1", "one", "k2", "two");
        Height place;
        try (PrivateDataChannel old =
                new PrivateDataChannel(other, new PrivateDataSettings(new MspId(ORG1), 1000), false)) {
            place = old.writeWithout("ours", whole);
            old.purge("ours", "k1");
            old.store.write(
                    write -> MissingScan.order(new PrivateBatch(write, new MissingCounts()), old.chain.conditions()));
            old.chain.sync();
        }

        try (PrivateDataChannel upgraded = new PrivateDataChannel(other, 1000)) {
            assertThat(upgraded.missing()).containsExactly(place);
            upgraded.offer("ours", place, whole);
            assertThat(upgraded.given("ours", place)).contains(set("k2", "two"));
        }
    }

    @Test
    @Tag("private-data-recovery")
    void aRebuildLeadsToTheSamePrivateData() throws Exception {
        channel.writeWithout("theirs", set("k1", ""));
        Height foreign = channel.writeWithout("theirs", SECRET);
        Height both = channel.write("ours", set("k1", "one", "k2", "two"));
        Height lacking = channel.writeWithout("ours", set("k3", "three"));
        channel.purge("ours", "k1");
        channel.define(collection("ours", ORG1, ORG2), collection("theirs", ORG1, ORG2));
        channel.offer("theirs", foreign, SECRET);
        List<Height> missing = channel.missing();

        channel.rebuild(channel.blocks.size());

        assertThat(channel.given("ours", both)).contains(set("k2", "two"));
        assertThat(channel.read("ours", "k1")).isEmpty();
        assertThat(channel.read("ours", "k2")).isEqualTo("two@" + both);
        assertThat(channel.read("theirs", "k1")).isEqualTo("secret@" + foreign);
        assertThat(channel.missing()).isEqualTo(missing).contains(lacking);
    }
}
