package dev.grapevine.ledger.backup;

import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.rocks.ChannelFolders;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The content of all backups in one directory. Each file is named by its SHA-256 hash, and gets that name only when it is whole and synced. */
record ContentStore(Path directory) {
    private static final Logger LOG = LoggerFactory.getLogger(ContentStore.class);
    private static final String INCOMING = "incoming";
    private static final Pattern OWN_FILE = Pattern.compile("[0-9a-f]{64}|" + INCOMING);
    private static final int BUFFER_BYTES = 256 << 10;

    /** The hash and the length of some content. */
    record Content(String hash, long size) {}

    Path file(String hash) {
        return directory.resolve(hash);
    }

    /** Reads stored content, and returns whether it is there and intact. An unreadable file counts as damaged, since a new copy replaces it. */
    boolean has(String hash, long size, LongConsumer read) {
        try (InputStream stored = Files.newInputStream(file(hash))) {
            if (copy(stored, OutputStream.nullOutputStream(), read).equals(new Content(hash, size))) {
                return true;
            }
            LOG.warn("A file of the backups is damaged, and is copied again: file={}", file(hash));
        } catch (NoSuchFileException absent) {
            return false;
        } catch (IOException e) {
            LOG.warn(
                    "A file of the backups is unreadable, and is copied again: file={} reason={}",
                    file(hash),
                    Printable.reason(e));
        }
        return false;
    }

    /**
     * Stores the rest of a stream. It is durable after {@link #sync}.
     *
     * @param copied gets the size of each buffer
     */
    Content add(InputStream source, LongConsumer copied) throws IOException {
        Path incoming = directory.resolve(INCOMING);
        Files.deleteIfExists(incoming);
        Content content;
        try (FileChannel target = create(incoming)) {
            content = copy(source, Channels.newOutputStream(target), copied);
            target.force(true);
        } catch (IOException e) {
            throw new IOException(Printable.reason(e) + ", while a file was copied into " + directory, e);
        }
        Files.move(incoming, file(content.hash()), StandardCopyOption.ATOMIC_MOVE);
        return content;
    }

    /** Creates a file that only its owner can read. */
    static FileChannel create(Path file) throws IOException {
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), PrivateFiles.ofFile(file));
    }

    void sync() throws IOException {
        ChannelFolders.sync(directory);
    }

    /** Copies a part, and fails afterwards if its content is not the content that was backed up. */
    void read(Part part, OutputStream target, LongConsumer copied) throws IOException {
        Path file = file(part.hash());
        try (InputStream source = Files.newInputStream(file)) {
            if (!copy(source, target, copied).equals(new Content(part.hash(), part.size()))) {
                throw new DamagedException(file + " does not match its hash; it holds " + part.path());
            }
        } catch (NoSuchFileException e) {
            throw new DamagedException(file + " is missing; it holds " + part.path());
        }
    }

    /** Stored content is missing or has changed. */
    static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        DamagedException(String message) {
            super(message);
        }
    }

    /** Deletes all other content, and whatever an interrupted backup has left. */
    void retain(Set<String> hashes) throws IOException {
        for (Path file : others(hashes)) {
            Files.delete(file);
        }
    }

    /** Lists the stored files that have none of these hashes. */
    List<Path> others(Set<String> hashes) throws IOException {
        return FileLookup.entries(directory).stream()
                .filter(file -> {
                    String name = String.valueOf(file.getFileName());
                    return OWN_FILE.matcher(name).matches() && !hashes.contains(name);
                })
                .toList();
    }

    static Content copy(InputStream source, OutputStream target, LongConsumer copied) throws IOException {
        MessageDigest digest = Sha256.digest();
        byte[] buffer = new byte[BUFFER_BYTES];
        long size = 0;
        for (int read = source.read(buffer); read >= 0; read = source.read(buffer)) {
            digest.update(buffer, 0, read);
            target.write(buffer, 0, read);
            size += read;
            copied.accept(read);
        }
        return new Content(HexFormat.of().formatHex(digest.digest()), size);
    }
}
