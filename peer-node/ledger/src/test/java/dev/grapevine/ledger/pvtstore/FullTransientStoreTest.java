package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSender;
import dev.grapevine.proto.admin.UncommittedSet;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.api.OperationRefusedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A full transient store refuses new write sets, and only an administrator drops older ones. */
class FullTransientStoreTest {
    private static final UncommittedFilter ALL = UncommittedFilter.getDefaultInstance();

    private PrivateDataChannel channel;
    private PrivateRemedies remedies;

    /** One sender has room for four small write sets. */
    @BeforeEach
    void open(@TempDir Path folder) {
        SettingValues values = SettingValues.DEFAULTS.with(PrivateDataKeys.TRANSIENTSTORE_MAX_SIZE, 8 << 10);
        channel = new PrivateDataChannel(folder, PrivateDataSettings.of(new MspId(ORG1), values), true);
        remedies = channel.data.remedies();
    }

    @AfterEach
    void close() {
        channel.close();
    }

    private PrivateWriteSet writeSet(String transaction) {
        return new PrivateWriteSet(
                ByteString.copyFromUtf8(transaction),
                PrivateDataChannel.space("ours"),
                SECRET.toByteString(),
                channel.height(),
                Optional.empty());
    }

    private Verdict<Kept> endorse(String transaction) {
        return PrivateDataChannel.await(done -> channel.data.keepEndorsed(writeSet(transaction), done));
    }

    private void endorseAll(String... transactions) {
        assertThat(Stream.of(transactions).map(this::endorse).toList()).allMatch(Verdict::isAccepted);
    }

    private Verdict<Kept> push(String transaction) {
        return channel.push("greedy", transaction, "ours", SECRET.toByteString(), channel.height());
    }

    @Test
    void thePeersOwnEndorsementsHaveNoQuotaAndTakeNoRoomFromPushes() {
        endorseAll(IntStream.range(0, 20).mapToObj(Integer::toString).toArray(String[]::new));

        assertThat(Stream.of("a", "b", "c", "d").map(this::push)).allMatch(Verdict::isAccepted);
        assertThat(remedies.refusedWrite()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"46080, 5", "1000, 0", "3000000000, 20"})
    void endorsementsLeaveMostOfAShortDiskToTheBlocks(long disk, int accepted) {
        List<Verdict<Boolean>> verdicts = new ArrayList<>();
        TransientStore store = new TransientStore(
                HandmadeChannel.NAME,
                channel.chain,
                0,
                () -> disk
                        - 1024 * verdicts.stream().filter(Verdict::isAccepted).count(),
                channel.meters);

        for (int count = 0; count < 20; count++) {
            verdicts.add(store.add(writeSet("tx" + count), TransientStore.SELF, channel.now(), 1));
        }

        assertThat(verdicts).filteredOn(Verdict::isAccepted).hasSize(accepted);
        assertThat(verdicts.subList(accepted, 20))
                .allMatch(verdict -> verdict.rejection().detail().contains("the disk is running short"));
    }

    @Test
    void aClientOfTenChannelsLeavesAQuarterOfAShortDiskToTheBlocks() {
        long disk = 200 << 10;
        AtomicLong free = new AtomicLong(disk);

        for (int channels = 0; channels < 10; channels++) {
            TransientStore store =
                    new TransientStore(HandmadeChannel.NAME, channel.chain, 0, free::get, channel.meters);
            while (store.add(writeSet("tx" + free), TransientStore.SELF, channel.now(), 1)
                    .isAccepted()) {
                free.addAndGet(-1024);
            }
        }

        assertThat(free.get()).isBetween(disk / 4, disk / 2);
    }

    @Test
    void aPushedWriteSetOutlastsAFlood() {
        Proposed deed = channel.propose(basic().writePrivate("ours", SECRET));
        assertThat(Stream.of(deed.id(), "a", "b", "c").map(this::push)).allMatch(Verdict::isAccepted);
        channel.pass(Duration.ofMinutes(2));
        channel.passUntil(channel.height());

        assertThat(push("d").rejection().detail()).contains("is full", "ledger uncommitted");
        assertThat(remedies.refusedWrite().orElseThrow()).contains("4096 bytes");
        endorseAll("own");

        Height place = channel.commit(deed);
        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        channel.pass(Duration.ofMinutes(10));
        assertThat(remedies.refusedWrite()).isEmpty();
    }

    @Test
    void anAdministratorListsAndDropsOnlyWhatTheFilterSelects() {
        channel.push("pushed", "short", SECRET.toByteString());
        endorseAll("old");
        channel.pass(Duration.ofHours(2));
        endorseAll("b", "a");
        ByteString large = PrivateDataChannel.set("k", "x".repeat(5000)).toByteString();
        assertThat(channel.push("greedy", "large", "ours", large, 1).isAccepted())
                .isFalse();

        UncommittedSets all = remedies.uncommitted(ALL, 3);
        assertThat(all.getCount()).isEqualTo(4);
        assertThat(all.getSendersList()).map(UncommittedSender::getBytes).containsExactly(1024L, 3072L);
        assertThat(ids(all)).containsExactly("old", "pushed", "a");
        assertThat(ids(remedies.uncommitted(
                        ALL.toBuilder().setCollection("short").build(), 9)))
                .containsExactly("pushed");
        assertThatThrownBy(() -> drop(ALL.toBuilder().setSender("self"))).isInstanceOf(IllegalArgumentException.class);
        assertThat(drop(ALL.toBuilder().setOlderThanSeconds(0).setChaincode("other")))
                .isEmpty();

        assertThat(drop(ALL.toBuilder().setOlderThanSeconds(3600).setSender("self")))
                .containsExactly("old");
        assertThat(drop(ALL.toBuilder().addTransactionIds("b"))).containsExactly("b");

        assertThat(remedies.refusedWrite()).isEmpty();
        endorseAll("c");
        assertThat(ids(remedies.uncommitted(ALL, 9))).containsExactly("pushed", "a", "c");
    }

    @Test
    void nothingIsDroppedWhileStoredBlocksMayClaimIt() {
        endorseAll("a");
        channel.chain.conditions().raise(Condition.VALIDATING, "by this test");

        assertThatThrownBy(() -> drop(ALL.toBuilder().addTransactionIds("a")))
                .isInstanceOf(OperationRefusedException.class);
    }

    private List<String> drop(UncommittedFilter.Builder filter) {
        return ids(remedies.dropUncommitted(filter.build(), 9));
    }

    private static List<String> ids(UncommittedSets sets) {
        return sets.getSetsList().stream().map(UncommittedSet::getTransactionId).toList();
    }
}
