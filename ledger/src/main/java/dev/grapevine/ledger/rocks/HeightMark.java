package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;

/**
 * How many blocks of a chain were durable, noted beside it. The note is written after the chain was synced, and not synced
 * itself: after a power cut it may be behind the chain, but it is ahead of it only if the chain has lost blocks.
 *
 * <p>The file is open only while it is written, so that many chains do not keep as many handles.
 */
record HeightMark(Path file) {
    private static final Set<StandardOpenOption> OPTIONS = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);

    /** 0 if there is no whole note. */
    long read() throws IOException {
        if (!Files.exists(file)) {
            return 0;
        }
        try (InputStream open = Files.newInputStream(file)) {
            byte[] noted = open.readNBytes(Long.BYTES);
            return noted.length == Long.BYTES ? ByteBuffer.wrap(noted).getLong() : 0;
        }
    }

    /** @throws UncheckedIOException if the disk fails */
    void write(long height) {
        try (FileChannel open = FileChannel.open(file, OPTIONS, PrivateFiles.ofFile(file))) {
            open.write(ByteBuffer.allocate(Long.BYTES).putLong(height).flip(), 0);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot record the height of a ledger: " + e.getMessage(), e);
        }
    }

    /** Removes the note durably, which has to precede any deliberate shortening of the chain. */
    void delete() {
        try {
            Files.deleteIfExists(file);
            ChannelFolders.sync(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the recorded height of a ledger: " + e.getMessage(), e);
        }
    }
}
