package dev.grapevine.ledger.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.large.LargeArrays;
import java.nio.file.Path;
import java.util.Arrays;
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
            assertThat(store.rows().largeHeader(0)).contains(block.getHeader());
            assertThat(store.load(0).equals(StoredBlock.of(block))).isTrue();

            store.truncate(0);
            assertThat(store.block(0).isPresent()).isFalse();
            assertThat(store.rows().largeHeader(0)).isEmpty();
        }
    }

    @Test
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
