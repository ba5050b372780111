package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.compression.CompressedBytes;
import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel that a ledger's directory holds, whatever an operator has renamed it to. The empty file {@code +CHANNEL} in the directory says
 * it, even if the database is damaged. In a directory without that file, the first stored block says it.
 */
record LedgerName(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerName.class);
    private static final String PREFIX = "+";
    private static final int OPEN_FILES = 20;

    void write(String name) throws IOException {
        Files.write(directory.resolve(PREFIX + name), new byte[0]);
    }

    /** Whether the ledger is known to belong to another channel. An unreadable ledger is not, so that its damage is reported. */
    boolean isForeignTo(ChannelId channel) {
        if (FileLookup.existsUnchecked(directory.resolve(PREFIX + channel))) {
            return false;
        }
        try {
            Optional<String> held = written();
            if (held.isEmpty()) {
                held = ofFirstBlock();
            }
            if (held.equals(Optional.of(channel.name()))) {
                write(channel.name());
                return false;
            }
            held.ifPresent(name -> LOG.warn(
                    "Ignoring a directory that holds the ledger of another channel: directory={} channel={}",
                    directory,
                    name));
            return held.isPresent();
        } catch (IOException | RocksDBException e) {
            LOG.debug("Cannot check or record a ledger's channel: directory={} reason={}", directory, e.toString());
            return false;
        }
    }

    private Optional<String> written() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(PREFIX))
                    .map(name -> name.substring(PREFIX.length()))
                    .filter(ChannelId::isLegal)
                    .findFirst();
        }
    }

    /** The database is opened for reading only, which changes none of its files. */
    Optional<String> ofFirstBlock() throws IOException, RocksDBException {
        RocksLibrary.load();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions().setMaxOpenFiles(OPEN_FILES);
                ColumnFamilyOptions table = new ColumnFamilyOptions();
                RocksDB database = RocksDB.openReadOnly(
                        options,
                        LedgerFile.DATABASE.in(directory).toString(),
                        List.of(
                                new ColumnFamilyDescriptor(Table.NOTES.utf8(), table),
                                new ColumnFamilyDescriptor(Table.BLOCKS.utf8(), table)),
                        handles);
                RocksIterator blocks = database.newIterator(handles.get(1))) {
            blocks.seekToFirst();
            blocks.status();
            return blocks.isValid()
                    ? channelOf(Block.parseFrom(CompressedBytes.expand(blocks.value())))
                    : Optional.empty();
        }
    }

    private static Optional<String> channelOf(Block block) throws IOException {
        if (block.getData().getDataCount() == 0) {
            return Optional.empty();
        }
        Payload payload =
                Payload.parseFrom(Envelope.parseFrom(block.getData().getData(0)).getPayload());
        return Optional.of(ChannelHeader.parseFrom(payload.getHeader().getChannelHeader())
                        .getChannelId())
                .filter(ChannelId::isLegal);
    }
}
