package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Replaces a channel's database by a new one, so that a crash leaves one of the two. The new database is built in {@code repair}. Renaming
 * that to {@code repaired} decides the replacement, and {@link #finish} moves it into place. The old database stays in {@code replaced-N}.
 *
 * @param directory the channel's directory
 */
public record Replacement(Path directory) {
    /** A repair and an erasure both delete replaced databases. Each holds this while it examines and deletes them. */
    public static final Lock DELETING = new ReentrantLock();

    private static final String CHAIN = LedgerFile.DATABASE.fileName();
    private static final String REPLACED = "replaced-";

    /** Manages the replacement of the database in a {@code chain} directory. */
    public static Replacement of(Path database) {
        return new Replacement(Objects.requireNonNull(database.toAbsolutePath().getParent()));
    }

    private Path building() {
        return LedgerFile.REPAIR.in(directory);
    }

    private Path decided() {
        return LedgerFile.REPAIRED.in(directory);
    }

    /** Returns an empty directory for the new database. Files that the caller puts beside it are deleted later. */
    public Path begin() throws IOException {
        finish();
        PrivateFiles.createFolder(building().resolve(CHAIN));
        return building().resolve(CHAIN);
    }

    /** Puts the new database, which is synced and closed, in the place of the old one. */
    public void commit() throws IOException {
        ChannelFolders.sync(building());
        move(building(), decided());
        finish();
    }

    /** Completes a replacement that was decided, and discards one that was not. */
    public void finish() throws IOException {
        PrivateFiles.deleteTree(building());
        Path chain = directory.resolve(CHAIN);
        if (FileLookup.exists(decided().resolve(CHAIN))) {
            if (FileLookup.exists(chain, LinkOption.NOFOLLOW_LINKS)) {
                int number = 1;
                while (FileLookup.exists(directory.resolve(REPLACED + number), LinkOption.NOFOLLOW_LINKS)) {
                    number++;
                }
                // An erasure must know whether the old database has more blocks than the new one.
                if (FileLookup.exists(ChannelFolders.heightMark(chain)) && FileLookup.isDirectory(chain)) {
                    Files.write(LedgerFile.HEIGHT.in(chain), Files.readAllBytes(ChannelFolders.heightMark(chain)));
                }
                move(chain, directory.resolve(REPLACED + number));
            }
            // Both describe the old database.
            Files.deleteIfExists(ChannelFolders.heightMark(chain));
            Files.deleteIfExists(LedgerFile.DAMAGED.in(directory));
            ChannelFolders.sync(directory);
            move(decided().resolve(CHAIN), chain);
        }
        Path height = ChannelFolders.heightMark(decided().resolve(CHAIN));
        if (FileLookup.exists(height)) {
            move(height, ChannelFolders.heightMark(chain));
        }
        PrivateFiles.deleteTree(decided());
    }

    private void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        ChannelFolders.sync(directory);
    }

    /** The damaged databases that repairs have replaced and not deleted. */
    public List<Path> replaced() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(path -> String.valueOf(path.getFileName()).matches(REPLACED + "\\d+"))
                    .sorted()
                    .toList();
        }
    }

    /** Deletes a database that was set aside, durably. The caller holds {@link #DELETING}. */
    public static void delete(Path replaced) throws IOException {
        PrivateFiles.deleteTree(replaced);
        ChannelFolders.sync(replaced.toAbsolutePath().resolveSibling(""));
    }
}
