package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG2;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG3;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.digest;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.satisfies;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import dev.grapevine.ledger.state.Height;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets that are fetched while their block waits, and sets that go with blocks to peers and clients. */
class SetsWithBlocksTest {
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
    @Tag("private-data-reconciliation")
    void aSetThatIsFetchedWhileItsBlockWaitsIsClaimedByTheCommit() {
        Proposed transaction =
                channel.propose(basic().writePrivate("ours", SECRET).writePrivate("theirs", SECRET));
        Height place = new Height(channel.height(), 0);

        assertThat(channel.verify(transaction))
                .extracting(MissingSet::id)
                .containsExactly(new SetId(place, space("ours")));
        assertThat(channel.offer("ours", place, set("k1", "forged"))).isEqualTo(Receipt.MISMATCH);
        assertThat(channel.offer("ours", place, SECRET)).isEqualTo(Receipt.TAKEN);
        channel.commit(transaction);

        assertThat(channel.read("ours", "k1")).isEqualTo("secret@" + place);
        assertThat(channel.meters.value("privdata_late")).isZero();
    }

    @Test
    @Tag("private-data-serving")
    void onceTheBlockIsHereOnlyThePushThatFitsIsGiven() {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", set("k1", "another").toByteString());
        channel.push(transaction.id(), "ours", SECRET.toByteString());

        assertThat(channel.verify(transaction)).isEmpty();

        assertThat(channel.ask(
                                ORG2,
                                digest("ours", new Height(channel.height(), 0)).setTxId(transaction.id()))
                        .get(0)
                        .getPayloadList())
                .containsExactly(SECRET.toByteString());
    }

    @Test
    @Tag("private-data-transfer")
    void setsTravelWithBlocksToMembersAndGarbageAmongThemIsIgnored(@TempDir Path other) {
        Proposed transaction = channel.propose(basic().writePrivate("ours", SECRET));
        channel.push(transaction.id(), "ours", SECRET.toByteString());
        long block = channel.commit(transaction).block();
        assertThat(channel.data
                        .attachments(block, 1, policy -> satisfies(ORG3, policy), 1000)
                        .get(0))
                .isEmpty();
        assertThat(channel.data
                        .attachments(block, 1, policy -> satisfies(ORG2, policy), 5)
                        .get(0))
                .isEmpty();
        ByteString attached = channel.data
                .attachments(block, 1, policy -> satisfies(ORG2, policy), 1000)
                .get(0)
                .get(0);
        ByteString garbage = ByteString.copyFromUtf8("garbage");

        try (PrivateDataChannel behind = new PrivateDataChannel(other, 1000)) {
            assertThat(behind.verify(transaction, garbage)).hasSize(1);
            assertThat(behind.verify(transaction, garbage, attached)).isEmpty();
            behind.commit(transaction);

            assertThat(behind.read("ours", "k1")).startsWith("secret");
        }
    }

    @Test
    @Tag("private-data-clients")
    void clientsGetSetsByTheFlagOfTheCollectionAndImplicitOnesOnlyInTheirOrganisation() {
        List<Long> blocks = Stream.of("ours", "short", "_implicit_org_Org1MSP")
                .map(name -> channel.write(name, SECRET).block())
                .toList();

        assertThat(blocks)
                .map(block -> channel.data
                        .forClient(block, policy -> satisfies(ORG1, policy), false)
                        .size())
                .containsExactly(1, 1, 1);
        assertThat(blocks)
                .map(block -> channel.data
                        .forClient(block, policy -> satisfies(ORG2, policy), false)
                        .size())
                .containsExactly(1, 1, 0);
        assertThat(blocks)
                .map(block -> channel.data
                        .forClient(block, policy -> satisfies(ORG3, policy), false)
                        .size())
                .containsExactly(0, 1, 0);
        assertThat(blocks)
                .map(block -> channel.data
                        .forClient(block, policy -> satisfies(ORG3, policy), true)
                        .size())
                .containsExactly(0, 1, 1);
    }
}
