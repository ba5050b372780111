package dev.grapevine.devnet.layout;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Keeps git away from the network's own directories, which often lie in a repository and hold private keys. */
final class GitIgnore {
    static final String FILE = ".gitignore";

    private GitIgnore() {}

    /** Has git ignore everything in a directory, unless the directory has its own rules. */
    static void cover(Path directory) throws IOException {
        Path rules = directory.resolve(FILE);
        if (!Files.exists(rules, LinkOption.NOFOLLOW_LINKS)) {
            WholeFiles.write(rules, "*\n");
        }
    }

    /** Creates a private directory that git ignores. An existing directory may hold the user's files, and stays as it is. */
    static void createCovered(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            PrivateFiles.createFolder(directory);
            cover(directory);
        }
    }
}
