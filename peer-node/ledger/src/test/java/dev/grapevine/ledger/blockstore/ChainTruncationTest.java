package dev.grapevine.ledger.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.ledger.rocks.ChannelFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChainTruncationTest {
    private static Block append(BlockStore store, String id) {
        long number = store.height();
        ByteString previous =
                number == 0 ? ByteString.EMPTY : store.lastBlock(number - 1).hash();
        Block block = new TestChain()
                .of(number, previous, TestChain.transaction(id, "content"))
                .block();
        store.write(block);
        store.sync();
        return block;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingNamesARemovedBlockAndTheChainMayContinueDifferently(boolean killed, @TempDir Path folder)
            throws IOException {
        Path directory = folder.resolve("chain");
        Block removed;
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, directory)) {
            append(store, "repeated");
            removed = append(store, "moved");
            append(store, "repeated");
            if (killed) {
                new ChainTruncation(store).removeBlocks(1);
                store.sync();
            } else {
                store.truncate(1);
            }
        }
        if (killed) {
            Files.delete(ChannelFolders.heightMark(directory));
        }

        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, directory)) {
            append(store, "other");
            append(store, "moved");

            Chain chain = new Chain(store);
            assertThat(chain.verify().blocks()).isEqualTo(3);
            assertThat(chain.position("repeated")).contains(new TransactionPosition(0, 0));
            assertThat(chain.position("moved")).contains(new TransactionPosition(2, 0));
            assertThat(chain.blockByHash(BlockHash.ofHeader(removed.getHeader())))
                    .isEmpty();
        }
    }

    @Test
    void aTruncationIsSyncedAndSoIsTheRemovalOfTheFormerHeight(@TempDir Path folder) throws Exception {
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, folder.resolve("chain"))) {
            append(store, "kept");
            append(store, "removed");

            assertThat(Syncs.during(folder, () -> store.truncate(1))).containsExactly("");

            // This makes dirty pages of whatever is still in RocksDB's own buffer.
            store.run(open -> open.db().flushWal(false));
            assertThat(Syncs.unsynced(folder, "\\d+\\.log")).isEmpty();
        }
    }
}
