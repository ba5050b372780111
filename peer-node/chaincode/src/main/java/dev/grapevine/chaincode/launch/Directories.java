package dev.grapevine.chaincode.launch;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes what builds and launches have left. */
public final class Directories {
    private static final Logger log = LoggerFactory.getLogger(Directories.class);

    private Directories() {}

    /** Deletes a tree, if it exists, without following links. Go's module cache makes its directories read-only, which does not stop this, and neither does another thread that deletes the tree. */
    public static void delete(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            boolean unused = tree.toFile().setWritable(true);
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(tree)) {
                for (Path entry : entries) {
                    delete(entry);
                }
            } catch (NoSuchFileException alreadyDeleted) {
                return;
            }
        }
        Files.deleteIfExists(tree);
    }

    /** Deletes a tree of scratch files. A failure is logged, and must not hide the outcome of the work that made them. */
    public static void discard(Path tree) {
        try {
            delete(tree);
        } catch (IOException e) {
            log.warn("Cannot remove scratch files: directory={} reason={}", tree, e.toString());
        }
    }
}
