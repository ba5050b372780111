package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class TableChangesTest {
    private static final ChannelId CHANNEL = new ChannelId("third");

    @TempDir
    Path root;

    @Test
    void anObsoleteTableGoesAndWhatFollowsFromThatStaysEvenIfTheNodeIsKilledThen() throws Exception {
        RecordedNetwork.unpack("releases/2fb3ea50.zip", root);
        Path chain = root.resolve("node/data/ledgers/third/chain");
        assertThat(tables(chain)).contains("transactions");

        Path killed = Files.createDirectories(root.resolve("killed"));
        try (BlockStore opened = BlockStore.open(CHANNEL, chain)) {
            assertThat(opened.height()).isEqualTo(11);
            copy(chain, killed.resolve("chain"));
        }

        assertThat(tables(chain)).doesNotContain("transactions");
        try (BlockStore again = BlockStore.open(CHANNEL, killed.resolve("chain"))) {
            assertThat(again.height()).isEqualTo(11);
            assertThat(again.isIndexed(10)).isFalse();
            assertThat(again.isIndexed(11)).isTrue();
        }
    }

    @Test
    void aTableOfANewerVersionIsLeftAlone() throws Exception {
        Path chain = Files.createDirectories(root.resolve("chain"));
        BlockStore.open(CHANNEL, chain).close();
        addTable(chain, "inventions");

        assertThatThrownBy(() -> BlockStore.open(CHANNEL, chain))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("written by a newer version")
                .hasMessageContaining("inventions");

        assertThat(tables(chain)).contains("inventions");
    }

    private static void addTable(Path chain, String name) throws RocksDBException {
        List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
        tables(chain).forEach(known -> descriptors.add(table(known)));
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions();
                RocksDB database = RocksDB.open(options, chain.toString(), descriptors, handles)) {
            handles.add(database.createColumnFamily(table(name)));
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    private static ColumnFamilyDescriptor table(String name) {
        return new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> tables(Path chain) throws RocksDBException {
        RocksLibrary.load();
        try (Options options = new Options()) {
            return RocksDB.listColumnFamilies(options, chain.toString()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8))
                    .toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
