package dev.grapevine.proto.lock;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives root's files to another user. It opens each entry relative to its open directory, so that user cannot lead it elsewhere by replacing
 * a directory with a link.
 */
final class OwnerTransfer {
    private static final Logger LOG = LoggerFactory.getLogger(OwnerTransfer.class);

    /** The entries that a peer, a shadow or a backup writes. Any other entry may be the operator's, such as a key. */
    private static final Pattern OWN_ENTRIES = Pattern.compile("(ledgersData|transientstore|transientStoreFileLock"
            + "|ledgers|lifecycle|externalbuilder|snapshots|spool|format|incarnation|msp-id"
            + "|peers|renewal|lease-votes|data-[0-9a-f]+|setup-[a-z]+|restored|before-restore~\\d+"
            + "|backups|backup-id.*|files|\\d+\\.manifest|shadow|differences|questions|adopted"
            + "|check\\.grapevine-tmp|adoption-[a-z]+)(\\.new|\\.aside.*|\\.damaged.*)?");

    private static final Pattern LEDGER = Pattern.compile(".*/ledgers/[^/]+(/chain)?");

    private final UserPrincipal root;
    private final PosixFileAttributes model;
    private final Map<Object, Integer> seenLinks = new HashMap<>();

    /** @param model has the owner and the group that the files get */
    OwnerTransfer(UserPrincipal root, PosixFileAttributes model) {
        this.root = root;
        this.model = model;
    }

    /** The lock file is not opened, because closing it would release the lock. */
    void giveAll(Path directory, Path lock) throws IOException {
        try (DirectoryStream<Path> top = Files.newDirectoryStream(directory)) {
            giveEntries(secure(top), OWN_ENTRIES.asMatchPredicate());
        }
        // An adoption links the ledgers to another volume. That directory counts only if it is the user's already.
        Path ledgers = directory.resolve("ledgers");
        if (Files.isSymbolicLink(ledgers) && !FileLookup.isBrokenLink(ledgers)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(ledgers)) {
                SecureDirectoryStream<Path> linked = secure(entries);
                if (linked.getFileAttributeView(PosixFileAttributeView.class)
                        .getOwner()
                        .equals(model.owner())) {
                    giveEntries(linked, name -> true);
                } else {
                    warnOfLink(ledgers);
                }
            }
        }
        give(lock);
    }

    private static SecureDirectoryStream<Path> secure(DirectoryStream<Path> entries) throws IOException {
        if (entries instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }

        throw new IOException("this Java runtime cannot open files relative to a directory");
    }

    private void giveEntries(SecureDirectoryStream<Path> directory, Predicate<String> isWanted) throws IOException {
        for (Path entry : directory) {
            Path name = entry.getFileName();
            if (isWanted.test(name.toString()) && !name.endsWith("lost+found")) {
                PosixFileAttributeView view =
                        directory.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
                if (view.readAttributes().isDirectory()) {
                    try (SecureDirectoryStream<Path> below = directory.newDirectoryStream(name, NOFOLLOW_LINKS)) {
                        giveEntries(below, any -> true);
                    }
                } else if (view.readAttributes().isSymbolicLink()
                        && LEDGER.matcher(entry.toString()).matches()) {
                    warnOfLink(entry);
                }
                give(entry, view);
            }
        }
    }

    /** The user may have made the link, so the advice shows where it leads. */
    private void warnOfLink(Path link) throws IOException {
        LOG.warn(
                "Files behind a link may still belong to root; if {} is the peer's, run 'chown -R {}:{} {}/'",
                Files.readSymbolicLink(link),
                model.owner().getName(),
                model.group().getName(),
                link);
    }

    void give(Path path) throws IOException {
        give(path, Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS));
    }

    private void give(Path path, PosixFileAttributeView view) throws IOException {
        PosixFileAttributes found = view.readAttributes();
        if (found.owner().equals(root) && (found.isDirectory() || (found.isRegularFile() && isLastLink(path, found)))) {
            view.setGroup(model.group());
            view.setOwner(model.owner());
        }
    }

    /** A file that also has a hard link outside the directory keeps its owner. */
    private boolean isLastLink(Path file, PosixFileAttributes found) throws IOException {
        return seenLinks
                .merge(found.fileKey(), 1, Integer::sum)
                .equals(Files.getAttribute(file, "unix:nlink", NOFOLLOW_LINKS));
    }
}
