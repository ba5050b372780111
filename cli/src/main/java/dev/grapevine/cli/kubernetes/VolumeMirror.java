package dev.grapevine.cli.kubernetes;

import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * Copies some directories of a projected volume, in the kubelet's own layout: each version is a directory that never changes, and the link
 * {@code ..data} names the current one. All files of the copy therefore change at the same moment.
 */
record VolumeMirror(Path volume, Path copy, List<String> names) {
    private static final String CURRENT = "..data";
    private static final String VERSION = "..version";

    /** Returns whether there was a new version. A call that has failed or was killed can be repeated. */
    boolean update() throws IOException {
        Path version = Files.readSymbolicLink(volume.resolve(CURRENT));
        Path target = copy.resolve(VERSION + version.getFileName());
        Path current = copy.resolve(CURRENT);
        if (Files.isSymbolicLink(current) && Files.readSymbolicLink(current).equals(target.getFileName())) {
            deleteUnusedVersions();
            return false;
        }
        deleteUnusedVersions();
        Files.createDirectory(target);
        for (String name : names) {
            copyTree(volume.resolve(version).resolve(name), target.resolve(name));
            if (!Files.isSymbolicLink(copy.resolve(name))) {
                Files.createSymbolicLink(copy.resolve(name), Path.of(CURRENT, name));
            }
        }
        // The kubelet deletes a version that it has replaced, so the copy of such a version may lack a file, such as a
        // CRL.
        if (!Files.readSymbolicLink(volume.resolve(CURRENT)).equals(version)) {
            return update();
        }
        Path next = copy.resolve("..next");
        Files.deleteIfExists(next);
        Files.move(Files.createSymbolicLink(next, target.getFileName()), current, StandardCopyOption.ATOMIC_MOVE);
        return true;
    }

    /** A replaced version stays until the next call, because the peer may be listing its directories. */
    private void deleteUnusedVersions() throws IOException {
        Path current = copy.resolve(CURRENT);
        try (DirectoryStream<Path> versions = Files.newDirectoryStream(copy, VERSION + "*")) {
            for (Path version : versions) {
                if (Files.notExists(current) || !Files.isSameFile(version, current)) {
                    PrivateFiles.deleteTree(version);
                }
            }
        }
    }

    /** The directory of a Secret that does not exist is missing in the copy too, and the peer's error names it. */
    private static void copyTree(Path source, Path target) throws IOException {
        if (Files.notExists(source)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(source)) {
            for (Path entry : tree.toList()) {
                Files.copy(entry, target.resolve(source.relativize(entry)));
            }
        }
    }
}
