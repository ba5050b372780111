package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer that is behind keeps the pushes that it has acknowledged. */
@Tag("full")
class LaggingPeerTest {
    private static final int RETENTION = 2;
    private static final long AHEAD = 9;

    @TempDir
    Path folder;

    private PrivateDataChannel channel;
    private Proposed transaction;

    @BeforeEach
    void open() {
        channel = new PrivateDataChannel(folder, RETENTION);
        transaction = channel.propose(basic().writePrivate("ours", SECRET));
    }

    @AfterEach
    void close() {
        channel.close();
    }

    @Test
    void retentionCountsFromTheEndorsersHeight() {
        push(AHEAD);

        assertTheValueIsCommittedIn(AHEAD);
    }

    @Test
    void aWeekWithoutBlocksDoesNotEndAPushThatIsStillAhead() {
        push(AHEAD);

        channel.pass(Duration.ofDays(8));

        assertTheValueIsCommittedIn(AHEAD);
    }

    @Test
    void aRestoredTransientStoreOutlastsTheStart() {
        push(channel.height());
        channel.close();

        channel = new PrivateDataChannel(folder, RETENTION, Duration.ofDays(30)).skipping(10);
        channel.pass(Duration.ofHours(2));

        assertTheValueIsCommittedIn(channel.height());
    }

    @Test
    void aSendersQuotaEvictsNothingThatIsStillAhead() {
        push(AHEAD);
        channel.pass(Duration.ofMinutes(11));
        ByteString large = PrivateDataChannel.set("k", "v".repeat(16 << 20)).toByteString();

        assertThat(IntStream.range(0, 16)
                        .mapToObj(number -> channel.push("peer0", "large" + number, "ours", large, AHEAD)
                                .isAccepted()))
                .endsWith(true, false);

        assertTheValueIsCommittedIn(AHEAD);
    }

    @Test
    void aPurgeBeforeTheEndorsementSparesThePush() {
        push(AHEAD);
        channel.purge("ours", "k1");

        channel.pass(Duration.ofHours(3));

        assertTheValueIsCommittedIn(AHEAD);
    }

    @Test
    void anAdministratorDropsAPushWithAFalseHeight() {
        push(-1);
        channel.pass(Duration.ofDays(8));
        assertThat(channel.meters.value("privdata_transient_bytes")).isPositive();

        UncommittedSets unused = channel.data
                .remedies()
                .dropUncommitted(
                        UncommittedFilter.newBuilder().setOlderThanSeconds(3600).build(), 0);

        assertThat(channel.meters.value("privdata_transient_bytes")).isZero();
    }

    private void push(long height) {
        assertThat(channel.push("peer0", transaction.id(), "ours", SECRET.toByteString(), height)
                        .isAccepted())
                .isTrue();
    }

    private void assertTheValueIsCommittedIn(long block) {
        channel.passUntil(block - 1);
        Height place = channel.commit(transaction);
        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
    }
}
