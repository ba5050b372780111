package dev.grapevine.ledger.blockstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BlockRowsTest {
    @TempDir
    private Path folder;

    private static ByteString large() {
        byte[] bytes = new byte[LargeArrays.LARGE];
        new Random(1).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void theReadersOfALargeBlockShareOneCopyUntilItIsRemoved() {
        Block block = Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setDataHash(ByteString.copyFromUtf8("hash")))
                .setData(BlockData.newBuilder()
                        .addData(ByteString.copyFromUtf8("small"))
                        .addData(large()))
                .build();
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            store.write(block);

            byte[] row = store.rows().read(0).orElseThrow();
            assertThat(store.rows().read(0).orElseThrow() == row).isTrue();
            assertThat(store.rows().largeSize(0)).isEqualTo(row.length);
            assertThat(store.<List<byte[]>>use(
                            open -> TableRows.keys(open, Table.NOTES, "large-block/".getBytes(UTF_8))))
                    .singleElement()
                    .satisfies(key -> assertThat(store.get(Table.NOTES, key).orElseThrow())
                            .endsWith(block.getHeader().toByteArray()));
            assertThat(store.load(0).equals(StoredBlock.of(block))).isTrue();

            store.truncate(0);
            assertThat(store.block(0).isPresent()).isFalse();
            assertThat(store.rows().largeSize(0)).isZero();
        }
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void theReadersOfALargeBlockThatAnEarlierVersionStoredShareOneCopy() {
        byte[] stored = large().toByteArray();
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            store.write((open, batch) -> batch.put(open.of(Table.BLOCKS), Keys.number(0), stored));

            byte[] row = store.rows().read(0).orElseThrow();

            assertThat(Arrays.equals(row, stored)).isTrue();
            assertThat(store.rows().read(0).orElseThrow() == row).isTrue();
        }
    }

    @Test
    void aRemovedBlockIsNotServedFromMemory() {
        Block block = repeating(0, 1000);
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            store.write(block);

            byte[] first = store.rows().read(0).orElseThrow();

            store.truncate(0);
            assertThat(store.rows().read(0)).isEmpty();
            Block other = repeating(0, 2000);
            store.write(other);
            assertThat(store.rows().read(0)).contains(other.toByteArray());
            // This comes last, so that the first copy is still in memory during the reads above.
            assertThat(first).isEqualTo(block.toByteArray());
        }
    }

    @Test
    void compressedRowsAndThoseOfAnEarlierVersionAreReadAlike() {
        List<Block> blocks = List.of(repeating(0, 1000), repeating(1, 40_000), repeating(2, 1000));
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            blocks.forEach(store::write);
            store.rows().forget();
            byte[] plain = blocks.get(2).toByteArray();
            store.write((open, batch) -> batch.put(open.of(Table.BLOCKS), Keys.number(2), plain));
            store.run(RocksTables::flush);

            for (Block block : blocks) {
                long number = block.getHeader().getNumber();
                assertThat(store.rows().read(number)).contains(block.toByteArray());
                assertThat(store.block(number)).contains(block.toByteString());
            }
            assertThat(store.storedSize(0)).isBetween(1000, 1200);
            assertThat(store.storedSize(1)).isBetween(40_000, 42_000);
            assertThat(store.storedSize(2)).isEqualTo(plain.length);
        }
    }

    @Test
    void aMissingRowIsNotTakenForTheNextOne() {
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            byte[] row = repeating(256, 1000).toByteArray();
            store.write((open, batch) -> batch.put(open.of(Table.BLOCKS), Keys.number(256), row));

            assertThat(store.rows().read(254)).isEmpty();
            assertThat(store.rows().read(255)).isEmpty();
            assertThat(store.rows().read(256)).contains(row);
        }
    }

    @Test
    void aRowThatDoesNotExpandIsDamage() {
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            store.write(repeating(0, 1000));
            byte[] cut = Arrays.copyOf(store.get(Table.BLOCKS, Keys.number(0)).orElseThrow(), 500);
            store.write((open, batch) -> batch.put(open.of(Table.BLOCKS), Keys.number(0), cut));

            assertThatThrownBy(() -> store.block(0))
                    .isInstanceOf(LedgerException.class)
                    .hasMessageContaining("block 0 does not decompress");
        }
    }

    /** A block with four equal transactions of random bytes. */
    private static Block repeating(long number, int bytes) {
        return StoredBlock.of(Block.newBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(number))
                .setData(BlockData.newBuilder().addAllData(Collections.nCopies(4, large().substring(0, bytes))))
                .build());
    }

    @Test
    void aLargeValueIsStoredInTheFormOfASmallOne() {
        StateEntry entry = new StateEntry(large(), ByteString.copyFromUtf8("metadata"), new Height(300, 2));
        byte[] key = {1, 0, 2};
        try (BlockStore store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"))) {
            store.write((open, batch) -> StateKeys.put(batch, open.of(Table.STATE), key, entry));

            byte[] row = store.get(Table.STATE, key).orElseThrow();
            assertThat(ByteString.copyFrom(row).equals(ByteString.copyFrom(StateKeys.value(entry))))
                    .isTrue();
            assertThat(StateKeys.entry(row).equals(entry)).isTrue();
        }
    }
}
