package dev.grapevine.ledger.backup;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.ChannelFolders;
import dev.grapevine.proto.ChannelId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backups of one peer. A backup exists once its file {@code NUMBER.manifest} does, and {@code files} holds the content of all backups.
 * Content is written before its manifest and deleted after it, so a crash or a full disk never damages a backup. Reading takes no lock and
 * writes nothing.
 */
public record BackupDirectory(Path root) {
    private static final Pattern MANIFEST = Pattern.compile("([1-9]\\d{0,17})\\.manifest");

    ContentStore content() {
        return new ContentStore(root.resolve("files"));
    }

    private Path manifest(long number) {
        return root.resolve(number + ".manifest");
    }

    /** The numbers of the backups, the newest first. */
    public List<Long> numbers() throws IOException {
        if (!FileLookup.isDirectory(root)) {
            throw new IOException("there is no directory " + root);
        }
        return FileLookup.entries(root).stream()
                .map(file -> MANIFEST.matcher(file.getFileName().toString()))
                .filter(Matcher::matches)
                .map(name -> Long.parseLong(name.group(1)))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** Reads a backup's manifest. It fails if there is no such backup, or the manifest is damaged. */
    public Manifest read(long number) throws IOException {
        requirePresent(number);
        // A manifest that cannot be read may be intact, so no caller may skip it as damaged.
        ByteString content = ByteString.copyFrom(Files.readAllBytes(manifest(number)));
        try {
            return Manifest.parse(number, content);
        } catch (IOException e) {
            throw new ContentStore.DamagedException(manifest(number) + " cannot be read: " + Printable.reason(e));
        }
    }

    void requirePresent(long number) throws IOException {
        if (!FileLookup.exists(manifest(number))) {
            throw new IOException("there is no backup " + number + " in " + root);
        }
    }

    /**
     * Finds the newest backup that contains a channel, or the newest backup of all channels. An unreadable manifest is an error, so that an
     * older backup never silently takes its place.
     */
    public Manifest newest(Optional<ChannelId> channel) throws IOException {
        for (long number : numbers()) {
            Manifest backup = read(number);
            if (channel.map(backup.heights()::containsKey).orElse(backup.only().isEmpty())) {
                return backup;
            }
        }
        throw new IOException("there is no backup of "
                + channel.map(name -> "channel " + name).orElse("all channels") + " in " + root);
    }

    /** Deletes a backup, even one whose manifest is damaged, and the content that no other backup uses. */
    public void delete(long number) throws IOException {
        requirePresent(number);
        try (Closeable lock = lock()) {
            remove(number);
            collectGarbage();
        }
    }

    /** Creates the directory if necessary, and keeps other writers out. */
    Closeable lock() throws IOException {
        PrivateFiles.createFolder(content().directory());
        return DirectoryLock.take(root, "another backup");
    }

    void add(Manifest backup) throws IOException {
        content().sync();
        ChannelFolders.sync(root);
        new DurableFile(manifest(backup.number())).replace(backup.serialize().toByteArray());
    }

    void remove(long number) throws IOException {
        Files.delete(manifest(number));
        ChannelFolders.sync(root);
    }

    /** Deletes the content that no backup uses. It deletes nothing if a manifest cannot be read. */
    void collectGarbage() throws IOException {
        content().retain(usedContent());
    }

    Set<String> usedContent() throws IOException {
        Set<String> used = new HashSet<>();
        for (long number : numbers()) {
            read(number).parts().forEach(part -> used.add(part.hash()));
        }
        return used;
    }
}
