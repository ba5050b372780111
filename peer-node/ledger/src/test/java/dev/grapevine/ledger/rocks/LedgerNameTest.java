package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

class LedgerNameTest {
    @Test
    void aDamagedTableIsNotTakenForAnEmptyLedger(@TempDir Path directory) throws Exception {
        Path chain = Files.createDirectories(LedgerFile.DATABASE.in(directory));
        try (BlockStore store = BlockStore.open(TestChain.CHANNEL, chain)) {
            store.write(new TestChain().after(0, ByteString.EMPTY, 1000).block());
            store.sync();
        }
        // Opening a database writes its log into tables.
        BlockStore.open(TestChain.CHANNEL, chain).close();
        for (Path file : FileLookup.files(chain)) {
            if (file.toString().endsWith(".sst")) {
                byte[] table = Files.readAllBytes(file);
                table[10]++;
                Files.write(file, table);
            }
        }
        LedgerName name = new LedgerName(directory);

        assertThatThrownBy(name::ofFirstBlock).isInstanceOf(RocksDBException.class);
        assertThat(name.isForeignTo(new ChannelId("other"))).isFalse();
    }
}
