package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A block number is committed again, and the private data that is stored for it may belong to another block. */
class ChangedHistoryTest {
    private static final KVRWSet NEW = set("k1", "new");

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
    void theNewWriteSetReplacesTheRemovedOneOrIsRecordedAsMissing() throws Exception {
        Height pushed = channel.write("ours", SECRET);
        Height notPushed = channel.write("ours", set("k2", "secret"));
        Height wasMissing = channel.writeWithout("ours", set("k3", "secret"));
        Height larger = channel.write("ours", set("k4", "same"));
        channel.rollBack(pushed.block());

        channel.write("ours", NEW);
        assertThat(channel.missing()).isEmpty();
        channel.writeWithout("ours", set("k2", "new"));
        channel.writeWithout("ours", set("k3", "new"));
        channel.writeWithout("ours", set("k4", "same", "k5", "new"));

        assertThat(channel.given("ours", pushed)).contains(NEW);
        assertThat(channel.read("ours", "k1")).isEqualTo("new@" + pushed);
        assertThat(channel.given("ours", notPushed)).isEmpty();
        assertThat(channel.missing()).containsExactly(larger, wasMissing, notPushed);
        assertThat(channel.offer("ours", wasMissing, set("k3", "secret"))).isEqualTo(Receipt.MISMATCH);
        assertThat(channel.offer("ours", wasMissing, set("k3", "new"))).isEqualTo(Receipt.TAKEN);
    }

    @Test
    void nothingIsLeftWhereTheNewBlockHasNoWriteSetOrAnInvalidTransaction() throws Exception {
        Height none = channel.write("ours", SECRET);
        Height invalid = channel.write("ours", set("k2", "secret"));
        channel.rollBack(none.block());
        assertThat(channel.data.set(none, space("ours"))).isEmpty();

        channel.passUntil(none.block());
        channel.commit(channel.propose(basic().writePrivate("ours", NEW).readPrivate("ours", "k1", none)));

        assertThat(channel.data.forClient(none.block(), policy -> true, true)).isEmpty();
        assertThat(channel.given("ours", invalid)).isEmpty();
        assertThat(channel.missing()).isEmpty();
        byte[] value = StateKeys.entry(space("ours"), Sha256.of(ByteString.copyFromUtf8("k1")));
        assertThat(channel.chain.get(Table.PRIVATE_KEYS, value)).isEmpty();
    }

    @Test
    void aRemovedPurgeSparesNewValuesAndDoesNotBringOldOnesBack() throws Exception {
        Height kept = channel.write("ours", set("k1", "one", "k2", "two"));
        Height alone = channel.write("ours", SECRET);
        Height removed = channel.write("ours", SECRET);
        channel.passUntil(removed.block() + 1);
        channel.purge("ours", "k1");
        channel.rollBack(removed.block());

        channel.write("ours", NEW);
        Height next = channel.write("ours", set("k1", "next"));
        channel.rebuild(channel.blocks.size());

        assertThat(channel.given("ours", kept)).contains(set("k2", "two"));
        assertThat(channel.given("ours", alone)).contains(set());
        assertThat(channel.given("ours", removed)).contains(NEW);
        assertThat(channel.read("ours", "k1")).isEqualTo("next@" + next);
        assertThat(channel.missing()).isEmpty();
    }

    @Test
    void theExpiryOfARemovedWriteSetSparesTheNewOne() throws Exception {
        channel.define(collection("later", "Org1MSP", "Org2MSP").setBlockToLive(1));
        Height place = channel.write("later", SECRET);
        channel.rollBack(place.block() - 1);

        channel.define(collection("later", "Org1MSP", "Org2MSP"));
        channel.write("later", NEW);
        channel.passUntil(place.block() + 3);

        assertThat(channel.given("later", place)).contains(NEW);
    }

    @Test
    void aWriteSetThatIsMissingFromARemovedBlockFailsNoQuery() {
        channel.rollBack(channel.writeWithout("ours", SECRET).block());

        try (StateSnapshot snapshot = channel.store.snapshot()) {
            assertThat(channel.data.values(snapshot).arrivedLate(space("ours"))).isEmpty();
        }
    }

    @Test
    void theSameBlocksKeepTheirPrivateDataAndTheirPurges() throws Exception {
        KVRWSet both = set("k1", "one", "k2", "two");
        Height stored = channel.write("ours", both);
        Height missing = channel.writeWithout("ours", both);
        channel.purge("ours", "k1");
        Envelope[] first = channel.blocks.get(1);
        Envelope[] second = channel.blocks.get(2);
        channel.rollBack(stored.block());

        channel.commit(first);
        channel.commit(second);
        channel.offer("ours", missing, both);

        assertThat(channel.given("ours", stored)).contains(set("k2", "two"));
        assertThat(channel.given("ours", missing)).contains(set("k2", "two"));
    }

    @Test
    void aRebuildRecordsAWrongWriteSetAsMissingAndKeepsOneWhosePurgeMarkIsLost() throws Exception {
        Height wrong = channel.write("ours", set("k3", "three"));
        Height trimmed = channel.write("ours", set("k1", "one", "k2", "two"));
        channel.purge("ours", "k1");
        channel.chain.write((open, batch) -> {
            byte[] row = PrivateRows.set(new SetId(wrong, space("ours")));
            batch.put(open.of(Table.PRIVATE_SETS), row, set("k3", "wrong").toByteArray());
            batch.deleteRange(open.of(Table.PRIVATE_KEYS), new byte[0], new byte[] {-1});
        });

        channel.rebuild(channel.blocks.size());

        assertThat(channel.missing()).containsExactly(wrong);
        assertThat(channel.given("ours", wrong)).isEmpty();
        assertThat(channel.read("ours", "k2")).isEqualTo("two@" + trimmed);
        channel.skipping(100).purge("ours", "k2");
        assertThat(channel.given("ours", trimmed)).contains(set());
    }
}
