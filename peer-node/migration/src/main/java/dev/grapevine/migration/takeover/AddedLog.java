package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.ledger.rocks.LogFile;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Adds rows to a LevelDB that is not open, without changing any of its files. The rows go into one more log, which LevelDB replays after its
 * own when it is opened. The log gets its name only when it is complete and durable, so a kill leaves all rows or none.
 */
final class AddedLog implements AutoCloseable {
    /** LevelDB ignores a file of this name. */
    private static final String UNFINISHED = "grapevine-unfinished";

    /**
     * LevelDB skips a batch whose sequence number is too low, and accepts any higher one. The gap covers batches behind a torn fragment, which
     * LevelDB replays and {@link LevelDbFiles} does not read.
     */
    private static final long SEQUENCE_GAP = 1L << 24;

    private final Path database;
    private final Path unfinished;
    private final FileChannel file;
    private final OutputStream out;
    private long sequence;
    private long size;

    AddedLog(Path database) throws IOException {
        this.database = database;
        this.sequence = LevelDbFiles.lastSequence(database) + SEQUENCE_GAP;
        this.unfinished = database.resolve(UNFINISHED);
        Files.deleteIfExists(unfinished);
        this.file = FileChannel.open(
                unfinished,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PrivateFiles.ofFile(unfinished));
        this.out = new BufferedOutputStream(Channels.newOutputStream(file), LogFile.BLOCK);
    }

    /** Adds rows as one write batch. */
    void add(Map<ByteString, ByteString> rows) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream batch = CodedOutputStream.newInstance(bytes);
        batch.writeFixed64NoTag(sequence);
        batch.writeFixed32NoTag(rows.size());
        for (Map.Entry<ByteString, ByteString> row : rows.entrySet()) {
            batch.writeRawByte(LevelDbFiles.PUT);
            batch.writeBytesNoTag(row.getKey());
            batch.writeBytesNoTag(row.getValue());
        }
        batch.flush();
        sequence += rows.size();
        byte[] framed = LogFile.frame(bytes.toByteArray(), size);
        out.write(framed);
        size += framed.length;
    }

    /** Makes the rows part of the database, in a file with the permissions of its other files. Only their owner may do that. Without rows it does nothing. */
    void commit() throws IOException {
        if (size == 0) {
            return;
        }
        out.flush();
        adoptPermissions();
        file.force(true);
        String name = String.format(Locale.ROOT, "%06d.log", LevelDbFiles.lastFileNumber(database) + 1);
        Files.move(unfinished, database.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        ChannelFolders.sync(database);
    }

    private void adoptPermissions() throws IOException {
        PosixFileAttributeView own =
                Files.getFileAttributeView(unfinished, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (own == null) {
            return;
        }
        PosixFileAttributes model = Files.readAttributes(database.resolve("CURRENT"), PosixFileAttributes.class);
        if (!own.getOwner().equals(model.owner())) {
            throw new IOException(
                    database + " belongs to the user " + model.owner().getName()
                            + "; give the whole data directory to that user with chown -R, and repeat the command");
        }
        own.setPermissions(model.permissions());
        try {
            own.setGroup(model.group());
        } catch (FileSystemException notAMember) {
            // The Go peer owns the file, so it does not need the group.
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            Files.deleteIfExists(unfinished);
        }
    }
}
