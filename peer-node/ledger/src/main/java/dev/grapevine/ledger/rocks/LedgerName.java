package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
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

    void write(String name) throws IOException {
        Files.write(directory.resolve(PREFIX + name), new byte[0]);
    }

    boolean names(ChannelId channel) {
        return FileLookup.existsUnchecked(directory.resolve(PREFIX + channel));
    }

    /** Whether the ledger is known to belong to another channel. An unreadable ledger is not, so that its damage is reported. */
    boolean isForeignTo(ChannelId channel) {
        if (names(channel)) {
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
        try (ReadOnlyDatabase database = new ReadOnlyDatabase(LedgerFile.DATABASE.in(directory), Table.BLOCKS);
                RocksIterator blocks = database.db().newIterator(database.of(Table.BLOCKS))) {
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
