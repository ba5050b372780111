package dev.grapevine.ledger.statedb;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.blockstore.BlockReads;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The history of a key costs what its changes take, not what the blocks around them take. */
class KeyHistoryTest {
    private static final ByteString SHOP = copyFromUtf8("shop");
    private static final ByteString KEY = copyFromUtf8("key");

    private BlockStore blocks;
    private RocksStateStore state;
    private HandmadeChannel channel;

    @BeforeEach
    void open(@TempDir Path folder) {
        blocks = BlockStore.open(HandmadeChannel.NAME, folder.resolve("chain"));
        state = new RocksStateStore(blocks);
        channel = new HandmadeChannel(state, StateDatabase.LEVELDB).with("shop");
    }

    @AfterEach
    void close() {
        blocks.close();
    }

    private Envelope write(String value) {
        return channel.endorsed("shop", ChaincodeChanges.of("shop").write("key", value));
    }

    private List<KeyModification> history() {
        List<KeyModification> changes = new ArrayList<>();
        try (LedgerMoment moment =
                state.moment(snapshot -> new SnapshotReaders(PrivateValues.NONE, Optional.empty()))) {
            moment.history(SHOP, KEY).forEachRemaining(changes::add);
        }
        return changes;
    }

    private void removeBlock(long number) {
        blocks.write((open, batch) -> batch.delete(open.of(Table.BLOCKS), Keys.number(number)));
    }

    @Test
    void aSmallValueIsReadWithoutItsBlock() {
        long block = channel.commit(write("one"), write("two")).number();

        removeBlock(block);

        assertThat(history()).map(change -> change.value().toStringUtf8()).containsExactly("two", "one");
    }

    @Test
    void aLargeValueIsNotStoredAgain() {
        String large = "v".repeat(10_000);
        long block = channel.commit(write(large)).number();
        assertThat(history()).map(change -> change.value().toStringUtf8()).containsExactly(large);

        removeBlock(block);

        assertThatThrownBy(this::history).isInstanceOf(LedgerException.class).hasMessageContaining("is missing");
    }

    @Test
    void theBlockOfALargeValueIsReadOnce() {
        byte[] noise = new byte[10_000];
        new Random(1).nextBytes(noise);
        channel.commit(write(Base64.getEncoder().encodeToString(noise)));
        blocks.run(RocksTables::flush);

        long reads = BlockReads.during(blocks, () -> assertThat(history()).hasSize(1));

        assertThat(reads).isOne();
    }

    @Test
    void privateWritesLeaveNoRow() {
        KVRWSet secret = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey("key").setValue(copyFromUtf8("secret")))
                .build();
        int before = blocks.use(open -> TableRows.keys(open, Table.HISTORY, new byte[0]))
                .size();

        channel.commit(channel.endorsed(
                "shop",
                ChaincodeChanges.of("shop").write("key", "public").writePrivate("_implicit_org_Org1MSP", secret)));

        assertThat(history()).map(change -> change.value().toStringUtf8()).containsExactly("public");
        assertThat(blocks.<List<byte[]>>use(open -> TableRows.keys(open, Table.HISTORY, new byte[0])))
                .hasSize(before + 1);
    }

    @Test
    void theEmptyRowsOfEarlierVersionsGiveTheSameHistory() {
        channel.commit(
                IntStream.range(0, 110).mapToObj(number -> write("v" + number)).toArray(Envelope[]::new));
        channel.commit(
                channel.endorsed("shop", ChaincodeChanges.of("shop").delete("key")),
                channel.endorsed(
                        "shop",
                        ChaincodeChanges.of("shop").write("key", "first").write("key", "second")),
                channel.endorsed("shop", ChaincodeChanges.of("shop").write("key2", "another key")));
        List<KeyModification> written = history();

        blocks.write((open, batch) -> {
            for (byte[] row : TableRows.keys(open, Table.HISTORY, new byte[0])) {
                batch.put(open.of(Table.HISTORY), row, new byte[0]);
            }
        });

        assertThat(written).hasSize(112).isEqualTo(history());
        assertThat(written.get(0).value().toStringUtf8()).isEqualTo("first");
        assertThat(written.get(1).isDeletion()).isTrue();
    }
}
