package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Confirmations, churn, and the data of earlier releases. */
class DurabilityTest {
    private final DataNetwork network = new DataNetwork(1, 3);
    private final Peer writer = network.peers.get(0);
    private final Peer other = network.peers.get(1);
    private final Peer third = network.peers.get(2);
    private final List<Integer> having = new ArrayList<>();

    @BeforeEach
    void start() {
        network.run(Duration.ofSeconds(3));
    }

    private void putAndConfirm(String key, int peers) {
        writer.data.confirm(
                Scope.EVERYBODY, writer.write(Statement.of("map/test", key, ByteString.EMPTY)), peers, having::add);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMemberThatCannotSaveDoesNotConfirm(int member) {
        network.peers.get(member).diskFull = true;

        putAndConfirm("key", 3);
        network.run(Duration.ofSeconds(11));

        assertThat(having).containsExactly(2);
    }

    @Test
    void concurrentConfirmationsShareTheirDiskWrites() {
        network.peers.forEach(peer -> peer.node.setWorkDuration(Duration.ofMillis(10)));

        for (int key = 0; key < 200; key++) {
            putAndConfirm("key" + key, 3);
            network.run(Duration.ofNanos(100_000));
        }
        network.run(Duration.ofSeconds(1));

        assertThat(having).hasSize(200).containsOnly(3);
        assertThat(network.peers).allSatisfy(peer -> assertThat(peer.saves).isBetween(1, 5));
    }

    private static CompletableFuture<Void> putAndSave(Peer peer, String key) {
        return peer.data.saved(Scope.EVERYBODY, peer.write(Statement.of("map/test", key, ByteString.EMPTY)));
    }

    @Test
    void savedWritesShareTheirDiskWritesAndSurviveACrash() {
        List.of(other, third).forEach(network::remove);
        writer.node.setWorkDuration(Duration.ofMillis(10));
        List<CompletableFuture<Void>> saved = new ArrayList<>();
        for (int key = 0; key < 200; key++) {
            saved.add(putAndSave(writer, "key" + key));
            network.run(Duration.ofNanos(100_000));
        }

        network.time.runUntil(() -> saved.stream().allMatch(CompletableFuture::isDone), Duration.ofSeconds(1));
        Peer restarted = network.crash(writer);
        network.run(Duration.ofSeconds(1));

        assertThat(saved).allSatisfy(each -> assertThat(each).isCompleted());
        assertThat(restarted.map()).hasSize(200);
        assertThat(writer.saves).isBetween(1, 5);
    }

    @Test
    void aWriteFailsAtOnceWithTheDiskAndTheNextOneTriesAgain() {
        writer.diskFull = true;
        CompletableFuture<Void> refused = putAndSave(writer, "first");
        network.run(Duration.ofMillis(100));
        writer.diskFull = false;
        CompletableFuture<Void> saved = putAndSave(writer, "second");
        network.run(Duration.ofMillis(100));
        Peer restarted = network.crash(writer);
        restarted.readsFail = true;
        network.run(Duration.ofMillis(100));

        assertThat(refused).isCompletedExceptionally();
        assertThat(saved).isCompleted();
        assertThat(putAndSave(restarted, "third")).isCompletedExceptionally();
    }

    @Test
    void aStoppedMemberRefusesAWriteThatItWouldNeverSave() {
        writer.data.stop();

        assertThat(writer.data
                        .write(Scope.EVERYBODY, store -> Statement.of("map/test", "key", ByteString.EMPTY))
                        .join()
                        .isAccepted())
                .isFalse();
    }

    @Test
    void aHandoverOfEntriesThatTheOthersHaveSavedTakesOneRoundTrip() {
        IntStream.range(0, 4_500).forEach(key -> writer.put("key" + key, ""));
        network.run(Duration.ofMinutes(2));
        network.hop = Duration.ofMillis(40);
        for (Peer staying : List.of(other, third)) {
            staying.node.setWorkDuration(Duration.ofSeconds(1));
            staying.put("unsaved", "");
        }

        CompletableFuture<Integer> left = writer.data.handOver(true);
        network.run(Duration.ofMillis(90));

        assertThat(left).isCompletedWithValue(0);
    }

    /** A look at a group's members can begin to refresh them, which leaves them in doubt for a moment. */
    @Test
    void theLastMemberOwesNothingIfItsMembersAreInDoubtRightAfterItsHandover() {
        network.remove(other);
        network.remove(third);
        writer.put("key", "");
        AtomicBoolean hasLooked = new AtomicBoolean();
        writer.hasLostMembers = () -> hasLooked.getAndSet(true);

        assertThat(writer.data.handOver(true)).isCompletedWithValue(1);
        assertThat(writer.data.owing()).isEmpty();
    }

    @Test
    void aHandoverLastsForAsLongAsReceiptsArrive() {
        network.remove(third);
        writer.silent = true;
        IntStream.range(0, 4_500).forEach(key -> writer.put("key" + key, ""));
        network.run(Duration.ofMinutes(2));
        writer.silent = false;
        other.node.setWorkDuration(Duration.ofSeconds(2));

        CompletableFuture<Integer> left = writer.data.handOver(true);
        network.run(Duration.ofSeconds(6));
        assertThat(left).isNotDone();
        network.run(Duration.ofMinutes(1));

        assertThat(left).isCompletedWithValue(0);
    }

    @ParameterizedTest
    @CsvSource({"30,168,true", "30,169,false", "2,47,true", "2,49,false"})
    void anEventIsRefusedIfItCannotLastForItsTtl(int certificateDays, int hours, boolean isAccepted) {
        network.expire(writer, network.now().plus(Duration.ofDays(certificateDays)));
        Statement event = Statement.of(Reading.EVENT.collection("news"), "key", ByteString.EMPTY)
                .withTimeToLive(Duration.ofHours(hours));

        Verdict<Entry> written =
                writer.data.write(Scope.EVERYBODY, store -> event).join();

        assertThat(written.isAccepted()).isEqualTo(isAccepted);
    }

    /** {@code -Ddata.keys=1000000} has so many come and go. */
    @Test
    @Tag("full")
    void keysComeAndGoInBoundedRoomAndStayDeletedForAMemberThatWasAway() {
        writer.put("kept", "1");
        third.put("deleted", "1");
        network.run(Duration.ofMinutes(1));
        network.remove(third);
        writer.delete("deleted");

        for (int first = 0; first < Integer.getInteger("data.keys", 25_000); first += 500) {
            IntStream.range(first, first + 500).forEach(job -> writer.put("job" + job, ""));
            network.run(Duration.ofSeconds(5));
            IntStream.range(first, first + 500).forEach(job -> (job % 2 == 0 ? writer : other).delete("job" + job));
            network.run(Duration.ofSeconds(5));
            assertThat(network.peers).allSatisfy(peer -> {
                assertThat(peer.store().size()).isLessThan(15_000);
                assertThat(peer.store().retired().summaries().stream()
                                .mapToInt(DataContent::getSerializedSize)
                                .sum())
                        .isLessThan(10_000);
                assertThat(peer.load(Scope.EVERYBODY).stream()
                                .mapToInt(DataEntries::getSerializedSize)
                                .sum())
                        .isLessThan(5 << 20);
            });
        }
        assertThat(writer.store().all("map/test")).doesNotContainKey("deleted");
        network.crash(third);
        network.run(Duration.ofMinutes(1));

        assertThat(network.peers)
                .hasSize(3)
                .allSatisfy(peer -> assertThat(peer.map()).containsOnlyKeys("kept"));
    }

    @Test
    void oneHeirCarriesAnAdditionAndAConcurrentRemoval() {
        writer.write(SetRule.REMOVAL_WINS.word(true, "set/test", "element", Slot.EMPTY));
        other.write(SetRule.REMOVAL_WINS.word(false, "set/test", "element", Slot.EMPTY));
        network.run(Duration.ofSeconds(1));
        network.remove(writer);
        network.remove(other);
        network.skip(Duration.ofDays(30));
        network.run(Duration.ofMinutes(11));

        Peer late = network.add("late");
        network.run(Duration.ofSeconds(5));

        Slot slot = late.store().get("set/test", "element");
        assertThat(SetRule.ADDITION_WINS.contains(slot, network.now())).isTrue();
        assertThat(SetRule.REMOVAL_WINS.contains(slot, network.now())).isFalse();
    }

    /** Stops a member, and gives it the file that an earlier release wrote at the start of the test. */
    private DataEntries leaveWith(Peer peer, long version, Statement statement) {
        network.remove(peer);
        DataEntries file = MessagePacker.of(Scope.EVERYBODY, List.of(Words.entry(0, version, statement)), true)
                .get(0)
                .build();
        peer.save(Scope.EVERYBODY, List.of(file));
        return file;
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void aValueOfAnEarlierReleaseIsSetAsideOnlyIfTheOthersWentOnWithoutIt(boolean wroteBefore, boolean wroteAfter) {
        DataEntries file = leaveWith(third, 1, Statement.of("map/test", "old", ByteString.EMPTY));
        if (wroteBefore) {
            writer.put("before", "");
        }
        network.skip(Duration.ofDays(30));
        if (wroteAfter) {
            writer.put("after", "");
        }
        network.run(Duration.ofHours(1));

        Peer returned = network.crash(third);
        network.run(Duration.ofMinutes(2));

        boolean wentOn = wroteBefore && wroteAfter;
        assertThat(network.peers).allMatch(peer -> peer.map().containsKey("old") != wentOn);
        assertThat(returned.aside).isEqualTo(wentOn ? List.of(file) : List.of());
    }

    @Test
    void aLapsedTombstoneOfAnEarlierReleaseStillDeletes() {
        leaveWith(third, 1, Statement.of("map/test", "old", ByteString.EMPTY));
        leaveWith(other, 2, Statement.deletion("map/test", "old"));
        network.skip(Duration.ofDays(30));

        for (Peer peer : List.of(other, third)) {
            network.crash(peer);
            network.run(Duration.ofMinutes(2));
        }
        assertThat(network.peers).allMatch(peer -> peer.map().isEmpty());

        network.skip(Duration.ofDays(15));
        network.run(Duration.ofMinutes(11));
        assertThat(network.peers).allMatch(peer -> peer.store().lasting().isEmpty());
    }

    @Test
    void nobodySignsTheDataOfAnotherOrganisationWhichReturnsWithIt() {
        Peer partner = network.add(ModelledCrypto.identity(DataNetwork.PARTNER, "partner"));
        partner.put("key", "value");
        network.run(Duration.ofMinutes(1));
        network.remove(partner);

        network.skip(Duration.ofDays(8));
        Peer restarted = network.crash(third);
        network.run(Duration.ofHours(2));
        assertThat(writer.map()).isEmpty();
        assertThat(restarted.map()).as("what a member has stored").containsKey("key");

        network.crash(partner);
        network.run(Duration.ofMinutes(2));
        assertThat(network.peers).allMatch(peer -> peer.map().containsKey("key"));
    }

    @Test
    void aRenewalContinuesTheSharesOfCountersEvenWithoutTheDisk() {
        Peer peer = writer;
        for (int renewal = 0; renewal < 3; renewal++) {
            peer.write(CounterShares.addition(peer.store(), "counter/test", peer.data.session(), 1, network.now()));
            Peer renewed = network.renew(peer);
            renewed.data.succeed(peer.data);
            network.run(Duration.ofSeconds(3));
            peer = renewed;
        }

        assertThat(peer.store().all("counter/test")).hasSize(1);
        assertThat(CounterShares.total(peer.store(), "counter/test", network.now()))
                .isEqualTo(3);
    }

    @Test
    void aConfirmationEndsWhenItsMemberStops() {
        putAndConfirm("key", 4);
        network.run(Duration.ofSeconds(1));

        writer.data.stop();

        assertThat(having).containsExactly(3);
    }

    @Test
    @Tag("full")
    void oneBusyKeyDoesNotFillTheRecordOfItsReaders() {
        for (int pair = 0; pair < 12_000; pair++) {
            writer.put("busy", "never sent");
            writer.put("busy", "sent");
            network.run(Duration.ofMillis(10));
        }

        assertThat(other.store().retired().summaries())
                .singleElement()
                .satisfies(summary -> assertThat(summary.getSerializedSize()).isLessThan(8_000));
    }

    @Test
    @Tag("full")
    void readersMissNoKeyWhileAllAreOverwrittenAtOnce() {
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, 4_000).forEach(key -> writer.put("key" + key, ""));
            for (int second = 0; second < 60; second++) {
                network.run(Duration.ofSeconds(1));
                if (round > 0) {
                    assertThat(other.store().all("map/test").size()).isEqualTo(4_000);
                }
            }
        }
    }

