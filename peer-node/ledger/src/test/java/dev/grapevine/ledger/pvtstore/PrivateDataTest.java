package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG3;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.digest;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.only;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KilledProcess;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.state.Height;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of private data once it is pushed, and who may have it. */
class PrivateDataTest {
    private static final int RETENTION = 10;
    private static final ByteString S = SECRET.toByteString();
    private static final ByteString ANOTHER = set("k1", "another").toByteString();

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

    private PvtDataDigest.Builder next(String collection, Proposed transaction) {
        return digest(collection, new Height(channel.height(), 0)).setTxId(transaction.id());
    }

    @Test
    @Tag("private-data-commit")
    @Tag("private-data-serving")
    void aPushedSetIsGivenBeforeItsTransactionIsCommittedAndAfterwards() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", S);
        PvtDataDigest.Builder asked = next("ours", transaction);

        assertThat(only(channel.ask(ORG2, asked))).isEqualTo(S);
        assertThat(channel.read("ours", "k1")).isEmpty();

        Height place = channel.commit(transaction);
        assertThat(only(channel.ask(ORG2, asked))).isEqualTo(S);
        assertThat(only(channel.ask(ORG2, digest("ours", place)))).isEqualTo(S);
        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        assertThat(channel.ask(ORG2, next("ours", transaction)))
                .as("it waits no longer")
                .singleElement()
                .satisfies(element -> assertThat(element.getPayloadList()).isEmpty());
    }

    @Test
    @Tag("private-data-pushes")
    void aSetIsStoredOnceHoweverOftenItIsPushed() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));

        assertThat(channel.push(transaction.id(), "ours", S).value().fresh()).isTrue();
        assertThat(channel.push(transaction.id(), "ours", S).value().fresh()).isFalse();
        assertThat(only(channel.ask(ORG2, next("ours", transaction)))).isEqualTo(S);
    }

    @Test
    @Tag("private-data-pushes")
    void whatIsNoSetAndWhatIsOfOthersIsRefused() {
        assertThat(channel.push("tx", "ours", ByteString.copyFromUtf8("no set"))
                        .rejection()
                        .reason())
                .isEqualTo("malformed-private-data");
        assertThat(channel.push("tx", "theirs", S).rejection().reason()).isEqualTo("not-a-member");
    }

    @Test
    @Tag("private-data-pushes")
    void aSetOfACollectionToComeIsGivenOnceThatIsKnown() {
        Proposed transaction = channel.propose(basic().writePrivate("new", SECRET));
        assertThat(channel.push("peer0", transaction.id(), "new", S, channel.height() + 1)
                        .isAccepted())
                .isTrue();
        assertThat(channel.ask(ORG2, next("new", transaction)).get(0).getPayloadList())
                .isEmpty();

        channel.define(collection("new", ORG1, ORG2));
        assertThat(only(channel.ask(ORG2, next("new", transaction)))).isEqualTo(S);
        channel.commit(transaction);
        assertThat(channel.read("new", "k1")).startsWith("secret");
    }

    @Test
    @Tag("private-data-pushes")
    @Tag("full")
    void aSenderHasItsShareOfTheStore() {
        ByteString large = set("key", "x".repeat(16 << 20)).toByteString();
        for (int push = 0; push < 15; push++) {
            assertThat(channel.push("greedy", "tx" + push, "ours", large, 1).isAccepted())
                    .isTrue();
        }

        assertThat(channel.push("greedy", "another", "ours", large, 1)
                        .rejection()
                        .reason())
                .isEqualTo("transient-store-full");
        assertThat(channel.push("modest", "another", "ours", large, 1).isAccepted())
                .isTrue();

        channel.pass(Duration.ofSeconds(70));
        assertThat(channel.push("greedy", "later", "ours", large, 1).isAccepted())
                .as("no acknowledged write set makes room")
                .isFalse();
        assertThat(channel.meters.value("privdata_transient_bytes")).isEqualTo(16.0 * large.size());
    }

    @Test
    @Tag("private-data-pushes")
    void aSetThatNoTransactionClaimsGoesAfterSomeBlocks() {
        channel.passUntil(8);
        Proposed first = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(first.id(), "ours", S);
        channel.passUntil(9);
        Proposed second = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(second.id(), "ours", S);

        channel.passUntil(19);
        assertThat(only(channel.ask(ORG2, next("ours", first)))).isEqualTo(S);
        channel.passUntil(20);
        assertThat(channel.ask(ORG2, next("ours", first)).get(0).getPayloadList())
                .isEmpty();
        channel.passUntil(29);
        assertThat(only(channel.ask(ORG2, next("ours", second)))).isEqualTo(S);
        channel.passUntil(30);
        assertThat(channel.ask(ORG2, next("ours", second)).get(0).getPayloadList())
                .isEmpty();
    }

    @Test
    void aSetWaitsForItsTransactionHoweverLongTheChannelIsQuiet() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", S);

        channel.pass(Duration.ofDays(9));
        channel.commit(transaction);

        assertThat(channel.read("ours", "k1")).startsWith("secret");
    }

    @Test
    @Tag("private-data-commit")
    void ofSeveralSetsTheOneThatTheBlockNamesCounts() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", ANOTHER);
        channel.push(transaction.id(), "ours", S);
        assertThat(channel.ask(ORG2, next("ours", transaction)).get(0).getPayloadList())
                .containsExactlyInAnyOrder(S, ANOTHER);

        Height place = channel.commit(transaction);

        assertThat(only(channel.ask(ORG2, digest("ours", place).setTxId(transaction.id()))))
                .isEqualTo(S);
        assertThat(channel.read("ours", "k1")).startsWith("secret");
    }

    @Test
    @Tag("private-data-commit")
    void theSetOfAnInvalidTransactionIsKeptAndChangesNothing() {
        ChaincodeChanges conflicting = basic().writePrivate("ours", SECRET).readPrivate("ours", "k1", new Height(1, 1));
        Proposed transaction = channel.propose(conflicting);
        channel.push(transaction.id(), "ours", S);

        Height place = channel.commit(transaction);

        assertThat(only(channel.ask(ORG2, digest("ours", place)))).isEqualTo(S);
        assertThat(channel.read("ours", "k1")).isEmpty();
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    @Tag("private-data-commit")
    void aSetThatFitsTheHashAndNotTheKeysIsNotTaken() {
        ChaincodeChanges lying = basic().writePrivate("ours", SECRET);
        lying.hashes("ours").getHashedWritesBuilder(0).setValueHash(ByteString.copyFromUtf8("of something else"));
        Proposed transaction = channel.propose(lying);
        channel.push(transaction.id(), "ours", S);

        Height place = channel.commit(transaction);

        assertThat(channel.missing()).containsExactly(place);
        assertThat(channel.ask(ORG2, digest("ours", place))).isEmpty();
        assertThat(channel.read("ours", "k1")).isEmpty();
    }

    @Test
    @Tag("private-data-serving")
    void membersAreThoseOfTodayAndThoseOfTheBlock() {
        Height early = channel.write("ours", SECRET);
        assertThat(channel.ask(ORG3, digest("ours", early))).isEmpty();

        channel.define(collection("ours", ORG1, ORG3));
        Height late = channel.write("ours", SECRET);

        assertThat(only(channel.ask(ORG3, digest("ours", early)))).isEqualTo(S);
        assertThat(only(channel.ask(ORG2, digest("ours", early)))).isEqualTo(S);
        assertThat(only(channel.ask(ORG3, digest("ours", late)))).isEqualTo(S);
        assertThat(channel.ask(ORG2, digest("ours", late))).isEmpty();
    }

    @Test
    @Tag("private-data-serving")
    void whoAsksForWhatIsNotHereIsToldSoAtOnceWhileItCommits() {
        Height place = channel.commit(channel.propose(basic().writePrivate("ours", SECRET)));

        assertThat(channel.ask(ORG2, digest("ours", place).setTxId("tx")))
                .singleElement()
                .satisfies(element -> assertThat(element.getPayloadList()).isEmpty());
        assertThat(channel.ask(ORG2, digest("ours", place))).isEmpty();
    }

    @Test
    @Tag("private-data-serving")
    void oneDigestDoesNotSpoilTheOthers() {
        Height place = channel.write("ours", SECRET);
        PvtDataDigest.Builder unknown = digest("ours", place).setNamespace("nobody");

        assertThat(channel.ask(ORG2, digest("ours", place), unknown, digest("ours", place)))
                .hasSize(2);
    }

    @Test
    @Tag("private-data-serving")
    @Tag("full")
    void anAnswerHasSoManyBytesAndWholeSets() {
        ByteString large = set("key", "x".repeat(12 << 20)).toByteString();
        for (int push = 0; push < 3; push++) {
            channel.push("peer" + push, "tx" + push, "ours", large, 1);
        }
        PvtDataDigest.Builder[] digests = List.of("tx0", "tx1", "tx2").stream()
                .map(id -> digest("ours", new Height(channel.height(), 0)).setTxId(id))
                .toArray(PvtDataDigest.Builder[]::new);

        assertThat(channel.ask(ORG2, digests))
                .hasSize(2)
                .allSatisfy(element -> assertThat(element.getPayload(0)).isEqualTo(large));
        assertThat(only(channel.ask(ORG2, digests[2]))).isEqualTo(large);
    }

    @Test
    @Tag("private-data-pushes")
    @Tag("private-data-recovery")
    @Tag("full")
    void whatWasAcknowledgedSurvivesAKill(@TempDir Path killed, @TempDir Path libraries) throws Exception {
        KilledProcess.Life life = new KilledProcess(PushingProcess.class, libraries).live(5, killed.toString());

        try (PrivateDataChannel opened = new PrivateDataChannel(killed, RETENTION)) {
            for (int number = 1; number <= life.acknowledged(); number++) {
                Proposed transaction = PushingProcess.propose(opened, number);
                Height place = new Height(number + 1, 0);
                if (opened.height() == place.block()) {
                    assertThat(only(opened.ask(ORG2, digest("ours", place).setTxId(transaction.id()))))
                            .isEqualTo(PushingProcess.set(number).toByteString());
                    opened.commit(transaction);
                }
                assertThat(opened.given("ours", place)).contains(PushingProcess.set(number));
                assertThat(opened.read("ours", "key" + number)).isEqualTo("value" + number + "@" + place);
            }
        }
    }
}
