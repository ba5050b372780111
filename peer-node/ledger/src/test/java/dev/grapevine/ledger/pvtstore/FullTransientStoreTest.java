package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private Verdict<Kept> endorse(String transaction) {
        PrivateWriteSet set = new PrivateWriteSet(
                ByteString.copyFromUtf8(transaction),
                PrivateDataChannel.space("ours"),
                SECRET.toByteString(),
                channel.height(),
                Optional.empty());
        return PrivateDataChannel.await(done -> channel.data.keepEndorsed(set, done));
    }

    private void endorseAll(String... transactions) {
        assertThat(Stream.of(transactions).map(this::endorse).toList()).allMatch(Verdict::isAccepted);
    }

    @Test
    void anEndorsedWriteSetOutlastsAFlood() {
        Proposed deed = channel.propose(basic().writePrivate("ours", SECRET));
        endorseAll(deed.id(), "a", "b", "c");
        channel.pass(Duration.ofMinutes(2));
        channel.passUntil(channel.height());

        assertThat(endorse("d").rejection().detail()).contains("is full", "ledger uncommitted");
        assertThat(remedies.refusedWrite().orElseThrow()).contains("from self", "4096 bytes");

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
        assertThat(endorse("c").isAccepted()).isFalse();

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