    @Test
    void aScopeThatIsLeftWhileItLoadsKeepsNobodyWaiting() {
        Scope scope = new Scope("group");
        List<Boolean> belongs = new ArrayList<>();
        writer.data.join(scope);
        CompletableFuture<Void> loaded = writer.data.loaded(scope);
        writer.data.whenLoaded(scope, () -> belongs.add(writer.data.store(scope).isPresent()));
        assertThat(loaded).isNotDone();

        writer.data.leave(scope);
        assertThat(loaded).isDone();
        writer.data.join(scope);
        network.run(Duration.ofSeconds(1));

        assertThat(belongs).containsExactly(false);
    }

    @Test
    void aFileThatCannotBeReadIsNotReplacedButReadLater() {
        network.remove(other);
        network.remove(third);
        writer.put("before", "");
        writer.put("deleted", "");
        network.run(Duration.ofMinutes(1));

        Peer restarted = network.crash(writer);
        restarted.readsFail = true;
        network.run(Duration.ofSeconds(1));
        assertThat(restarted.data.loaded(Scope.EVERYBODY)).isDone();
        restarted.put("meanwhile", "");
        restarted.delete("deleted");
        network.run(Duration.ofMinutes(1));
        restarted.readsFail = false;
        network.run(Duration.ofMinutes(1));

        assertThat(restarted.map()).containsOnlyKeys("before", "meanwhile");
        Peer again = network.crash(restarted);
        network.run(Duration.ofSeconds(1));
        assertThat(again.map()).containsOnlyKeys("before", "meanwhile");
    }
}
