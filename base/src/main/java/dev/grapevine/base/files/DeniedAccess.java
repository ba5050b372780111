package dev.grapevine.base.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;

/** Describes a denied access with its cause and its remedy. */
public final class DeniedAccess {
    private DeniedAccess() {}

    public static String describe(Path path) {
        return "access to " + path + " is denied" + cause(path.toAbsolutePath())
                + "; give the user of this process access, with chown -R or chmod";
    }

    /** If a file cannot even be examined, the cause is a directory above it or above the target of its link. */
    private static String cause(Path path) {
        try {
            PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
            return ": " + path + " belongs to " + found.owner().getName() + ":"
                    + found.group().getName() + " and has the permissions "
                    + PosixFilePermissions.toString(found.permissions());
        } catch (AccessDeniedException | NoSuchFileException hidden) {
            return linkTargetOrParent(path).map(DeniedAccess::cause).orElse("");
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    private static Optional<Path> linkTargetOrParent(Path path) {
        try {
            return Optional.of(path.resolveSibling(Files.readSymbolicLink(path)));
        } catch (IOException noLink) {
            return Optional.ofNullable(path.getParent());
        }
    }
}
