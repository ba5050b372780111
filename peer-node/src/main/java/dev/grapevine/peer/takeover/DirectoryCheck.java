package dev.grapevine.peer.takeover;

import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.migration.takeover.GoPeerSurvey;
import dev.grapevine.node.doctor.Finding;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks the permissions, the free space and the format of a Go peer's data directory.
 *
 * @param savedBytes the space that the compression of its blocks will save
 */
record DirectoryCheck(Path directory, Path snapshots, long savedBytes) {
    private static final String KEY = "peer.fileSystemPath";
    private static final String PERMISSIONS =
            "Run the peer and this command as the Go peer's user, with the volume mounted for writing.";

    List<Finding> run() throws IOException {
        List<Finding> findings = new ArrayList<>();
        if (Files.notExists(directory.resolve("ledgersData"))) {
            return List.of(Finding.wrong(
                    directory + " has no ledgersData, so there is nothing to take over",
                    KEY,
                    "Run this command with the Go peer's volumes and variables."));
        }
        Stream.of(directory, snapshots, directory.resolve("lifecycle/chaincodes"), directory.resolve("externalbuilder"))
                .map(DirectoryCheck::nearestExisting)
                .distinct()
                .filter(path -> !Files.isWritable(path))
                .forEach(path -> findings.add(Finding.wrong(path + " is not writable", KEY, PERMISSIONS)));
        Contents goPeer = Contents.of(directory.resolve("ledgersData"), directory.resolve("transientstore"));
        if (goPeer.unreadable.isEmpty()) {
            findings.add(space(goPeer.bytes - savedBytes - Contents.of(LedgerFile.rootIn(directory)).bytes));
            if (GoPeerSurvey.hasFormatOfV1(directory)) {
                findings.add(Finding.wrong(
                        "the ledgers have the data format of Fabric v1",
                        KEY,
                        "Upgrade the Go peer to v2.5 first, with Fabric's own 'peer node upgrade-dbs'."));
            }
        } else {
            findings.add(Finding.wrong(
                    goPeer.unreadable.size() + " of the Go peer's files or directories cannot be read, such as "
                            + goPeer.unreadable.get(0),
                    KEY,
                    PERMISSIONS));
        }
        return findings;
    }

    private static Path nearestExisting(Path path) {
        return Files.exists(path) ? path : nearestExisting(Objects.requireNonNull(path.getParent()));
    }

    private Finding space(long needed) throws IOException {
        long free = Files.getFileStore(directory).getUsableSpace();
        String what = "the takeover needs about " + mebibytes(needed) + ", and " + mebibytes(free) + " are free";
        if (free < needed) {
            return Finding.wrong(what, KEY, "Enlarge the volume. The Go peer's files stay until you delete them.");
        }
        return free / 2 < needed
                ? Finding.note(what, KEY, "Allow twice as much, for compactions and for any state in CouchDB.")
                : Finding.good(what);
    }

    private static String mebibytes(long bytes) {
        return ((Math.max(0, bytes) + (1 << 20) - 1) >> 20) + " MiB";
    }

    /** Adds up files, which a running Go peer may delete meanwhile. */
    private static final class Contents extends SimpleFileVisitor<Path> {
        private final List<Path> unreadable = new ArrayList<>();
        private long bytes;

        static Contents of(Path... directories) throws IOException {
            Contents contents = new Contents();
            for (Path directory : directories) {
                // The trailing dot follows a directory that is a symbolic link.
                Files.walkFileTree(directory.resolve("."), contents);
            }
            return contents;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes += attributes.size();
            if (!Files.isReadable(file) && Files.exists(file)) {
                unreadable.add(file.normalize());
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            if (!(failure instanceof NoSuchFileException)) {
                unreadable.add(file.normalize());
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
