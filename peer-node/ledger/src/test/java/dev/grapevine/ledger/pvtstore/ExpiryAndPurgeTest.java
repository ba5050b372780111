package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.digest;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.only;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.state.Height;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is left of private data that has expired or is purged. */
class ExpiryAndPurgeTest {
    private static final int RETENTION = 10;
    private static final ByteString S = SECRET.toByteString();

    @TempDir
    Path folder;

    private PrivateDataChannel channel;

    @BeforeEach
    void open() {
        channel = new PrivateDataChannel(folder, RETENTION);
    }

    @AfterEach
    void close() {
        channel.close();
    }

    @Test
    @Tag("private-data-expiry")
    void keysAndSetsGoWhenTheirTimeIsOver() throws Exception {
        Height first = channel.write("short", SECRET);
        channel.passUntil(first.block() + 1);
        Height second = channel.write("short", set("k1", "later"));

        channel.passUntil(first.block() + 3);
        assertThat(channel.given("short", first)).contains(SECRET);
        assertThat(channel.read("short", "k1")).isEqualTo("later@" + second);

        channel.passUntil(first.block() + 4);
        assertThat(channel.given("short", first)).isEmpty();
        assertThat(channel.given("short", second)).isPresent();
        assertThat(channel.read("short", "k1")).isEqualTo("later@" + second);

        channel.passUntil(second.block() + 4);
        assertThat(channel.given("short", second)).isEmpty();
        assertThat(channel.read("short", "k1")).isEmpty();
    }

    @Test
    void aPurgeWritesNoRowForTheOtherKeysOfASetAndALaterPurgeStillFindsThem() throws Exception {
        KVRWSet.Builder many = KVRWSet.newBuilder();
        IntStream.range(0, 500).forEach(number -> many.mergeFrom(set("k" + number, "value")));
        Height place = channel.write("ours", many.build());
        long before = channel.chain.use(open -> open.db().getLatestSequenceNumber());

        for (int number : List.of(499, 250, 0)) {
            channel.purge("ours", "k" + number);
            many.removeWrites(number);
        }

        long after = channel.chain.use(open -> open.db().getLatestSequenceNumber());
        assertThat(after - before).isLessThan(100);
        assertThat(channel.given("ours", place)).contains(many.build());
    }

    @Test
    @Tag("private-data-purge")
    void aPurgedKeyIsInNoSetUpToThere() throws Exception {
        Height both = channel.write("ours", set("k1", "one", "k2", "two"));
        Height alone = channel.write("ours", SECRET);

        Height purge = channel.purge("ours", "k1");

        assertThat(channel.given("ours", both)).contains(set("k2", "two"));
        assertThat(only(channel.ask(ORG2, digest("ours", alone)))).isEmpty();
        assertThat(only(channel.ask(ORG2, digest("ours", purge)))).isEmpty();
        assertThat(channel.read("ours", "k1")).isEmpty();
        assertThat(channel.read("ours", "k2")).isEqualTo("two@" + both);

        Height again = channel.write("ours", set("k1", "anew"));
        assertThat(channel.read("ours", "k1")).isEqualTo("anew@" + again);
        assertThat(channel.given("ours", again)).contains(set("k1", "anew"));
    }

    @Test
    void aPurgedKeyDoesNotComeBackWithAnExpiredSetWhileItsBlockIsCommittedAgain() throws Exception {
        KVRWSet both = set("k1", "one", "k2", "two");
        Height place = channel.write("short", both);
        channel.purge("short", "k1");
        channel.passUntil(place.block() + 4);

        channel.rebuild((int) place.block());
        channel.offer("short", place, both);

        assertThat(channel.given("short", place)).contains(set("k2", "two"));
        assertThat(channel.read("short", "k1")).isEmpty();
    }

    @Test
    void aPurgeConcernsTheTransactionsBeforeItInItsBlockAndNotThoseBehind() throws Exception {
        Proposed before = channel.propose(basic().writePrivate("ours", SECRET));
        Proposed purge = channel.propose(PrivateDataChannel.purging("ours", set("k1", ""), "k1"));
        Proposed behind = channel.propose(basic().writePrivate("ours", set("k1", "anew")));
        channel.push(before.id(), "ours", S);
        channel.push(purge.id(), "ours", set("k1", "").toByteString());
        channel.push(behind.id(), "ours", set("k1", "anew").toByteString());

        long block = channel.commit(before.envelope(), purge.envelope(), behind.envelope())
                .block();

        assertThat(only(channel.ask(ORG2, digest("ours", new Height(block, 0)))))
                .isEmpty();
        assertThat(only(channel.ask(ORG2, digest("ours", new Height(block, 1)))))
                .isEmpty();
        assertThat(channel.given("ours", new Height(block, 2))).contains(set("k1", "anew"));
        assertThat(channel.read("ours", "k1")).isEqualTo("anew@" + new Height(block, 2));
    }

    @Test
    @Tag("private-data-purge")
    void anInvalidPurgeChangesNothing() throws Exception {
        Height place = channel.write("ours", SECRET);

        channel.commit(channel.propose(
                PrivateDataChannel.purging("ours", set("k1", ""), "k1").readPrivate("ours", "k1", null)));

        assertThat(channel.given("ours", place)).contains(SECRET);
        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
    }
}
