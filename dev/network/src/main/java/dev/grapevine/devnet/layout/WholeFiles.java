package dev.grapevine.devnet.layout;

import dev.grapevine.base.files.DurableDirectories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;

/**
 * Writes the files that clients read, so that a power cut leaves none of them empty. A later start would take an empty file for the user's own,
 * and keep it. The files have the usual permissions, because a client may run as another user in a container.
 */
final class WholeFiles {
    private WholeFiles() {}

    static void write(Path file, String content) throws IOException {
        write(file, content.getBytes(StandardCharsets.UTF_8));
    }

    /** Leaves a file alone that has this content already, as most do at a later start. */
    static void write(Path file, byte[] content) throws IOException {
        if (!Files.isRegularFile(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            DurableDirectories.move(Files.write(draftOf(file), content), file);
        }
    }

    /** The copy has the permissions of the original, which may be a private key. */
    static void copy(Path original, Path file) throws IOException {
        DurableDirectories.move(Files.copy(original, draftOf(file), StandardCopyOption.REPLACE_EXISTING), file);
    }

    private static Path draftOf(Path file) throws IOException {
        DurableDirectories.create(file.toAbsolutePath().resolveSibling(""));
        return file.resolveSibling("." + file.getFileName() + ".draft");
    }
}
